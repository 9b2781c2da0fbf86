/**
 * Spreads the joins and changed records of a `Wave` in batches. Each member sends them to the hub, which
 * is the live member with the highest id, and the hub sends them to all. A member thus reads a record
 * about once, instead of once for each of its senders.
 *
 * Nothing depends on the hub. Suspicions, deaths and new addresses still travel by gossip, and the
 * comparison of views repairs what a silent hub has kept back.
 */
import { type Instant, type PeerId, retryFactorOf } from '@quorate/kernel'
import type { Pace } from '../options.ts'
import type { Member, Update } from '../view/member.ts'
import type { View } from '../view/view.ts'
import type { PacketSender } from './packet-sender.ts'

/** How many new members get the full view with one batch. */
const maxViews = 32

export class Hub {
  readonly #pace: Pick<Pace, 'gossipIntervalMs' | 'probeIntervalMs'>
  readonly #view: View
  /** The members whose records are to be passed on, each with a hub that has its record already. */
  readonly #changed = new Map<PeerId, PeerId | undefined>()
  /** The members that may have missed earlier batches. */
  readonly #newcomers = new Set<PeerId>()
  /** The hub at the time of the last batch. */
  #former: PeerId | undefined
  #dueAt: Instant | undefined
  #restUntil: Instant = Number.NEGATIVE_INFINITY

  constructor(pace: Pick<Pace, 'gossipIntervalMs' | 'probeIntervalMs'>, view: View) {
    this.#pace = pace
    this.#view = view
  }

  get member(): Member {
    const { table, self } = this.#view
    const higher = (a: Member, b: Member): Member => (b.status === 'alive' && b.id > a.id ? b : a)
    return table.members().reduce(higher, self.member)
  }

  /** The pause between two batches. */
  get pauseMs(): number {
    return (this.#pace.probeIntervalMs * retryFactorOf(this.#view.table.liveOthers + 1)) / 2
  }

  deadline(): Instant | undefined {
    return this.#dueAt
  }

  /** `knownTo`: the hub of the member that has sent the record, if it came in a batch or a view. */
  add(id: PeerId, isNew: boolean, knownTo: PeerId | undefined, now: Instant): void {
    // The hub's own batches need no answer.
    const isOwn = this.#former === this.#view.self.member.id
    if (knownTo !== undefined && knownTo === this.#former && !isOwn) return
    this.#changed.set(id, knownTo)
    if (isNew) this.#newcomers.add(id)
    // The other packets of the same view follow at once.
    this.#dueAt ??= Math.max(now + this.#pace.gossipIntervalMs, this.#restUntil)
  }

  flush(sender: Pick<PacketSender, 'batch'>, now: Instant): void {
    if (this.#dueAt === undefined || now < this.#dueAt) return
    const hub = this.member
    if (hub.id === this.#view.self.member.id) this.#sendToAll(sender)
    else this.#sendToHub(sender, hub)
    this.#changed.clear()
    this.#former = hub.id
    this.#restUntil = now + this.pauseMs
    this.#dueAt = this.#newcomers.size > 0 ? this.#restUntil : undefined
  }

  #sendToAll(sender: Pick<PacketSender, 'batch'>): void {
    const { table, self } = this.#view
    const newcomers = new Set(this.#newcomers.values().take(maxViews))
    for (const id of newcomers) this.#newcomers.delete(id)
    const others = table.members().filter((one) => one !== self.member && one.status === 'alive')
    const groups = Object.groupBy(others, ({ id }) => (newcomers.has(id) ? 'newcomers' : 'rest'))
    sender.batch(groups.newcomers ?? [], this.#all())
    sender.batch(groups.rest ?? [], this.#recordsOf(this.#changed.keys()))
  }

  /** When two groups meet, the lower hub must learn of the higher one, and then sends it its view. */
  #sendToHub(sender: Pick<PacketSender, 'batch'>, hub: Member): void {
    const { table, self } = this.#view
    this.#newcomers.clear()
    if (this.#former === self.member.id) return sender.batch([hub], this.#all())
    const ids = new Set(this.#changed.keys().filter((id) => this.#changed.get(id) !== hub.id))
    const former = this.#former === hub.id ? undefined : table.get(this.#former ?? self.member.id)
    if (former !== undefined) ids.add(self.member.id)
    sender.batch([hub], this.#recordsOf(ids))
    if (former !== undefined && former.update !== self)
      sender.batch([former.member], this.#recordsOf([hub.id]))
  }

  #all(): Update[] {
    return Array.from(this.#view.table.entries(), ({ update }) => update)
  }

  #recordsOf(ids: Iterable<PeerId>): Update[] {
    return [...ids].flatMap((id) => this.#view.table.get(id)?.update ?? [])
  }
}
