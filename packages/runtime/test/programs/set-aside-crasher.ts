/**
 * Sets a directory's data aside, and kills itself at the given step. A step is the start or the end
 * of a call that changes the disk. It exits with 0 if there are fewer steps.
 */
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { ClassicLevel } from 'classic-level'
import { openDisk } from '../../src/storage/open-disk.ts'

const [directory = '', fatalStep = ''] = process.argv.slice(2)
const disk = await openDisk({ directory, cluster: 'test' })
let steps = 0

function step(): void {
  if (++steps === Number(fatalStep)) process.kill(process.pid, 'SIGKILL')
}

function countSteps(owner: object, name: string): void {
  const original = Reflect.get(owner, name)
  Reflect.set(owner, name, async function (this: unknown, ...words: unknown[]) {
    step()
    const result: unknown = await Reflect.apply(original, this, words)
    step()
    return result
  })
}

countSteps(fs.promises, 'rename')
countSteps(ClassicLevel.prototype, 'batch')
countSteps(ClassicLevel.prototype, 'put')
syncBuiltinESMExports()

disk.storage.write(
  [
    { type: 'entry', index: 4, bytes: Uint8Array.of(4) },
    { type: 'set-aside', cluster: 'old' },
    { type: 'entry', index: 1, bytes: Uint8Array.of(11) },
  ],
  (error) => process.exit(error === undefined ? 0 : 1),
)
