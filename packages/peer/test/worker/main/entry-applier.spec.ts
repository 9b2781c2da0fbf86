import assert from 'node:assert/strict'
import { EntryApplier } from '../../../src/worker/main/entry-applier.ts'
import { SnapshotSender } from '../../../src/worker/snapshot-sender.ts'
import { Pair } from '../support/pair.ts'

describe('a snapshot for the main thread', () => {
  /** Counts the iterations needed to read it, if the application takes this long in each. */
  function turnsOf(timeSliceMs: number): { readonly turns: number; readonly longestMs: number } {
    const pair = Pair.begun()
    for (let n = 0; n < 256; n++) pair.set(`/s/${n}`, 65_536)
    const snapshot = new SnapshotSender(pair.host.cluster.state.startSnapshot())
    const soon: (() => void)[] = []
    let now = 0
    let isInstalled = false
    const applier = new EntryApplier({
      install: () => {
        isInstalled = true
      },
      update: () => {},
      taken: () => {},
      // Each clock reading takes a millisecond, which stands for the work in between.
      clock: { now: () => now++, soon: (callback) => soon.push(callback) },
      fatal: (error) => assert.fail(String(error)),
    })
    while (!snapshot.isDone) for (const part of snapshot.next()) applier.receive(part)
    let turns = 0
    let longestMs = 0
    for (; !isInstalled; turns++) {
      now += timeSliceMs
      const before = now
      soon.shift()?.()
      longestMs = Math.max(longestMs, now - before)
    }
    return { turns, longestMs }
  }

  it('is read incrementally', () => {
    const { turns, longestMs } = turnsOf(1)
    assert.ok(turns > 10 && longestMs <= 12, `${turns} turns, ${longestMs} ms`)
  })

  it('gets a share of the time, so slow iterations do not delay it', () => {
    const { turns, longestMs } = turnsOf(1_000)
    assert.ok(turns <= 3 && longestMs <= 260, `${turns} turns, ${longestMs} ms`)
  })
})
