/**
 * A worker of some service. It imports `quorate`, so this process is a peer: it finds the others on
 * its own, and there is no server to start first.
 *
 * It keeps one key under `/workers`, which is deleted when this process ends, and watches the other
 * workers' keys. `npm start` runs five of these. You can also run it in any number of terminals:
 *
 *     node examples/local-cluster/src/worker.ts my-cluster 3
 */
import { createPeer, OperationAbandonedError } from 'quorate'
import { emitEvent, report } from './orders/events.ts'
import { obey } from './orders/obey.ts'

const [cluster = 'my-cluster', expect] = process.argv.slice(2)

const peer = await createPeer({
  cluster,
  runAs: 'replica',
  name: `worker-${process.pid}`,
  timing: process.env.SLOW_MACHINE ? 'wan' : 'lan',
  // The first processes bootstrap the cluster together.
  bootstrap: expect === undefined ? undefined : { expect: Number(expect) },
  // The tour causes its faults on purpose, and `report` stops the peer on a signal.
  logger: { debug() {}, info() {}, warn() {}, error: (_fields, text) => console.error(text) },
  stopOnSignal: false,
})
report(peer)

await peer.ready()

async function announce(): Promise<void> {
  const value = new TextEncoder().encode(peer.address)
  try {
    await peer.state.set(`/workers/${peer.name}`, value, { ephemeral: true })
  } catch (error) {
    // If the session ends during the call, the next call sets the key in the new one.
    if (!(error instanceof OperationAbandonedError)) throw error
  }
}
// A session ends when its peer is cut off for too long; a new one follows, and needs a new key.
peer.on('session:open', announce)
await announce()

obey(peer)
emitEvent({ type: 'ready' })

for await (const batch of peer.state.watch('/workers', { from: 'snapshot' })) {
  if (batch.type === 'resync') {
    emitEvent({ type: 'workers', names: batch.entries.map(({ path }) => lastName(path)) })
  } else {
    for (const { type, path } of batch.changes) {
      emitEvent({ type: 'worker', change: type, name: lastName(path) })
    }
  }
}

function lastName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}
