import assert from 'node:assert/strict'
import { CopyMeter, noticeableMs } from '../../src/connection/copy-meter.ts'

const mebibyte = 1_024 * 1_024
const received = (done: number, total = 4) =>
  ({ phase: 'receiving', done: done * mebibyte, total: total * mebibyte }) as const

function meterOn(isProgressInPlace: boolean) {
  const lines: string[] = []
  const meter = new CopyMeter({ isProgressInPlace, progressLine: (text) => lines.push(text) })
  return { meter, lines }
}

describe('CopyMeter', () => {
  it('shows a copy only once it has taken noticeable time', () => {
    const { meter, lines } = meterOn(false)
    meter.update(received(1), 0)
    meter.update(received(2), noticeableMs - 1)
    meter.update(received(3), noticeableMs)
    meter.update({ phase: 'loading', done: 1, total: 2 }, noticeableMs + 1)
    assert.deepEqual(lines, [
      'Copying the store: 3.0 MiB of 4.0 MiB (75%)',
      'Loading the store: 50%',
    ])
  })

  it('mentions the wait for the first bytes on a terminal, but not in a log', () => {
    for (const isTerminal of [true, false]) {
      const { meter, lines } = meterOn(isTerminal)
      for (const now of [0, noticeableMs]) meter.update(undefined, now)
      assert.deepEqual(lines, isTerminal ? ['Waiting for the leader to send the store'] : [])
    }
  })

  it('counts a repeated part as no progress, and the snapshot of a new leader as progress', () => {
    const { meter } = meterOn(false)
    meter.update(received(2), 1)
    meter.update(received(2), 2)
    meter.update(received(1), 3)
    assert.equal(meter.advancedAt, 1)
    meter.update(received(1, 5), 4)
    assert.equal(meter.advancedAt, 4)
  })
})
