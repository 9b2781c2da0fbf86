/** Finds peers in the pods that a selector matches. The last addresses stay in use during an outage. */
import type { Address, Clock } from '@quorate/kernel'
import type { Pod } from '../kubernetes/pod.ts'
import type { PodList } from '../kubernetes/pod-list.ts'
import { problemOfPods } from '../kubernetes/pod-problems.ts'
import { OngoingWarning } from '../warnings.ts'
import type { DiscoverySource } from './discovery.ts'

/** The pause before the next watch doubles, for as long as each one ends early. */
const minPauseMs = 250
const maxPauseMs = 8_000

export interface PodDiscoveryOptions {
  readonly pods: PodList
  readonly clock: Clock
  readonly found: (addresses: readonly Address[]) => void
  /** Called with false before the first list, and with true after it. */
  readonly lookingUp: (isOver: boolean) => void
  readonly warn: (error: Error) => void
}

export class PodDiscovery implements DiscoverySource {
  readonly #options: PodDiscoveryOptions
  readonly #problem: OngoingWarning
  readonly #podProblem: OngoingWarning
  #firstList: 'due' | 'running' | 'over' = 'due'
  #pauseMs = minPauseMs
  #summary = 'no answer yet'
  #disarm: (() => void) | undefined

  constructor(options: PodDiscoveryOptions) {
    this.#options = options
    this.#problem = new OngoingWarning(options.warn)
    this.#podProblem = new OngoingWarning(options.warn)
  }

  open(): void {
    this.#followAfter(0)
  }

  /** The request in progress ends when the `PodList` is closed. */
  close(): void {
    this.#disarm?.()
    this.#disarm = undefined
    this.#endFirstList()
  }

  describe(): string {
    const { selector, namespace } = this.#options.pods.source
    const state = [this.#summary, this.#problem.now, this.#podProblem.now].filter(Boolean)
    return `the pods with ${selector} in the namespace ${namespace} (${state.join('; ')})`
  }

  #followAfter(ms: number): void {
    const { clock } = this.#options
    this.#disarm = clock.setTimer(clock.now() + ms, () => void this.#follow())
  }

  async #follow(): Promise<void> {
    const { pods, clock, lookingUp } = this.#options
    if (this.#firstList === 'due') {
      this.#firstList = 'running'
      lookingUp(false)
    }
    const startedAt = clock.now()
    let changes = 0
    const failure = await pods
      .follow((current) => {
        // A list that succeeds does not show that the watch is allowed.
        if (changes++ > 0) this.#problem.clear()
        this.#changed(current)
      })
      .catch((error: Error) => error)
    if (this.#disarm === undefined) return
    this.#endFirstList()
    const hasLasted = clock.now() - startedAt > maxPauseMs
    // Proxies end long connections abruptly. If the server is down, the next list says so.
    if (hasLasted || failure === undefined) this.#problem.clear()
    else this.#problem.raise(failure)
    this.#pauseMs = hasLasted ? minPauseMs : Math.min(2 * this.#pauseMs, maxPauseMs)
    this.#followAfter(this.#pauseMs * (0.5 + Math.random() / 2))
  }

  #changed(current: readonly Pod[]): void {
    if (this.#disarm === undefined) return
    const { pods, found, clock } = this.#options
    const addresses = pods.addressesOf(current)
    this.#summary = `${current.length} pods, ${addresses.length} addresses`
    const problem = problemOfPods(pods, current, clock.wall())
    if (problem === undefined) this.#podProblem.clear()
    else this.#podProblem.raise(new Error(`discovery.kubernetes: ${problem}`))
    found(addresses)
    this.#endFirstList()
  }

  #endFirstList(): void {
    if (this.#firstList !== 'running') return
    this.#firstList = 'over'
    this.#options.lookingUp(true)
  }
}
