import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { JoinWave } from '../../src/load/join-wave.ts'

/** Whether a wave runs in each second, given how many members have no session then. */
function running(...waiting: number[]): string {
  const wave = new JoinWave(lanTiming)
  return waiting
    .map((count, second) => (wave.isRunning(count, 1_000 * second) ? '#' : '.'))
    .join('')
}

describe('JoinWave', () => {
  it('lasts until the last member has joined', () => {
    assert.equal(running(0, 20, 15, 9, 4, 1, 0, 3), '.#####..')
  })

  it('measures the time that the leader needs for a member', () => {
    const wave = new JoinWave(lanTiming)
    for (const [second, waiting] of [20, 20, 19, 14, 9, 0].entries())
      wave.isRunning(waiting, 1_000 * second)
    assert.equal(Math.round(wave.msPerJoin), 158)
  })

  it('does not begin for a few members', () => {
    assert.equal(running(7, 5, 1, 0), '....')
  })

  it('ends after ten safety periods if members keep arriving', () => {
    const waiting = Array.from({ length: 60 }, (_, second) => 10 - (second % 2))
    assert.equal(running(...waiting), '#'.repeat(50) + '.'.repeat(10))
  })

  it('waits for a leader, for at most ten safety periods', () => {
    const wave = new JoinWave(lanTiming)
    const runs = [0, 10, 49, 50, 300].map((second) => wave.isRunning(20, 1_000 * second, false))
    assert.deepEqual(runs, [true, true, true, false, false])
  })

  it('gives many waiting members longer to advance', () => {
    assert.equal(running(16, 16, 16, 16, 16, 16), '#####.')
  })

  it('ends if the waiting members are never admitted', () => {
    assert.equal(running(9, 9, 9, 9, 9, 9), '###...')
  })
})
