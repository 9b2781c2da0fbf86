/** A barrier under faults: no waiter passes while it is closed, and all pass when it is open. */
import assert from 'node:assert/strict'
import { OperationAbandonedError, type Peer } from '@quorate/peer'
import { barrier } from '@quorate/recipes'
import { overlaid, withState } from '../support/overridden-peer.ts'
import { type ApplicationRun, FaultInjector } from '../support/troubles.ts'

/** One call to `open` or `close`, in simulated time. */
interface Turn {
  readonly opens: boolean
  readonly from: number
  /** Undefined if the call was not acknowledged. It may then take effect at any time, or never. */
  to: number | undefined
}

class Gate {
  readonly troubles: FaultInjector
  readonly #turns: Turn[] = []
  readonly #passed = new Map<string, number>()
  #isOver = false
  passes = 0

  constructor(seed: number, through: ((peer: Peer) => Peer) | undefined) {
    const application = (run: ApplicationRun) =>
      run.name === 'p1' ? this.#keep(run) : this.#pass(run)
    // Target the peer that opens the barrier, whose state must survive that peer's faults.
    this.troubles = new FaultInjector({ seed, application, through, target: () => 'p1' })
  }

  async run(): Promise<readonly string[]> {
    const { troubles: injector } = this
    // Three faults in a row can keep the barrier closed for most of 20 s.
    await injector.run(40_000)
    this.#isOver = true
    const before = new Map(this.#passed)
    const passesAgain = (name: string) =>
      name === 'p1' || (this.#passed.get(name) ?? 0) > (before.get(name) ?? 0)
    const names = injector.cluster.members.map(({ name }) => name)
    await injector.expect('each passes when it stays open', () => names.every(passesAgain))
    return [...injector.problems]
  }

  get #now(): number {
    return this.troubles.cluster.world.now
  }

  async #keep({ peer, pause }: ApplicationRun): Promise<void> {
    const gate = barrier(peer, 'gate')
    while (!this.#isOver) {
      await this.#turn(true, () => gate.open())
      await pause(1, 300)
      await this.#turn(false, () => gate.close())
      await pause(1, 300)
    }
    await this.#turn(true, () => gate.open())
  }

  async #turn(opens: boolean, make: () => Promise<void>): Promise<void> {
    const turn: Turn = { opens, from: this.#now, to: undefined }
    this.#turns.push(turn)
    try {
      await make()
      turn.to = this.#now
    } catch (error) {
      if (!(error instanceof OperationAbandonedError)) throw error
      // Wait for the outcome, so that the calls stay sequential.
      await error.settled
    }
  }

  async #pass({ name, peer, pause }: ApplicationRun): Promise<void> {
    for (;;) {
      await pause(1, 200)
      const from = this.#now
      await barrier(peer, 'gate').wait()
      this.passes++
      this.#passed.set(name, (this.#passed.get(name) ?? 0) + 1)
      if (!this.#couldPass(from)) {
        this.troubles.problems.add(`${name} passed at ${this.#now} while it was closed`)
      }
    }
  }

  /** Whether the barrier may have been open at some point since `from`. */
  #couldPass(from: number): boolean {
    return this.#turns.some((turn, i) => {
      if (!turn.opens) return false
      const closed = this.#turns.slice(i).find(({ opens, to }) => !opens && to !== undefined)
      return closed === undefined || (closed.to ?? 0) > from
    })
  }
}

describe('barriers in the simulated world', function () {
  this.timeout(120_000)

  it('no waiter passes while it is closed, and all pass when it is open', async () => {
    for (const seed of [1, 2]) {
      const gate = new Gate(seed, undefined)
      assert.deepEqual(await gate.run(), [], `seed ${seed}`)
      const { faults } = gate.troubles
      assert.ok(Object.keys(faults).length > 2, `seed ${seed}: ${JSON.stringify(faults)}`)
      assert.ok(gate.passes > 100, `seed ${seed}: ${gate.passes} passes`)
    }
  })

  const sabotages: [string, RegExp, (peer: Peer) => Peer][] = [
    [
      'a key that is not checked',
      /while it was closed/,
      (peer) =>
        withState(peer, ({ local }) => ({
          local: overlaid(local, { get: (path: string) => local.get(path) ?? { path } }),
        })),
    ],
    [
      'a read that does not wait for the others',
      /while it was closed/,
      (peer) => withState(peer, () => ({ sync: async () => {} })),
    ],
    [
      'a missed watch notification',
      /each passes when it stays open/,
      (peer) =>
        withState(peer, (state) => ({ watch: (at: string) => state.watch(`${at}/nothing`) })),
    ],
  ]
  for (const [what, words, through] of sabotages) {
    it(`${what} is noticed`, async () => {
      const found: string[] = []
      for (let seed = 1; seed <= 60 && !words.test(found.join('\n')); seed++) {
        found.push(...(await new Gate(seed, through).run()))
      }
      assert.match(found.join('\n'), words)
    })
  }
})
