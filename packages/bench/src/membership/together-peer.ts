/** A process of `together.ts` and `large-failover.ts`. It runs the README's program, and reports what disturbed it. */
import { report } from '@quorate/test-support/processes/parent'
import { createPeer } from 'quorate'

export type Message =
  | { readonly type: 'ready' }
  | {
      readonly type: 'counts'
      readonly suspicions: number
      readonly sessionsLost: number
      readonly isLeader: boolean
      readonly cpuMs: number
    }
  | { readonly type: 'written' }

const [cluster = '', timing, load] = process.argv.slice(2) as [
  string,
  'lan' | 'economy' | 'wan',
  string,
]
const counts = { suspicions: 0, sessionsLost: 0 }
const peer = await createPeer({ cluster, bootstrap: 'auto', timing })
peer.on('member:suspect', () => counts.suspicions++)
peer.on('session:expire', () => counts.sessionsLost++)
peer.on('session:open', () =>
  peer.state.text.set(`/online/${peer.id}`, 'hello', { ephemeral: true }).catch(() => {}),
)
if (load === 'broadcasts') {
  peer.messages.text.handle('news', () => {})
  setInterval(() => peer.messages.text.broadcast('news', 'hello').catch(() => {}), 100)
}
process.on('message', async (request) => {
  if (request === 'write') {
    // A write fails only with its session, which the counts report.
    await peer.state.text.set(`/after/${peer.id}`, 'x').catch(() => {})
    return report<Message>({ type: 'written' })
  }
  const { user, system } = process.cpuUsage()
  const cpuMs = (user + system) / 1_000
  report<Message>({ type: 'counts', ...counts, isLeader: peer.isLeader, cpuMs })
})
await peer.ready()
report<Message>({ type: 'ready' })
