/**
 * Compiles every `name.proto` below a package's `src` to `generated/name.js` and `generated/name.d.ts` beside it.
 *
 * The protobuf compiler writes TypeScript namespaces, which Node cannot strip; so its output is compiled once
 * more, and the result is committed. `--check` writes nothing and fails where the committed files differ.
 */
import { execFileSync } from 'node:child_process'
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { command } from './command.ts'
import { repairAll } from './protons-repairs.ts'

const protoFiles = 'packages/*/src/**/*.proto'
const codecFiles = 'packages/*/src/**/generated/*'

if (import.meta.main) {
  const checkOnly = process.argv.includes('--check')
  process.exitCode = update(codecFiles, generateCodecs(), checkOnly) ? 0 : 1
}

/** Makes the files that match `pattern` equal to `wanted`. Returns false if a check finds a difference. */
function update(pattern: string, wanted: Map<string, string>, checkOnly: boolean): boolean {
  const stale = globSync(pattern).filter((path) => !wanted.has(path))
  const changed = [...wanted].filter(
    ([path, text]) => !existsSync(path) || readFileSync(path, 'utf8') !== text,
  )
  if (checkOnly) {
    for (const path of stale) console.error(`${path} has no source: run npm run generate`)
    for (const [path] of changed) console.error(`${path} is out of date: run npm run generate`)
    return stale.length + changed.length === 0
  }
  for (const path of stale) rmSync(path)
  for (const [path, text] of changed) {
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text)
    console.log(`wrote ${path}`)
  }
  return true
}

/** The path of every file of the codecs, with its text. */
function generateCodecs(): Map<string, string> {
  const scratch = mkdtempSync(join(tmpdir(), 'quorate-generate-'))
  try {
    const protos = globSync(protoFiles).sort()
    const sources = repairAll(new Map(protos.map((proto) => [proto, toTypeScript(proto, scratch)])))
    return new Map([...sources].flatMap(([proto, text]) => toJavaScript(proto, text, scratch)))
  } finally {
    rmSync(scratch, { recursive: true })
  }
}

function toTypeScript(proto: string, scratch: string): string {
  execFileSync(...command('protons', ['--strict', '--output', scratch, proto]), {
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  return readFileSync(join(scratch, `${basename(proto, '.proto')}.ts`), 'utf8')
}

function toJavaScript(
  proto: string,
  text: string,
  scratch: string,
): [path: string, text: string][] {
  const name = basename(proto, '.proto')
  const source = join(scratch, `${name}.ts`)
  writeFileSync(source, text)
  // All declarations are explicit and need no types from other modules, so `noCheck` is safe.
  const options =
    '--ignoreConfig --noCheck --declaration --target es2025 --module esnext --moduleResolution bundler --newLine lf'
  const args = [...options.split(' '), '--outDir', join(scratch, 'out'), source]
  execFileSync(...command('tsc', args), { stdio: 'inherit' })
  return ['.js', '.d.ts'].map((extension) => [
    join(dirname(proto), 'generated', name + extension),
    `// Generated from ../${name}.proto by \`npm run generate\`. Do not edit.\n${readFileSync(join(scratch, 'out', name + extension), 'utf8')}`,
  ])
}
