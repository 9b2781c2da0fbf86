/** Measures each series on each system, and shares the samples of equal experiments. */
import type { SystemName } from '../arguments.ts'
import type { Measured } from '../report/table.ts'
import type { System } from '../systems/system.ts'
import type { Sampler, Series } from './series.ts'

export class SeriesRunner {
  readonly #systems: readonly System[]
  readonly #samplerOf: (series: Series, system: System) => Sampler
  /** The samples of the systems other than Quorate, by system and experiment. */
  readonly #shared = new Map<string, readonly number[]>()

  constructor(systems: readonly System[], samplerOf: (series: Series, system: System) => Sampler) {
    this.#systems = systems
    this.#samplerOf = samplerOf
  }

  async measure(series: Series): Promise<Measured> {
    const samples: Partial<Record<SystemName, readonly number[]>> = {}
    for (const system of this.#systems) {
      // The gateway's peers always have their defaults, so its samples belong to no variant.
      if (system.name === 'gateway' && series.variant !== undefined) continue
      samples[system.name] = await this.#samplesOf(series, system)
    }
    return { figure: series.figures[0], samples }
  }

  async #samplesOf(series: Series, system: System): Promise<readonly number[]> {
    const key = `${system.name} ${series.experiment}`
    const variant = series.variant && system.variants?.[series.variant]
    const samples =
      this.#shared.get(key) ?? (await series.sample(this.#samplerOf(series, variant ?? system)))
    if (system.name !== 'quorate') this.#shared.set(key, samples)
    return samples
  }
}
