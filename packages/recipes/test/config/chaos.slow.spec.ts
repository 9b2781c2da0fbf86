/** Configuration under faults: no update is lost or repeated, and all peers converge. */

import assert from 'node:assert/strict'
import { OperationAbandonedError, type Peer } from '@quorate/peer'
import { type Config, config, type StandardSchema } from '@quorate/recipes'
import { overlaid, withoutChecks, withState } from '../support/overridden-peer.ts'
import { type ApplicationRun, FaultInjector } from '../support/troubles.ts'
import { useWorldTime } from '../support/world-time.ts'

const path = '/config/app'
/** Pruning the history also makes concurrent updates conflict, so test with and without it. */
const historyOf = (seed: number) => (seed % 2 === 0 ? 5 : 0)

interface Settings {
  readonly n: number
}

const schema: StandardSchema<Settings> = {
  '~standard': {
    version: 1,
    vendor: 'test',
    validate: (value) => {
      const { n } = (value ?? {}) as Partial<Settings>
      return typeof n === 'number' ? { value: { n } } : { issues: [{ message: 'no number' }] }
    },
  },
}

class Updates {
  readonly troubles: FaultInjector
  readonly #seed: number
  readonly #open = new Map<string, Config<Settings, Settings>>()
  readonly #results = new Set<number>()
  readonly #counted = { surely: 0, perhaps: 0 }
  #isOver = false

  constructor(seed: number, through: ((peer: Peer) => Peer) | undefined) {
    this.#seed = seed
    const application = (run: ApplicationRun) => this.#run(run)
    this.troubles = new FaultInjector({ seed, application, through })
  }

  get count(): number {
    return this.#counted.surely
  }

  async run(): Promise<readonly string[]> {
    const { troubles: injector } = this
    using _time = useWorldTime(injector.cluster.world)
    await injector.run(20_000)
    this.#isOver = true
    const values = () => [...this.#open.values()].map(({ value }) => value.n)
    const { surely } = this.#counted
    const isLast = () => values().every((n) => n === values()[0] && n >= surely)
    await injector.expect('each has the last value', () => values().length === 5 && isLast())
    const [n = 0] = values()
    const { perhaps } = this.#counted
    if (n > this.#counted.surely + perhaps) injector.problems.add(`it is ${n}: more than was made`)
    return [...injector.problems]
  }

  async #run({ name, peer, pause }: ApplicationRun): Promise<void> {
    this.#open.delete(name)
    const history = historyOf(this.#seed)
    const settings = await config(peer, path, { schema, defaults: { n: 0 }, history })
    this.#open.set(name, settings)
    settings.on('config:change', ({ value, previous }) => {
      if (value.n > previous.n) return
      this.troubles.problems.add(`${name} saw ${value.n} after ${previous.n}`)
    })
    while (!this.#isOver) {
      await pause(1, 300)
      await this.#update(settings)
    }
  }

  async #update(settings: Config<Settings, Settings>): Promise<void> {
    this.#counted.perhaps++
    try {
      const { n } = await settings.update((value) => ({ n: value.n + 1 }))
      this.#counted.surely++
      if (this.#results.has(n)) this.troubles.problems.add(`${n} came of two updates`)
      this.#results.add(n)
    } catch (error) {
      if (!(error instanceof OperationAbandonedError)) throw error
      if (error.outcome === 'unknown') return
    }
    this.#counted.perhaps--
  }
}

describe('configuration in the simulated world', function () {
  this.timeout(0)

  it('no update is lost or repeated, and each peer sees them in order up to the last', async () => {
    const kinds = new Set()
    for (const seed of [1, 2, 3]) {
      const updates = new Updates(seed, undefined)
      assert.deepEqual(await updates.run(), [], `seed ${seed}`)
      for (const kind of Object.keys(updates.troubles.faults)) kinds.add(kind)
      assert.ok(updates.count > 100, `seed ${seed}: ${updates.count} updates`)
    }
    assert.ok(kinds.size > 2, [...kinds].join())
  })

  const sabotages: [string, RegExp, (peer: Peer) => Peer][] = [
    [
      'a check that is left out',
      /came of two updates/,
      (peer) => withState(peer, (state) => withoutChecks(state)),
    ],
    [
      'a missed watch notification',
      /each has the last value/,
      (peer) =>
        withState(peer, (state) => ({ watch: (at: string) => state.watch(`${at}/nothing`) })),
    ],
    [
      'an update that is made twice',
      /more than was made|came of two updates/,
      (peer) =>
        withState(peer, (state) => ({
          transaction: () => {
            const real = state.transaction()
            const commit = async () => {
              const done = await real.commit()
              const { n } = JSON.parse(`${Buffer.from(state.local.get(path)?.value ?? [])}`)
              await state.set(path, Buffer.from(JSON.stringify({ n: n + 1 })))
              return done
            }
            return overlaid(real, { commit })
          },
        })),
    ],
  ]
  for (const [what, words, through] of sabotages) {
    it(`${what} is noticed`, async () => {
      const found: string[] = []
      for (let seed = 1; seed < 10 && !words.test(found.join('\n')); seed++) {
        found.push(...(await new Updates(seed, through).run()))
      }
      assert.match(found.join('\n'), words)
    })
  }
})
