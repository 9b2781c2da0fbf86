/** Reports what the jobs of one recipe did, to the logger and to the metrics. */
import type { RecipePeer } from '../arguments.ts'
import { warn } from '../warning.ts'
import { backoffAfter } from './backoff.ts'
import { type JobEvent, publishJob } from './events.ts'
import { type JobKind, type JobPolicy, policies } from './policy.ts'

/** The latest warning on one topic. */
interface LastWarning {
  readonly at: number
  /** Its number in a series of warnings, from 1. */
  readonly number: number
  /** How many have been left out since. */
  omitted: number
}

export class JobReporter<Kind extends JobKind = JobKind> {
  readonly #peer: RecipePeer
  readonly #kind: Kind
  readonly #name: string
  readonly #policy: JobPolicy
  readonly #now: () => number
  readonly #lastWarnings = new Map<string, LastWarning>()

  constructor(
    peer: RecipePeer,
    kind: Kind,
    name: string,
    now: () => number = () => peer.jobs.time.dateNow(),
  ) {
    this.#peer = peer
    this.#kind = kind
    this.#name = name
    this.#policy = policies[kind]
    this.#now = now
  }

  /** Warns with the policy's prefix, and with the job's name in a field such as `queue`. */
  warn(text: string, fields: Record<string, unknown> = {}): void {
    const name = this.#name
    warn(this.#peer, this.#policy.prefix(name) + text, { [this.#kind]: name, ...fields })
  }

  /** Warns unless the topic is paused. The next warning counts those that were left out. */
  warnLimited(topic: string, text: string, fields: Record<string, unknown> = {}): void {
    const omitted = this.#lastWarnings.get(topic)?.omitted
    if (!this.mayWarn(topic)) return
    this.warn(omitted ? `${text} (${omitted} similar warnings were left out)` : text, fields)
  }

  /** Returns false during the topic's pause. Otherwise starts the next pause; the caller must warn. */
  mayWarn(topic: string): boolean {
    const { warningPause } = this.#policy
    if (warningPause === undefined) return true
    const at = this.#now()
    const last = this.#lastWarnings.get(topic)
    let number = 1
    if (last !== undefined) {
      // A clock that was set back must not silence the topic.
      const sincePauseMs = Math.abs(at - last.at) - backoffAfter(last.number, warningPause)
      if (sincePauseMs < 0) {
        last.omitted++
        return false
      }
      if (sincePauseMs < warningPause.maxMs) number = last.number + 1
    }
    this.#lastWarnings.set(topic, { at, number, omitted: 0 })
    return true
  }

  /** Publishes a `JobEvent`. Only queues and schedules have them. */
  publish(
    this: JobReporter<JobEvent['kind']>,
    {
      outcome,
      durationMs,
      count = 1,
    }: Pick<JobEvent, 'outcome' | 'durationMs'> & { count?: number },
    isTimeout = false,
  ): void {
    const [peer, kind, name] = [this.#peer.id, this.#kind, this.#name]
    publishJob({ peer, kind, name, outcome, durationMs, isTimeout, count })
  }
}
