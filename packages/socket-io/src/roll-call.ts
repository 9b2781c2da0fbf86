/**
 * Asks each replica a question, until it has answered and has the sender's events. An answer names the
 * replicas that its author knows, so one answer shows a sender who else must get its events.
 */
import { Buffer } from 'node:buffer'
import type { QuorateError } from '@quorate/peer'
import type { Account } from './account.ts'
import { decode } from './codec.ts'
import type { Group } from './group.ts'

/** A request with `sent` is a question about that marker. */
export interface Question {
  readonly sent: Group['marker']
  readonly account?: Account | undefined
  readonly wantsAccount?: boolean
  /** The time on the asker's clock. */
  readonly at?: number
}

export interface Answer {
  /** Whether events before the marker are still to come. */
  readonly isBehind: boolean
  /** The live replicas, and those that are taken for dead. */
  readonly live?: readonly string[]
  readonly away?: readonly string[]
  readonly account?: Account | undefined
}

export const roundMs = 250

/** A replica that refuses for these reasons is ending or closed, and needs no further events. */
const harmless: unknown[] = ['draining', 'no-handler']

/** Resolves with the replica's answer, or with the reason why there is none. */
export async function ask(
  { channel, peer }: Group,
  id: string,
  question: Question,
  signal?: AbortSignal,
): Promise<Answer | 'refused' | 'failed' | 'stopped'> {
  try {
    const bytes = await channel.request(
      { nsp: '', at: peer.jobs.time.dateNow(), ...question },
      id,
      signal,
    )
    return decode(Buffer.from(bytes)) as Answer
  } catch (error) {
    const { reason } = (error as QuorateError).data ?? {}
    if (reason === 'stopped') return reason
    return harmless.includes(reason) ? 'refused' : 'failed'
  }
}

export class RollCall {
  /** The latest answer of each replica. */
  readonly answers = new Map<string, Answer>()
  readonly refusals = new Set<string>()
  hasPeerStopped = false
  readonly #group: Group
  readonly #questionFor: (id: string) => Question
  readonly #asking = new Set<string>()
  #onAnswer = () => {}

  constructor(group: Group, questionFor: (id: string) => Question) {
    this.#group = group
    this.#questionFor = questionFor
  }

  /** The replicas that others name, and that this peer has not met or takes for dead. */
  get unmet(): string[] {
    const { peer } = this.#group
    const named = [...this.answers].flatMap(([id, { live = [] }]) =>
      this.#group.runOf(id) ? live : [],
    )
    const isUnmet = (id: string) =>
      id !== peer.id && !this.#group.runOf(id) && peer.members.get(id)?.status !== 'left'
    return [...new Set(named)].filter(isUnmet)
  }

  /** The replicas that this peer or another takes for dead. */
  get away(): string[] {
    return [...this.#group.away(), ...this.answers.values().flatMap(({ away = [] }) => away)]
  }

  /** The replicas that are not known to have all events. */
  get missing(): string[] {
    const lacks = (id: string) => !this.refusals.has(id) && (this.answers.get(id)?.isBehind ?? true)
    return [...this.#group.others(), ...this.unmet].filter(lacks)
  }

  get isDone(): boolean {
    return this.hasPeerStopped || this.missing.length === 0
  }

  /** Asks again. Resolves after `roundMs`, or as soon as the last answer has come. */
  round(): Promise<void> {
    const { time } = this.#group.peer.jobs
    // An unmet replica may have died, which only those that named it can tell.
    const targets = this.unmet.length > 0 ? this.#group.others() : this.missing
    for (const id of targets) if (!this.#asking.has(id)) void this.#ask(id)
    return new Promise((resolve) => {
      const timer = time.setTimeout(resolve, roundMs).unref()
      this.#onAnswer = () => {
        if (!this.isDone) return
        time.clearTimeout(timer)
        resolve()
      }
    })
  }

  async #ask(id: string): Promise<void> {
    this.#asking.add(id)
    const answer = await ask(this.#group, id, this.#questionFor(id))
    this.#asking.delete(id)
    if (answer === 'stopped') this.hasPeerStopped = true
    else if (answer === 'refused') {
      this.refusals.add(id)
      const last = this.answers.get(id)
      if (last !== undefined) this.answers.set(id, { ...last, live: [] })
    } else if (answer !== 'failed') this.answers.set(id, answer)
    this.#onAnswer()
  }
}
