/**
 * A barrier for a round of work that starts when `count` participants have entered and ends when
 * all have left.
 *
 * - No participant starts early. The round opens in the transaction that adds the last participant,
 *   which commits only if the other keys still exist and no participant has entered meanwhile.
 * - All users must pass the same count. The first participant of a round sets it, and a caller with
 *   a different count is rejected.
 * - A dead participant blocks no others. Its key is deleted with its session, which counts as
 *   leaving.
 * - Rounds do not overlap. The barrier's key is a container, so it is deleted with its last child.
 *   Only then does the next round begin, with a new id.
 */

import { randomUUID } from 'node:crypto'
import { type AbortOptions, OperationAbandonedError } from '@quorate/peer'
import { requireFields } from '@quorate/peer/stateless'
import { checkName, checkOptions, checkPeer, requireWhole } from '../arguments.ts'
import { setIfSame } from '../contention/compare-and-set.ts'
import { runSerialized } from '../contention/serialize.ts'
import { encodeEntry, entriesIn, findEntry, pathOfAttempt } from '../ephemeral/entry.ts'
import { Held } from '../ephemeral/held.ts'
import { removeIfMade } from '../ephemeral/take-ticket.ts'
import { Ticket } from '../ephemeral/ticket.ts'
import { countError, sessionLapsedError } from '../errors.ts'
import { countNames } from '../keys/child-names.ts'
import { encodeJson, recordIn } from '../keys/json.ts'
import { isRefusal } from '../keys/outcomes.ts'
import { recipePath } from '../names/recipe-keys.ts'
import { untilLeft } from '../peer/end-of-peer.ts'
import type { KeyPeer } from '../peer/key-peer.ts'
import { unlessExpired } from '../waiting/abort.ts'
import { untilTrue } from '../waiting/until-true.ts'

export interface DoubleBarrierOptions {
  /** Participants per round, from 1 to 100. Must be the same for all users. */
  readonly count: number
}

/** This peer's participation in one round. */
export interface Participation extends AsyncDisposable {
  /** The unique id of the round, shared by all its participants. */
  readonly round: string
  /** Aborts when this participant leaves or its session may have ended. */
  readonly signal: AbortSignal
  /** Whether this participant is still in the round, checked against the clocks on each read. */
  readonly isHeld: boolean
  /**
   * Leaves, and resolves when every participant has left or lost its session. `signal` cancels only
   * the wait; the participant still leaves.
   *
   * @throws QuorateError ERR_QUORATE_SESSION_OVER: this peer is cut off and has left, but does not
   * know about the others; call again in the next session. ERR_QUORATE_STOPPED
   */
  leave: (options?: AbortOptions) => Promise<void>
}

export interface DoubleBarrier {
  /**
   * Resolves when `count` participants have entered. If a round is running, waits for the next one.
   * A call aborted by `signal` leaves no key behind. Each call counts as one participant, even on
   * the same peer.
   *
   * @throws QuorateError ERR_QUORATE_SESSION_OVER, OperationAbandonedError: the session ended
   * meanwhile, and the caller counts as having left; ERR_QUORATE_FORCE_RELEASED: an operator
   * removed its key; ERR_QUORATE_COUNT: the round uses a different count; ERR_QUORATE_STOPPED;
   * ERR_QUORATE_OVERLOADED, ERR_QUORATE_STORE_FULL, ERR_QUORATE_DISK_FULL: its key could not be
   * written
   */
  enter: (options?: AbortOptions) => Promise<Participation>
}

/** The value stored in the barrier's key. */
interface Round {
  /** Unique to this round. */
  readonly id: string
  readonly isOpen: boolean
  /** Undefined if other code has overwritten the key. */
  readonly count: number | undefined
}

const maxCount = 100

/** Returns the cluster-wide double barrier with this name. */
export function doubleBarrier(
  peer: KeyPeer,
  name: string,
  options: DoubleBarrierOptions,
): DoubleBarrier {
  checkPeer(peer)
  requireFields(undefined, options, ['count'])
  const { count } = options
  requireWhole('count', count, 1, maxCount)
  const rounds = new BarrierRounds(peer, checkName(name), count)
  return {
    async enter(options = {}) {
      checkOptions(options)
      return await rounds.enter(options.signal)
    },
  }
}

class BarrierRounds {
  readonly #peer: KeyPeer
  readonly #name: string
  readonly #path: string
  readonly #count: number

  constructor(peer: KeyPeer, name: string, count: number) {
    this.#peer = peer
    this.#name = name
    this.#path = recipePath('double-barriers', name)
    this.#count = count
  }

  async enter(signal: AbortSignal | undefined): Promise<Participation> {
    // The calls of one process join one at a time, because all but one would lose the race.
    const line = { path: `${this.#path}//${this.#count}`, signal }
    const { ticket, id } = await runSerialized(this.#peer.state, line, () => this.#joinNext(signal))
    try {
      const either = AbortSignal.any([ticket.sessionSignal, ...(signal ? [signal] : [])])
      await this.#until(() => ticket.status !== 'valid' || this.#isOpen(id), either)
      const { status } = ticket
      if (status !== 'valid') throw ticket.reason(status)
    } catch (error) {
      ticket.abandon()
      await untilLeft(this.#peer, signal)
      throw error
    }
    return this.#participation(new Held(this.#peer, ticket), id)
  }

  /** Joins the first round that has not opened yet. */
  async #joinNext(signal: AbortSignal | undefined): Promise<{ ticket: Ticket; id: string }> {
    for (;;) {
      await this.#until(() => this.#round?.isOpen !== true, signal)
      const round = this.#round
      if (round?.isOpen === true) continue
      if (round?.count !== undefined && round.count !== this.#count) {
        // This peer's copy may lag, so the round may already be over.
        await this.#peer.state.sync({ signal })
        if (this.#round?.id !== round.id) continue
        throw countError(this.#name, this.#count, round.count)
      }
      const id = round?.id ?? randomUUID()
      const ticket = await this.#join(id, signal)
      if (ticket !== undefined) return { ticket, id }
    }
  }

  #participation(held: Held, id: string): Participation {
    const leave = async (options: AbortOptions = {}) => {
      await held.release(options)
      const isOver = () => this.#round?.id !== id
      if (isOver()) return
      const { state } = this.#peer
      await unlessExpired(state, options.signal, (signal) => this.#until(isOver, signal))
    }
    return {
      round: id,
      signal: held.signal,
      get isHeld() {
        return held.isHeld
      },
      leave,
      [Symbol.asyncDispose]: () => leave(),
    }
  }

  /** Adds this participant. Returns undefined if it lost a race and must read again. */
  async #join(id: string, signal: AbortSignal | undefined): Promise<Ticket | undefined> {
    // Check first, so that an abort reason is not mistaken for a refusal of the operation.
    signal?.throwIfAborted()
    const { state } = this.#peer
    const path = this.#path
    const key = state.local.get(path)
    const attempt = randomUUID()
    const entry = encodeEntry(this.#peer, attempt, null)
    // Only the participant that may open the round needs to read and check the others.
    const mayOpen = countNames(state.local, path) + 1 >= this.#count
    const others = mayOpen ? entriesIn(state.local, path) : []
    const { id: session } = state.session
    const transaction = state.transaction()
    for (const other of others) transaction.check(other.path, { version: 1 })
    const round = { id, isOpen: others.length + 1 >= this.#count, count: this.#count }
    const value = encodeJson(round)
    if (key === undefined) transaction.create(path, value, { container: true })
    else setIfSame(transaction, { path, value, read: key })
    transaction.create(`${path}/member-`, entry, { ephemeral: true, sequential: true })
    try {
      const { keys, revision } = await transaction.commit({ signal })
      const ticket = new Ticket(this.#peer, [keys.at(-1)?.path ?? path], revision)
      if (ticket.status === 'valid') return ticket
      // The session ended in the same event-loop iteration, so the participant entered and left.
      ticket.abandon()
      throw sessionLapsedError(session ?? '')
    } catch (error) {
      const codes = ['ERR_QUORATE_VERSION_MISMATCH', 'ERR_QUORATE_KEY_EXISTS'] as const
      if (isRefusal(error, ...codes)) return undefined
      if (error instanceof OperationAbandonedError) {
        void removeIfMade(state, error, () => pathOfAttempt(state.local, path, attempt))
        signal?.throwIfAborted()
      }
      throw error
    }
  }

  /** The current round. Undefined if it has no participants; the next caller starts a new one. */
  get #round(): Round | undefined {
    const { local } = this.#peer.state
    const record = recordIn(local.get(this.#path)?.value)
    if (record === undefined || findEntry(local, this.#path) === undefined) return undefined
    const count = typeof record.count === 'number' ? record.count : undefined
    return { id: String(record.id), isOpen: record.isOpen === true, count }
  }

  #isOpen(id: string): boolean {
    const round = this.#round
    return round?.id === id && round.isOpen
  }

  async #until(holds: () => boolean, signal: AbortSignal | undefined): Promise<void> {
    await untilTrue(this.#peer, this.#path, { holds, signal })
  }
}
