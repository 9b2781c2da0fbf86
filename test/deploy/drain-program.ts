/** An application with a job under a lock. Its argument is a `Scenario` as JSON. It prints its steps. */
import { once } from 'node:events'
import { createPeer, type PeerOptions } from 'quorate'
import { lock } from 'quorate/recipes'

export interface Scenario {
  readonly options: PeerOptions
}

const { options }: Scenario = JSON.parse(process.argv[2] ?? '')
const [peer, idle] = await Promise.all([createPeer(options), createPeer({ ...options, name: 'b' })])
await Promise.all([peer.ready(), idle.ready()])

// Nothing here catches the errors that the drain causes.
await Promise.all([
  lock(peer, 'job').run(async ({ signal }) => {
    const finish = once(process, 'SIGUSR2', { signal })
    console.log('works')
    await finish.catch(() => console.log(`aborted by ${signal.reason.code}`))
    signal.throwIfAborted()
    await lock(idle, 'inner').run(() => console.log('finished'))
  }),
  once(peer.jobs.draining, 'abort').then(() =>
    lock(peer, 'late')
      .run(() => console.log('started late'))
      .finally(() => console.log('refused')),
  ),
])
