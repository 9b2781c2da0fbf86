/** Guards election/src/leader/work-baseline.ts: stalls that follow the lead soon stop moving it. */
import { lanTiming } from '@quorate/kernel'
import { awaitExpiredBaseline, checkStallingLeader } from '../../checkers/raft/stalling-leader.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script, Setting } from '../script.ts'

interface Batch {
  /** The time before the first step, in which nothing stalls. */
  readonly loadMs?: number
  readonly stepsMs: readonly number[]
  readonly setting?: Setting
  /** @default 1 */
  readonly maxMoves?: number
}

const gapMs = 400
const times = (count: number, ms: number): number[] => Array<number>(count).fill(ms)
const lightThenHeavy = [...times(20, 220), ...times(10, 700)]

const batches: Readonly<Record<string, Batch>> = {
  'light steps and then heavy ones': { stepsMs: lightThenHeavy },
  'light and heavy steps among five voters': { stepsMs: lightThenHeavy, setting: { expect: 5 } },
  'steps that start after 20 s': { loadMs: 20_000, stepsMs: lightThenHeavy },
  'light steps for longer than a baseline lasts': {
    stepsMs: [...times(130, 220), ...times(10, 700)],
  },
  'steps that double again and again': {
    stepsMs: [...times(20, 200), ...[450, 1_000, 2_200, 4_000].flatMap((ms) => times(5, ms))],
    setting: { timing: { ...lanTiming, sessionTimeoutMs: 15_000 } },
    maxMoves: 2,
  },
}

export const leaderBatches: readonly Scenario[] = Object.entries(batches).map(([name, batch]) => ({
  name: `a batch of ${name} soon stops moving the leadership`,
  run: (begin) => {
    const script = begin(batch.setting)
    script.bootstrap()
    script.run(3_000)
    finish(script, batch, batch.maxMoves ?? 1)
    script.conclude()
  },
}))

export const randomBatches: Scenario = {
  name: 'random batches that start with light steps move the leadership at most twice',
  run: (begin) => {
    for (let seed = 1; seed <= 3; seed++) {
      const script = begin({ seed: 100 * seed })
      const { world } = script
      const some = (from: number, to: number) =>
        times(Math.round(world.between(5, 20)), world.between(from, to))
      script.bootstrap()
      script.run(3_000)
      const stepsMs = [...some(230, 280), ...some(230, 700), ...some(450, 1_300)]
      finish(script, { loadMs: world.between(500, 15_000), stepsMs }, 2)
    }
  },
}

export const batchAtPreferredLeader: Scenario = {
  name: 'a batch ends although a priority brings the leadership back',
  run: (begin) => {
    const script = begin({ priorities: [1, 0, 0] })
    script.bootstrap()
    script.until('the preferred voter leads', () => script.leader()?.priority === 1, 20_000)
    finish(script, { stepsMs: lightThenHeavy }, 2)
  },
}

export const sickAfterBatch: Scenario = {
  name: 'a leader that falls sick after a batch gives way once its baseline has expired',
  run: (begin) => {
    const script = begin()
    script.bootstrap()
    finish(script, { stepsMs: lightThenHeavy }, 2)
    awaitExpiredBaseline(script.simulation)
    checkStallingLeader(script.simulation)
    script.conclude()
  },
}

/** Each new leadership starts the batch again, as `whileLeading` does. */
function finish(script: Script, batch: Batch, maxMoves: number): void {
  const first = script.marks('won')
  script.settle()
  for (;;) {
    script.until('a voter leads', () => script.leader() !== undefined, 10_000)
    script.check(script.marks('won') - first <= maxMoves, `there are at most ${maxMoves} moves`)
    if (attempt(script, script.leader() as SimulatedPeer, batch)) return
  }
}

function attempt(script: Script, leader: SimulatedPeer, batch: Batch): boolean {
  const elections = script.marks('won')
  const hasLost = () => script.leader() !== leader || script.marks('won') > elections
  if (script.simulation.until(hasLost, batch.loadMs ?? 1_000)) return false
  return batch.stepsMs.every((ms) => {
    script.pause(leader)
    script.run(ms)
    script.resume(leader)
    return !script.simulation.until(hasLost, gapMs)
  })
}
