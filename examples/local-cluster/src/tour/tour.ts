/** The steps of the tour in their order. */
import { crash } from './crash.ts'
import type { Fleet } from './fleet.ts'
import { form } from './form.ts'
import { join } from './join.ts'
import { leave } from './leave.ts'
import { pause } from './pause.ts'
import type { Screen } from './screen.ts'
import type { Stage, StepName } from './step.ts'
import { wake } from './wake.ts'

/** A sabotaged step waits for something that cannot happen, so it gives up early. */
const sabotagedLimitMs = 8_000

export interface TourOptions {
  readonly fleet: Fleet
  readonly screen: Screen
  /** The step whose action is skipped. */
  readonly sabotage: StepName | undefined
  /** Skips the last step, so that the cluster is still running afterwards. */
  readonly keep: boolean
}

export class Tour {
  /** The current step. */
  step: StepName = 'form'
  readonly #options: TourOptions

  constructor(options: TourOptions) {
    this.#options = options
  }

  async run(): Promise<void> {
    await this.#run('form', form)
    await this.#run('crash', crash)
    await this.#run('join', join)
    const paused = await this.#run('pause', pause)
    await this.#run('wake', (stage) => wake(stage, paused))
    if (!this.#options.keep) await this.#run('leave', leave)
  }

  #run<T>(step: StepName, run: (stage: Stage) => Promise<T>): Promise<T> {
    this.step = step
    const { fleet, screen, sabotage } = this.#options
    if (sabotage === step) fleet.limitMs = sabotagedLimitMs
    return run({ fleet, screen, isSabotaged: sabotage === step })
  }
}
