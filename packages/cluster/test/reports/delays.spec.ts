import assert from 'node:assert/strict'
import type { ClusterInput } from '../../src/contract/cluster.ts'
import { Delays } from '../../src/reports/delays.ts'
import { partsWith } from '../builder.ts'

/** A peer whose machines always want their next step 50 ms after the last one. */
class Bench {
  now = 0
  readonly #election = { leader: undefined as string | undefined, deadline: () => undefined }
  #dueAt = 50
  readonly delays = new Delays(
    partsWith({
      election: this.#election,
      state: { deadline: () => undefined },
      membership: { deadline: () => this.#dueAt },
    }),
  )

  constructor() {
    this.delays.begin(0)
  }

  get stallsMs(): number[] {
    return this.delays.stallsMs(this.now)
  }

  run(ms: number): void {
    for (let i = 0; i < ms / 50; i++) this.stall(0)
  }

  /** Takes the next step this much too late. */
  stall(ms: number): void {
    this.now = this.#dueAt + ms
    this.delays.begin(this.now)
    this.#dueAt = this.now + 50
  }

  elect(): void {
    this.#election.leader = 'a'
    this.delays.onElection([], this.now)
  }

  synced(durationMs: number): void {
    this.delays.onInput({ type: 'persisted', durationMs } as ClusterInput, this.now)
  }
}

describe('the delays in a report', () => {
  it('has the stalls of the last minute, longest first, without short ones', () => {
    const bench = new Bench()
    bench.elect()
    for (const ms of [200, 99, 900]) bench.stall(ms)
    assert.deepEqual(bench.stallsMs, [900, 200])
    bench.run(60_000)
    assert.deepEqual(bench.stallsMs, [])
  })

  it('leaves out a stall of an application that is still loading', () => {
    const bench = new Bench()
    bench.stall(2_000)
    bench.elect()
    bench.stall(300)
    assert.deepEqual(bench.stallsMs, [300])
  })

  it('has the stalls that keep a peer from finding a leader', () => {
    const bench = new Bench()
    bench.run(5_000)
    bench.stall(2_000)
    assert.deepEqual(bench.stallsMs, [2_000])
  })

  it('counts each write to disk once, and none that a stall has prolonged', () => {
    const bench = new Bench()
    bench.run(200)
    bench.synced(150)
    bench.synced(150)
    bench.stall(1_000)
    bench.synced(1_020)
    bench.run(200)
    bench.synced(150)
    assert.deepEqual(bench.delays.syncsMs, [150, 150])
  })
})
