/** A process of `script.ts`. It joins, writes one key, and reports its processor time. */
import { report } from '@quorate/test-support/processes/parent'
import { createPeer } from 'quorate'

export type Message =
  { readonly type: 'written'; readonly cpuMs: number } | { readonly type: 'stopped' }

const [cluster = '', role] = process.argv.slice(2)
const peer = await createPeer(
  role === 'replica' ? { cluster, bootstrap: 'auto' } : { cluster, voter: false },
)
await peer.ready()
await peer.state.text.set('/key', 'value')
process.once('message', () => peer.stop().then(() => report<Message>({ type: 'stopped' })))
const { user, system } = process.cpuUsage()
report<Message>({ type: 'written', cpuMs: (user + system) / 1_000 })
