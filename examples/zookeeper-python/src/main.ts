/** A Node peer that serves ZooKeeper's clients. Each line that you type becomes the greeting. */
import { createInterface } from 'node:readline'
import { createPeer } from 'quorate'
import { serveZooKeeper } from 'quorate/zookeeper'

await using peer = await createPeer({
  cluster: process.env.CLUSTER ?? 'zookeeper-python',
  runAs: 'replica',
})
await serveZooKeeper(peer, { listen: process.env.ZOOKEEPER ?? '127.0.0.1:2181' })
await peer.ready()

const { state } = peer
await state.set('/config/greeting', Buffer.from('hello'))
// Without this key, /members would be an implicit parent, which goes with its last child.
await state.set('/members', new Uint8Array())
const join = () => state.set('/members/node', new Uint8Array(), { ephemeral: true })
await join()
// A long pause ends the session, and with it the key.
peer.on('session:open', join)

void printMembers()
for await (const line of createInterface({ input: process.stdin })) {
  await state.set('/config/greeting', Buffer.from(line))
}

async function printMembers(): Promise<void> {
  for await (const _ of state.watch('/members', { from: 'snapshot' })) {
    console.log(`members: ${state.local.children('/members').names.join(', ')}`)
  }
}
