/** A benchmark's child processes and their data. Both are removed when it exits, also on a signal. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

export { Child, Forked } from '@quorate/test-support/processes/child'

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(130))

const directories: string[] = []

/** Creates a temporary directory that lasts until this process exits. */
export function scratchDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-bench-'))
  if (directories.push(directory) === 1) process.once('exit', removeDirectories)
  return directory
}

function removeDirectories(): void {
  for (const directory of directories)
    rmSync(directory, { recursive: true, force: true, maxRetries: 20, retryDelay: 50 })
}
