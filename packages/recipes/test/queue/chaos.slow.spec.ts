/** Queues and counters under faults: nothing is lost or held twice, and work continues. */

import assert from 'node:assert/strict'
import { OperationAbandonedError, type Peer, QuorateError } from '@quorate/peer'
import { counter, queue, type TakenItem } from '@quorate/recipes'
import { withState } from '../support/overridden-peer.ts'
import { storedOf, withActions, withEndlessHolds } from '../support/queues.ts'
import { type ApplicationRun, FaultInjector } from '../support/troubles.ts'
import { useWorldTime } from '../support/world-time.ts'

const capacity = 6

class Work {
  readonly troubles: FaultInjector
  readonly #held = new Map<ApplicationRun, TakenItem>()
  /** The items whose put was acknowledged. */
  readonly #put = new Set<string>()
  readonly #maybePut = new Set<string>()
  readonly #done = new Set<string>()
  readonly #maybeDone = new Set<string>()
  readonly #firsts: { readonly token: bigint; readonly position: number }[] = []
  readonly #counted = { surely: 0n, perhaps: 0n }
  /** How often a consumer holds its item for long. Only then can a fault end its session meanwhile. */
  readonly #longChance: number
  #number = 0
  #isOver = false
  done = 0
  again = 0

  constructor(seed: number, through: ((peer: Peer) => Peer) | undefined) {
    this.#longChance = seed % 4 === 0 ? 0.5 : 0.04
    const application = async (run: ApplicationRun) => {
      await Promise.all([this.#produce(run), this.#consume(run)])
    }
    // Target the longest-running consumer, which is the most likely to hold an item too long.
    const target = () => [...this.#held.keys()][0]?.name
    this.troubles = new FaultInjector({ seed, application, through, target })
  }

  async run(): Promise<readonly string[]> {
    const { troubles: injector } = this
    using _time = useWorldTime(injector.cluster.world)
    await injector.run(20_000, () => this.#observe())
    this.#isOver = true
    const isDone = () =>
      [...this.#put].every((one) => this.#done.has(one) || this.#maybeDone.has(one))
    await injector.expect('all that was put is done', isDone)
    if (injector.problems.size > 0) return [...injector.problems]
    // A peer that has just restarted has an empty replica, so require a session.
    const isEmpty = ({ peer }: { peer: Peer }) =>
      peer.state.session.isHeld && !storedOf(peer, 'work')?.items.size
    await injector.expect('the queue is empty', () => injector.runs().every(isEmpty))
    this.#firsts.sort((a, b) => (a.token < b.token ? -1 : 1))
    const positions = this.#firsts.map(({ position }) => position)
    const isInOrder = positions.every((position, i) => i === 0 || position > positions[i - 1])
    if (!isInOrder) injector.problems.add('items were first taken in another order')
    this.#checkCounter()
    return [...injector.problems]
  }

  #checkCounter(): void {
    const [run] = this.troubles.runs()
    const value = run?.peer.state.local.get('/recipes/counters/done')?.value
    const sum = BigInt(new TextDecoder().decode(value))
    const { surely, perhaps } = this.#counted
    if (sum >= surely && sum <= surely + perhaps) return
    this.troubles.problems.add(`the counter is ${sum}, with ${surely} and perhaps ${perhaps} more`)
  }

  async #produce({ peer, pause }: ApplicationRun): Promise<void> {
    while (!this.#isOver) {
      await pause(1, 800)
      const item = `${++this.#number}`
      this.#maybePut.add(item)
      try {
        await queue(peer, 'work', { capacity }).put(new TextEncoder().encode(item))
        this.#put.add(item)
      } catch (error) {
        if (!(error instanceof OperationAbandonedError)) throw error
      }
    }
  }

  async #consume(run: ApplicationRun): Promise<void> {
    for (;;) {
      const item = await queue(run.peer, 'work', { capacity }).take()
      const one = new TextDecoder().decode(item.value)
      if (item.attempt > 1) this.again++
      else this.#firsts.push({ token: item.fencingToken, position: positionOf(run.peer, one) })
      this.#held.set(run, item)
      const { world } = this.troubles.cluster
      // Sometimes hold the item for longer than the session timeout.
      await run.pause(1, world.chance(this.#longChance) ? 9_000 : 300)
      this.#held.delete(run)
      if (world.chance(0.2)) await item.giveBack()
      else await this.#finish(run, item, one)
    }
  }

  async #finish({ peer }: ApplicationRun, item: TakenItem, one: string): Promise<void> {
    this.#maybeDone.add(one)
    this.#counted.perhaps++
    try {
      await item.done()
      if (this.#done.has(one)) this.troubles.problems.add(`${one} was done twice`)
      this.#done.add(one)
      this.done++
      await counter(peer, 'done').add(1n)
      this.#counted.surely++
      this.#counted.perhaps--
    } catch (error) {
      const isLost = error instanceof QuorateError && error.code === 'ERR_QUORATE_ITEM_LOST'
      if (isLost) {
        this.#maybeDone.delete(one)
        this.#counted.perhaps--
      } else if (!(error instanceof OperationAbandonedError)) throw error
    }
  }

  /** Checks the invariants after every event. */
  #observe(): void {
    const holders = new Map<string, string>()
    for (const [{ name, run }, item] of this.#held) {
      if (!run.process.isRunning || !item.isHeld) continue
      const one = new TextDecoder().decode(item.value)
      const other = holders.get(one)
      if (other !== undefined) {
        this.troubles.problems.add(`${one} is held by ${name} and ${other} at one time`)
      }
      holders.set(one, name)
    }
    for (const { peer } of this.troubles.runs()) {
      const length = storedOf(peer, 'work')?.items.size ?? 0
      if (length > capacity) this.troubles.problems.add(`there are ${length} items`)
    }
  }
}

/** Returns the item's position, which follows log order. */
function positionOf(peer: Peer, one: string): number {
  const items = storedOf(peer, 'work').items.values()
  return items.find(({ value }) => new TextDecoder().decode(value) === one).position
}

describe('queues in the simulated world', function () {
  this.timeout(0)

  it('every item is done and counted, by one consumer at a time, in order', async () => {
    const works: Work[] = []
    for (const seed of [1, 2, 3, 4]) {
      const work = new Work(seed, undefined)
      assert.deepEqual(await work.run(), [], `seed ${seed}`)
      works.push(work)
    }
    // Any change of the network's traffic changes what one seed draws, so count over all of them.
    const faults = new Set(works.flatMap(({ troubles }) => Object.keys(troubles.faults)))
    const sumOf = (field: 'done' | 'again') => works.reduce((sum, work) => sum + work[field], 0)
    assert.ok(faults.size > 2, [...faults].join())
    assert.ok(sumOf('done') > 90 && sumOf('again') > 9, `${sumOf('done')}, ${sumOf('again')}`)
  })

  const sabotages: [string, RegExp, (peer: Peer) => Peer][] = [
    [
      'a put that is confirmed, but never sent',
      /all that was put is done/,
      (peer) =>
        withActions(peer, async ({ type, puts }, send) =>
          type === 'put' && `${puts[0].value}` === '55' ? { codes: ['done'] } : await send(),
        ),
    ],
    [
      'a concurrent put that is not checked',
      /there are 7 items/,
      (peer) =>
        withActions(peer, (action, send) =>
          send(action.type === 'put' ? { ...action, capacity: undefined } : action),
        ),
    ],
    ['a deadline that is ignored', /held by/, withEndlessHolds],
    [
      'an unchecked addition',
      /the counter is/,
      (peer) =>
        withState(peer, (state) => ({
          tryAdd: async (path: string, delta: bigint, { signal }: { signal?: AbortSignal }) => {
            const key = await state.get(path, { signal })
            const sum = BigInt(Buffer.from(key?.value ?? []).toString()) + delta
            const { revision } = await state.set(path, Buffer.from(`${sum}`), { signal })
            return { sum, revision }
          },
        })),
    ],
  ]
  for (const [what, words, through] of sabotages) {
    it(`${what} is noticed`, async () => {
      const found: string[] = []
      for (let seed = 1; seed < 30 && !words.test(found.join('\n')); seed++) {
        found.push(...(await new Work(seed, through).run()))
      }
      assert.match(found.join('\n'), words)
    })
  }
})
