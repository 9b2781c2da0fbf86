/**
 * Five processes contend for one lock while they, usually the holder, are stopped, killed, blocked
 * and cut off. Their reports are recorded and checked at the end.
 */
import { FencingGuard } from '@quorate/recipes'
import { until } from '@quorate/test-support/until'
import type { Actor } from '../actor.ts'
import { FaultInjector, type FaultKind } from '../faults.ts'
import { Fleet } from '../fleet.ts'
import { minSections, problemsOf } from './checker.ts'
import type { Log, Report, Sabotage, Section, Write } from './section.ts'

const program = new URL('worker.ts', import.meta.url)

export interface RunOptions {
  readonly seconds: number
  /** The faults to inject into holders first, in order. @default each kind once */
  readonly first?: readonly FaultKind[]
  /** The maximum length of a stop. @default 30000 */
  readonly maxStopMs?: number
  readonly sabotage?: Sabotage | undefined
  /** Holders never release, so a fault cannot miss the critical section. Needs `until`. */
  readonly stays?: boolean
  /** Ends the run at once when the checker reports a matching problem. */
  readonly until?: RegExp
  /** A number from 0 to 1. @default Math.random */
  readonly random?: () => number
}

export async function runLockChaos(options: RunOptions): Promise<Log> {
  const run = new Run(options)
  await using fleet = await Fleet.gather({
    name: 'lock-chaos',
    program,
    sabotage: options.sabotage,
    stays: options.stays,
    report: (worker: Actor<Report>, reported: Report) => run.onReported(worker, reported),
  })
  return await run.toEnd(fleet)
}

class Run {
  readonly #options: RunOptions
  readonly #sections = new Map<string, Section>()
  readonly #writes: Write[] = []
  readonly #guard = new FencingGuard('what the lock protects')
  /** The section that was entered last, and not left. */
  #holder: { readonly worker: Actor<Report>; readonly section: string } | undefined
  #isEnough = false

  constructor(options: RunOptions) {
    this.#options = options
  }

  async toEnd(fleet: Fleet<Report>): Promise<Log> {
    const { hindrance: unsupported } = fleet
    if (unsupported !== undefined) console.log(`        without network partitions: ${unsupported}`)
    const injector = new FaultInjector(fleet, {
      ...this.#options,
      holder: () => this.#holder?.worker,
      isEnough: () => this.#isEnough,
    })
    await injector.run(this.#options.first ?? injector.kinds, this.#options.seconds)
    await this.#allAcquire(fleet)
    if (!this.#isEnough) await fleet.stop()
    return { ...this.#log, faults: injector.met, hindrance: unsupported }
  }

  onReported(worker: Actor<Report>, reported: Report): void {
    if (reported.type === 'section') {
      const { section } = reported
      if (!this.#sections.has(section.id)) this.#holder = { worker, section: section.id }
      this.#sections.set(section.id, section)
      this.#isEnough ||= this.#options.until?.test(problemsOf(this.#log).join('\n')) === true
    } else if (reported.type === 'left') {
      if (this.#holder?.section === reported.section) this.#holder = undefined
    } else {
      const { section, token } = reported
      this.#writes.push({ section, token, isAdmitted: this.#guard.admits(token) })
    }
  }

  get #log(): Log {
    const sections = [...this.#sections.values()]
    return { sections, writes: this.#writes, faults: {}, hindrance: undefined }
  }

  /**
   * Waits until every process acquires the lock again, which shows that no waiter is stuck and no
   * orphaned key blocks the queue. Also waits for enough sections, which matters on a slow machine.
   */
  async #allAcquire({ actors }: Fleet<Report>): Promise<void> {
    const since = new Set(this.#sections.keys())
    const hasIt = ({ name }: Actor<Report>) =>
      [...this.#sections.values()].some(({ id, worker }) => worker === name && !since.has(id))
    const doAll = () => actors.every(hasIt) && this.#sections.size >= 2 * minSections
    await until('each gets the lock again', () => this.#isEnough || doAll(), 60_000)
  }
}
