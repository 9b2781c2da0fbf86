/**
 * Keeps a replica's ledger up to date. It asks each replica that is new or back for its account, and all
 * of them after its own absence. It asks one at a time, and a healthy cluster causes no question.
 */
import { randomInt } from 'node:crypto'
import type { RealTimer } from '@quorate/peer'
import type { Sign } from '@quorate/peer/stateless'
import type { Account } from './account.ts'
import { encode } from './codec.ts'
import type { Group } from './group.ts'
import { checkMs } from './ledger.ts'
import type { Losses } from './losses.ts'
import { type Answer, ask, type Question } from './roll-call.ts'

/** The ages in a slower answer would be too wrong. */
const maxAnswerMs = 2_000
/** After an absence, gossip has this long to bring the replicas back. */
const returnChecks = 5_000 / checkMs
/** While a question is open, another replica may learn that its party has ended. */
const repeatChecks = 2_000 / checkMs
/** The longest pause after questions that have failed in a row. */
const maxPauseChecks = 30_000 / checkMs

export class Inquiry {
  readonly #group: Group
  readonly #losses: Losses
  readonly #account: () => Account
  /** The runs of the live replicas that keep a ledger. */
  readonly #witnesses = new Map<string, string>()
  readonly #pending = new Set<string>()
  #isAsking = false
  #absences = 0
  #returnChecksLeft = 0
  #checks = 0
  #failures = 0
  #askAtCheck = 0
  #timer: RealTimer | undefined
  #isStopped = false

  constructor(group: Group, losses: Losses, account: () => Account) {
    this.#group = group
    this.#losses = losses
    this.#account = account
    for (const id of group.others()) this.onMember(id)
  }

  answer({ sent, account, wantsAccount, at }: Question): Uint8Array {
    const isBehind = this.#losses.isBehind(sent)
    if (account !== undefined) {
      this.#losses.ledger.merge(account, false, at)
      this.#schedule()
    }
    const [live, away] = [this.#group.others(), this.#group.away()]
    const answer = { isBehind, live, away, account: wantsAccount ? this.#account() : undefined }
    return encode(answer satisfies Answer)
  }

  onMember(id: string): void {
    const run = id === this.#group.peer.id ? undefined : this.#group.runOf(id)
    this.#losses.ledger.onMember(id)
    if (typeof run !== 'string') {
      this.#witnesses.delete(id)
      if (this.#pending.delete(id)) this.#askAny()
    } else if (this.#witnesses.get(id) !== run) {
      this.#witnesses.set(id, run)
      this.#request([id])
    }
  }

  /** The peer may have lost messages of this member, which may have ended without reaching it. */
  onNotice(from: string): void {
    if (this.#group.peer.members.get(from)?.status === 'left') this.#losses.ledger.onLeftEarly(from)
    this.#losses.ledger.onSilent(from)
    this.#askAny()
  }

  readonly onSign = (from: string, sign: Sign): void => {
    const { ledger } = this.#losses
    if (sign.type === 'ended') ledger.onEnded(from)
    else if ('awayMs' in sign) {
      ledger.onAway(sign.awayMs, sign.type === 'cut-off')
      this.#absences++
      this.#returnChecksLeft = returnChecks
      this.#request(this.#witnesses.keys())
    } else this.#askAny()
  }

  stop(): void {
    this.#isStopped = true
  }

  #askAny(): void {
    const ids = [...this.#witnesses.keys()].filter((id) => !this.#pending.has(id))
    this.#request(ids.splice(randomInt(ids.length || 1), 1))
  }

  #request(ids: Iterable<string>): void {
    for (const id of ids) {
      this.#pending.add(id)
      this.#failures = this.#askAtCheck = 0
    }
    this.#schedule()
  }

  #schedule(): void {
    this.#timer ??= this.#group.peer.jobs.time.setTimeout(this.#check, checkMs).unref()
  }

  readonly #check = (): void => {
    this.#timer = undefined
    // On a shared peer, a reloaded module replaces the server without closing it.
    if (this.#isStopped || this.#group.isStopping || this.#group.server?.account !== this.#account)
      return
    this.#checks++
    const { ledger } = this.#losses
    const hasAskedAll = this.#pending.size === 0 && !this.#isAsking
    this.#losses.check(hasAskedAll)
    if (hasAskedAll && this.#returnChecksLeft > 0 && --this.#returnChecksLeft === 0)
      ledger.onReturned()
    if (hasAskedAll && !ledger.isSettled && this.#checks % repeatChecks === 0) this.#askAny()
    const [next] = this.#pending
    if (next !== undefined && !this.#isAsking && this.#checks >= this.#askAtCheck)
      void this.#ask(next)
    if (next !== undefined || this.#isAsking || this.#returnChecksLeft > 0 || !ledger.isSettled)
      this.#schedule()
  }

  async #ask(id: string): Promise<void> {
    const group = this.#group
    const { time } = group.peer.jobs
    const [absences, askedAt, late] = [this.#absences, time.dateNow(), new AbortController()]
    const timer = time.setTimeout(() => late.abort(), maxAnswerMs).unref()
    this.#pending.delete(id)
    this.#isAsking = true
    const question = { sent: { ...group.marker, n: 0 }, wantsAccount: true }
    const answer = await ask(group, id, question, late.signal)
    this.#isAsking = false
    time.clearTimeout(timer)
    if (answer === 'stopped') return this.stop()
    const isFresh = absences === this.#absences && time.dateNow() - askedAt < maxAnswerMs
    const { account, live = [] } = typeof answer === 'object' && isFresh ? answer : {}
    if (account !== undefined) this.#losses.ledger.merge(account, true)
    // Until that replica names this one, a sender that asks it may end without waiting for this one.
    const isDone = account && (live.includes(group.peer.id) || !group.runOf(group.peer.id))
    this.#failures = isDone ? 0 : this.#failures + 1
    this.#askAtCheck = this.#checks + Math.min(this.#failures ** 2, maxPauseChecks)
    if (isDone) return
    if (this.#witnesses.has(id)) this.#pending.add(id)
    else this.#askAny()
  }
}
