/**
 * Decides whether a replica has missed events. The peer's notice says only that it may have, on any
 * topic. So a sender numbers its events, and a gap is a loss. A marker has the next number and no
 * command, and shows a gap at the end. Senders repeat it, because an emitter has no handler to ask.
 * For the senders that have ended, the ledger decides.
 */
import { setBounded } from './bounded-map.ts'
import type { Group } from './group.ts'
import { Ledger } from './ledger.ts'

/** `n` counts the earlier events of the sequence `run`, and `idleMs` is the latest one's age. */
export type Numbered = {
  run?: number
  n?: number
  idleMs?: number
  command?: unknown
}

const maxSenders = 4_096

export class Losses {
  readonly ledger: Ledger
  readonly #group: Group
  readonly #onLoss: (from: string) => Promise<void>
  /** The members with a notice since their last number. */
  readonly #noticed = new Map<string, true>()

  constructor(group: Group, onLoss: (from: string) => Promise<void>) {
    this.#group = group
    this.#onLoss = onLoss
    this.ledger = new Ledger(group)
  }

  onMessage(from: string, { run, n = 0, idleMs = 0, command }: Numbered): void {
    if (run === undefined) return
    // Without a notice, the events before the first that arrives are older than this server.
    const mayHaveMissed = this.#noticed.delete(from) && this.ledger.wasRunning(idleMs)
    const expected = this.ledger.gotOf(run) ?? (mayHaveMissed ? 0 : n)
    this.ledger.onArrived(
      from,
      run,
      command ? n + 1 : n,
      command ? 0 : idleMs,
      command !== undefined,
    )
    if (n > expected) this.#report('missed events of a running member', from)
  }

  /** Whether events before this marker are still to come. */
  isBehind({ run = 0, n = 0, idleMs = 0 }: Numbered): boolean {
    return (this.ledger.gotOf(run) ?? 0) < n && this.ledger.wasRunning(idleMs)
  }

  /** Reports what the ledger has found. */
  check(hasAskedAll: boolean): void {
    for (const from of this.ledger.check(hasAskedAll))
      this.#report('may have missed events of a member that has ended', from)
  }

  onNotice(from: string): void {
    setBounded(this.#noticed, from, true, maxSenders)
  }

  #report(problem: string, from: string): void {
    const { warn } = this.#group
    warn(`${problem}, so rooms may be out of date; clients must reconnect`, from)
    this.#onLoss(from).catch((error) => warn('called onLoss, which failed', error))
  }
}
