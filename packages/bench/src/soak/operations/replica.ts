/**
 * A process of the soak: a replica that writes a new key every 200 ms once it is ready.
 * Usage: `replica.ts OPTIONS`, with the peer's options as JSON.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { report } from '@quorate/test-support/processes/parent'
import { createPeer, type PeerOptions } from 'quorate'
import { lock } from 'quorate/recipes'

export type Request =
  | { readonly type: 'job'; readonly ms: number }
  | { readonly type: 'drain' }
  | { readonly type: 'read' }

export type Message =
  | { readonly type: 'caught-up' | 'ready' | 'working' }
  | { readonly type: 'wrote'; readonly key: string; readonly beganAt: number }
  | { readonly type: 'leads'; readonly clusterId: string | undefined; readonly voters: string[] }
  | { readonly type: 'keys'; readonly keys: string[] }
  | { readonly type: 'warning' | 'fatal'; readonly text: string }

const options = JSON.parse(process.argv[2] ?? '{}') as PeerOptions
const warn = ({ reason = '' }: { reason?: string }, message: string) =>
  report<Message>({ type: 'warning', text: `${message} ${reason}`.trim() })
const logger = { debug: () => {}, info: () => {}, warn, error: warn }
const peer = await createPeer({ ...options, stopOnSignal: true, logger })
peer.on('fatal', ({ error }) => report<Message>({ type: 'fatal', text: error.message }))
// A peer has caught up by the time that its first session opens.
peer.once('session:open', () => report<Message>({ type: 'caught-up' }))

setInterval(() => {
  if (!peer.isLeader) return
  const { cluster, voters } = peer.inspect()
  report<Message>({ type: 'leads', clusterId: cluster.id, voters: [...voters] })
}, 200).unref()

process.on('message', (request: Request) => {
  serve(request).catch((error: Error) => warn({}, `${request.type} failed: ${error.message}`))
})

async function serve(request: Request): Promise<void> {
  if (request.type === 'drain') return void (await peer.drain())
  if (request.type === 'read') {
    const { names } = await peer.state.children('/written')
    return report<Message>({ type: 'keys', keys: [...names] })
  }
  await lock(peer, `job-${peer.id}`).run(({ signal }) => {
    report<Message>({ type: 'working' })
    return delay(request.ms, undefined, { signal })
  })
}

async function write(): Promise<void> {
  report<Message>({ type: 'ready' })
  for (let count = 0; ; count++) {
    const [key, beganAt] = [`${options.name}-${process.pid}-${count}`, monotonicMs()]
    // A write that fails may or may not have been applied, so nothing is expected of it.
    await peer.state.text.set(`/written/${key}`, '').then(
      () => report<Message>({ type: 'wrote', key, beganAt }),
      () => {},
    )
    await delay(200)
  }
}

// `ready()` rejects if the signal comes first.
peer.ready().then(write, (error: Error) => warn({}, `ready() failed: ${error.message}`))
