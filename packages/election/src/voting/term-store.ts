/**
 * A voter's current term and its vote in that term, and which writes of them are durable. Terms
 * only increase (E5). Within a term, a vote never changes once cast (E2).
 *
 * Votes and heartbeat acknowledgements depend on this record, so they are held here until it is
 * durable. They are dropped if a later term supersedes them.
 */
import { assert, type PeerId, type Term } from '@quorate/kernel'
import type { ElectionMessage } from '../message.ts'
import type { Outbox } from '../outbox.ts'
import { encodeVote, type VoteRecord } from '../wire/wire.ts'

/** More terms than a cluster starts in a hundred years. */
const maxTermJump = 2 ** 32

interface HeldMessage {
  readonly to: PeerId
  readonly message: Extract<ElectionMessage, { type: 'vote' | 'beat-ack' }>
}

export class TermStore {
  readonly #outbox: Outbox
  readonly #promisedMs: () => number | undefined
  /** The known leader of the current term. There can be only one (E1). */
  leader: PeerId | undefined
  #accepted: VoteRecord
  #durable: VoteRecord
  #lastToken = 0
  readonly #writing: { readonly token: number; readonly record: VoteRecord }[] = []
  /** At most one held message of each kind. A later one replaces an earlier one. */
  #vote: HeldMessage | undefined
  #beatAck: HeldMessage | undefined

  /** `promisedMs` returns the promise to store with a new term or vote. */
  constructor(
    restored: VoteRecord | undefined,
    outbox: Outbox,
    promisedMs: () => number | undefined = () => undefined,
  ) {
    this.#promisedMs = promisedMs
    this.#outbox = outbox
    this.#accepted = restored ?? { term: 0 }
    this.#durable = this.#accepted
  }

  get term(): Term {
    return this.#accepted.term
  }

  get vote(): PeerId | undefined {
    return this.#accepted.vote
  }

  get durableTerm(): Term {
    return this.#durable.term
  }

  /** Whether the latest term and vote would survive a crash. */
  get isDurable(): boolean {
    return this.#durable === this.#accepted
  }

  /**
   * Whether `term` is plausible. Terms increase by one, so a peer this far ahead is faulty, and
   * following it could exhaust the term numbers.
   */
  believes(term: Term): boolean {
    if (term <= this.term + maxTermJump) return true
    this.#outbox.mark('term-not-believed')
    return false
  }

  /** Adopts a later term, or casts the vote in the current one, and writes it immediately. */
  accept(term: Term, vote: PeerId | undefined): void {
    assert(term >= this.term, 'a term never goes back at a peer')
    assert(
      term > this.term || this.vote === undefined || this.vote === vote,
      'a voter grants one vote per term',
    )
    if (term > this.term) {
      this.leader = undefined
      this.#vote = undefined
      this.#beatAck = undefined
    }
    this.#write({ term, vote, promisedMs: this.#promisedMs() })
  }

  /** Makes sure that a restart keeps a promise of this length. The acknowledgement waits for it. */
  promise(promisedMs: number): void {
    if (promisedMs <= (this.#accepted.promisedMs ?? 0)) return
    this.#write({ ...this.#accepted, promisedMs })
  }

  #write(record: VoteRecord): void {
    const token = ++this.#lastToken
    this.#accepted = record
    this.#writing.push({ token, record })
    this.#outbox.push({ type: 'persist', token, bytes: encodeVote(record) })
  }

  /** Writes complete strictly in order, so this write and all earlier ones are durable. */
  persisted(token: number): void {
    for (let first = this.#writing[0]; first !== undefined; first = this.#writing[0]) {
      if (first.token > token) break
      this.#durable = first.record
      this.#writing.shift()
    }
    if (!this.isDurable) return
    if (this.#vote !== undefined) this.#outbox.send(this.#vote.to, this.#vote.message)
    if (this.#beatAck !== undefined) this.#outbox.send(this.#beatAck.to, this.#beatAck.message)
    this.#vote = undefined
    this.#beatAck = undefined
  }

  /** Replies with this peer's durable term if `term` is older. */
  answerStale(to: PeerId, term: Term): void {
    if (term >= this.durableTerm) return
    this.#outbox.send(to, { type: 'stale', term: this.durableTerm })
    this.#outbox.mark('stale-answered')
  }

  /** Sends the message as soon as the term and vote that it depends on are durable. */
  sendWhenDurable(to: PeerId, message: HeldMessage['message']): void {
    if (this.isDurable) this.#outbox.send(to, message)
    else if (message.type === 'vote') this.#vote = { to, message }
    else this.#beatAck = { to, message }
  }
}
