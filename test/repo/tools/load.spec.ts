import assert from 'node:assert/strict'
import { mock } from 'node:test'
import { afterFreeTime } from '@quorate/tools/testing/load'

describe('the limit of a job of low priority', () => {
  it('counts only the time that other jobs leave, and still ends a job that hangs', () => {
    let [load, ends] = [0, 0]
    const endsAfter = (minutes, atLoad) => {
      load = atLoad
      for (let i = 0; i < minutes * 60; i++) mock.timers.tick(1_000)
      return ends
    }
    mock.timers.enable({ apis: ['setInterval'] })
    try {
      afterFreeTime(
        () => ends++,
        10 * 60_000,
        () => load,
      )
      assert.deepEqual([endsAfter(100, 1), endsAfter(36, 0.75)], [0, 0])
      assert.deepEqual([endsAfter(1, 0), endsAfter(20, 0)], [1, 1])
    } finally {
      mock.timers.reset()
    }
  })
})
