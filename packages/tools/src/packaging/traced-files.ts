/**
 * Shows file tracers what the package loads at run time: the worker's program and the optional
 * libraries. Next.js copies only traced files into its standalone output, and those imports are
 * hidden so that bundlers do not follow them.
 *
 * A worker that starts from a path is the one reference that the tracers of Turbopack and of
 * Next.js's webpack build both follow, while Turbopack, webpack and esbuild do not bundle its imports.
 */
import { appendFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** The `try` keeps esbuild from warning about `import.meta` in a CommonJS bundle. */
const reference = `
// Never called. File tracers, such as that of Next.js, follow this reference.
import { fileURLToPath as tracedPath } from "node:url";
import { Worker } from "node:worker_threads";
function tracedFiles() {
  try {
    return new Worker(tracedPath(new URL("./traced.js", import.meta.url)));
  } catch {}
}
`

/** `specifiers` are package names, or paths relative to `output`. The packages may be missing. */
export function writeTracedFiles(output: string, specifiers: readonly string[]): void {
  const imports = specifiers.map((one) => `try { await import(${JSON.stringify(one)}) } catch {}\n`)
  writeFileSync(join(output, 'traced.js'), `// Never run. See index.js.\n${imports.join('')}`)
  appendFileSync(join(output, 'index.js'), reference)
}
