/** What a consumer tells the tools about itself. */
import {
  type Consumer,
  type Queue,
  type Rate,
  raisedRate,
  type Total,
} from '@quorate/peer/stateless'
import type { RecipePeer } from '../../arguments.ts'
import { type PeerLabel, peerLabelOf, recordIn, recordOf } from '../../keys/json.ts'

export interface About {
  readonly peer: PeerLabel | undefined
  /** False for a peer's calls of `take`. */
  readonly isWorker: boolean
  readonly timeoutMs: number | undefined
  readonly groupConcurrency: number
  /** That of each group. */
  readonly rate?: Rate | undefined
  readonly total?: Total | undefined
  /** True for a scheduler whose retries go on when the next occurrence is due. */
  readonly keepsRetrying?: boolean | undefined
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
  const { peer, isWorker, timeoutMs, groupConcurrency, rate, total, keepsRetrying } =
    recordIn(Buffer.from(consumer.about)) ?? {}
  about = {
    peer: peerLabelOf(peer),
    isWorker: isWorker === true,
    timeoutMs: typeof timeoutMs === 'number' ? timeoutMs : undefined,
    groupConcurrency: typeof groupConcurrency === 'number' ? groupConcurrency : 1,
    rate: rateOf(rate),
    total: totalOf(total),
    keepsRetrying: keepsRetrying === true,
  }
  decoded.set(consumer, about)
  return about
}

/**
 * The rate that a worker with its `own` claims with. All workers with a rate take the fastest listed
 * one, because the queue counts the starts in one window. Taking turns would exceed both rates.
 */
export function sharedRate(
  queue: Queue,
  own: Rate,
  of: (about: About) => Rate | undefined = ({ rate }) => rate,
): Rate {
  let rate = own
  for (const consumer of queue.consumers.values())
    if (consumer.concurrency > 0) rate = raisedRate(rate, of(aboutOf(consumer))) ?? rate
  return rate
}

export function sharedTotal(queue: Queue | undefined, own: Total | undefined): Total | undefined {
  if (queue === undefined || own?.rate === undefined) return own
  return { ...own, rate: sharedRate(queue, own.rate, ({ total }) => total?.rate) }
}

type Stored = Parameters<typeof recordOf>[0]

function totalOf(stored: Stored): Total | undefined {
  const { concurrency, rate: storedRate } = recordOf(stored) ?? {}
  const rate = rateOf(storedRate)
  const total = { ...(typeof concurrency === 'number' && { concurrency }), ...(rate && { rate }) }
  return Object.keys(total).length > 0 ? total : undefined
}

function rateOf(stored: Stored): Rate | undefined {
  const { count, perMs } = recordOf(stored) ?? {}
  return typeof count === 'number' && typeof perMs === 'number' ? { count, perMs } : undefined
}
