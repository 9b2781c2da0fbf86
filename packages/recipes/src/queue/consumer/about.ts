/** What a consumer tells the tools about itself. */
import type { Consumer } from '@quorate/peer/stateless'
import type { RecipePeer } from '../../arguments.ts'
import { type PeerLabel, peerLabelOf, recordIn } from '../../keys/json.ts'

export interface About {
  readonly peer: PeerLabel | undefined
  /** False for a peer's calls of `take`. */
  readonly isWorker: boolean
  readonly timeoutMs: number | undefined
  readonly groupConcurrency: number
}

export function encodeAbout({ id, name }: RecipePeer, about: Omit<About, 'peer'>): string {
  return JSON.stringify({ peer: { id, name }, ...about })
}

/** The tools ask for each active item. */
const decoded = new WeakMap<Consumer, About>()

/** Never throws, as any peer may have written it. */
export function aboutOf(consumer: Consumer): About {
  let about = decoded.get(consumer)
  if (about !== undefined) return about
  const { peer, isWorker, timeoutMs, groupConcurrency } =
    recordIn(Buffer.from(consumer.about)) ?? {}
  about = {
    peer: peerLabelOf(peer),
    isWorker: isWorker === true,
    timeoutMs: typeof timeoutMs === 'number' ? timeoutMs : undefined,
    groupConcurrency: typeof groupConcurrency === 'number' ? groupConcurrency : 1,
  }
  decoded.set(consumer, about)
  return about
}
