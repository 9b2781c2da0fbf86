/** Prints the error for a write that never ends. With the argument `thread-pool`, a job fills the pool. */
import { pbkdf2 } from 'node:crypto'
import { writeSync } from 'node:fs'
import type { QuorateError } from '@quorate/kernel'
import { DiskStorage } from '../../src/storage/disk-storage.ts'
import { BatchBuilder } from '../../src/storage/records/batch-builder.ts'

const storage = new DiskStorage({
  directory: '/data',
  builder: BatchBuilder.empty('an-id'),
  // Like a real write, it keeps the process alive.
  batch: () => new Promise(() => setTimeout(() => {}, 60_000)),
  reopen: () => Promise.resolve(),
  durable: () => {},
  hungMs: 600,
})
storage.watch((error) => {
  const { message, data } = error as QuorateError
  writeSync(1, JSON.stringify({ message, data }))
  // A normal exit would wait for the job in the pool.
  process.kill(process.pid, 'SIGKILL')
})
if (process.argv[2] === 'thread-pool') pbkdf2('', '', 2 ** 31 - 1, 64, 'sha512', () => {})
storage.write([{ type: 'entry', index: 1, bytes: new Uint8Array() }], () => {})
