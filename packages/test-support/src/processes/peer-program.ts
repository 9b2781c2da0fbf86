/**
 * Runs one peer in a separate process. It calls the public API for the test and forwards the peer's
 * events. At the end it reports any unhandled rejection or uncaught exception.
 */
import type { Peer, PeerEvents, PeerOptions, Quorum } from 'quorate'
import { monotonicMs } from '../monotonic.ts'
import { createPeer } from '../peers.ts'
import { block } from './blocked-loop.ts'
import { Load } from './load.ts'
import type { Asked, ChildMessage, PeerEvent } from './peer-process.ts'

const escaped: string[] = []
process.on('unhandledRejection', (error) => escaped.push(`unhandled rejection: ${error}`))
process.on('uncaughtException', (error) => escaped.push(`uncaught exception: ${error?.stack}`))
process.once('disconnect', () => process.exit())

const reported: readonly (keyof PeerEvents)[] = [
  'member:join',
  'member:suspect',
  'member:alive',
  'member:dead',
  'member:leave',
  'leader:change',
  'quorum:lost',
  'quorum:regained',
  'refused',
  'storage:full',
  'storage:freed',
  'session:expire',
]

const report = (reported: ChildMessage) => process.send?.(reported, undefined, undefined, () => {})

try {
  const peer = await createPeer(JSON.parse(process.argv[2] ?? '{}') as PeerOptions)
  for (const type of reported) {
    peer.on(type, (payload: PeerEvent['payload']) =>
      report({ event: { type, at: monotonicMs(), payload } }),
    )
  }
  report({ started: { id: peer.id, name: peer.name, address: peer.address } })

  const load = new Load(peer)
  process.on('message', async ({ number, path, words }: Asked) => {
    try {
      if (path === 'stop') await peer.stop()
      const value = path === 'stop' ? { escaped } : await use({ peer, load }, path, words)
      report({ number, value })
    } catch (error) {
      const { message, code, data } = error as Error & { code?: string; data?: { quorum?: Quorum } }
      report({ number, error: { message, code, quorum: data?.quorum } })
    }
    // Only the channel may still keep the process alive. If it does not exit now, the test fails.
    if (path === 'stop') process.channel?.unref()
  })
} catch (error) {
  const { message, code } = error as Error & { code?: string }
  report({ refused: { message, code } })
  process.channel?.unref()
}

/**
 * Reads the peer's property `a.b`, or calls it if it is a function. Special paths: `setWithin` sets
 * a key with a deadline in milliseconds, `load.a` addresses the load generator, and `block` calls
 * `block`.
 */
async function use(
  { peer, load }: { readonly peer: Peer; readonly load: Load },
  path: string,
  words: readonly unknown[],
): Promise<unknown> {
  if (path === 'setWithin') {
    const [key, value, ms] = words as [string, Uint8Array, number]
    return await peer.state.set(key, value, { signal: AbortSignal.timeout(ms) })
  }
  if (path === 'hang') return Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 180_000)
  if (path === 'block') {
    const [forMs, stops] = words as [number, boolean]
    return block(peer, forMs, stops)
  }
  const names = path.split('.')
  let owner: unknown = names[0] === 'load' ? { load } : peer
  const last = names.pop() ?? ''
  for (const name of names) owner = Reflect.get(owner as object, name)
  const value = Reflect.get(owner as object, last)
  return typeof value === 'function' ? await Reflect.apply(value, owner, words) : value
}
