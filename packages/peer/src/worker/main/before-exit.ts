/** Calls a function for each running thread when the process exits, before Node terminates them. */
import type { Worker } from 'node:worker_threads'

const halts = new Set<() => void>()

/** After `process.emit('exit')`, the process goes on. Only this undocumented flag of Node shows that. */
export function isExiting(): boolean {
  return (process as { _exiting?: boolean })._exiting !== false
}

export function beforeExit(worker: Worker, halt: () => void): void {
  // First, because a listener that throws or calls `process.exit()` skips the later ones.
  if (halts.size === 0) process.prependListener('exit', onExit)
  halts.add(halt)
  worker.once('exit', () => {
    halts.delete(halt)
    if (halts.size === 0) process.off('exit', onExit)
  })
}

function onExit(): void {
  // Bun and Deno cannot bind a port without their event loop.
  if (!isExiting() || (process.versions.bun ?? process.versions.deno) !== undefined) return
  for (const halt of halts) halt()
}
