/**
 * A worker that writes the report while it holds the lock. It correctly checks the lock before it
 * writes, but it cannot know how long it was paused between the check and the write.
 */
import { readSync } from 'node:fs'
import { fencingHeaders, lock } from '@quorate/recipes'
import { createPeer } from 'quorate'
import { type Order, type WorkerMessage, wakePipe } from './messages.ts'

const [cluster = '', name = '', url = '', sibling] = process.argv.slice(2)
const report = (reported: WorkerMessage) => process.send?.(reported, undefined, undefined, () => {})

// The parent has exited. A paused sibling cannot notice that, so this worker resumes it.
process.once('disconnect', () => {
  if (sibling !== undefined) wake(Number(sibling))
  process.exit()
})
process.on('message', (order: Order) => void write(order))

const peer = await createPeer({
  cluster,
  runAs: 'replica',
  name,
  bootstrap: { expect: 3 },
  // The example pauses and ends its workers on purpose.
  logger: { debug() {}, info() {}, warn() {}, error: (_fields, text) => console.error(text) },
  stopOnSignal: false,
})
await peer.ready()
report({ type: 'ready' })

async function write(order: Order): Promise<void> {
  await using held = await lock(peer, 'report').acquire()
  report({ type: 'holds', token: held.fencingToken })

  const { isHeld } = held
  report({ type: 'looked', isHeld })
  if (!isHeld) return
  // Stands in for a long garbage collection, a closed laptop or a virtual machine migration.
  if (order.type === 'hold-and-stop') process.kill(process.pid, 'SIGSTOP')
  if (order.type === 'hold-and-block') readSync(wakePipe, new Uint8Array(1))

  const headers = fencingHeaders(held.fencingToken)
  const response = await fetch(url, { method: 'PUT', headers, body: `written by ${name}` })
  report({ type: 'wrote', status: response.status, answer: await response.text() })
  report({ type: 'looked-again', isHeld: held.isHeld, hasHeard: held.signal.aborted })
}

function wake(pid: number): void {
  try {
    process.kill(pid, 'SIGCONT')
  } catch {
    // The process has already exited.
  }
}
