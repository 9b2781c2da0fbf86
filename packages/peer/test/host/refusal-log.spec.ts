/** How many lines refused clients can put into a peer's log. */
import assert from 'node:assert/strict'
import { RefusalLog, refusalTexts } from '../../src/host/gateway/refusal-log.ts'

function setUp() {
  const lines: string[] = []
  const timers = new Set<() => void>()
  const setTimer = (_at: number, fire: () => void) => {
    timers.add(fire)
    return () => void timers.delete(fire)
  }
  const log = new RefusalLog({ now: () => 0, setTimer }, (line) => lines.push(line))
  const endMinute = () => {
    for (const fire of [...timers]) if (timers.delete(fire)) fire()
  }
  return { log, lines, timers, endMinute }
}

describe("a gateway's log of refused clients", () => {
  it('has one line a minute for an address and a reason, and counts the rest', () => {
    const { log, lines, endMinute } = setUp()
    for (let i = 0; i < 100; i++) log.add('10.0.0.1', 'a')
    log.add('10.0.0.1', 'b')
    endMinute()
    log.add('10.0.0.1', 'a')
    endMinute()
    assert.deepEqual(lines, [
      'refused a client at 10.0.0.1, because a',
      'refused a client at 10.0.0.1, because b',
      'further refusals of clients in the last minute: 99',
      'refused a client at 10.0.0.1, because a',
    ])
  })

  it('stays bounded for many addresses and reasons, and one reason does not hide another', () => {
    const { log, lines } = setUp()
    for (let reason = 0; reason < 50; reason++) {
      for (let host = 0; host < 200; host++) log.add(`10.0.0.${host}`, `${reason}`)
    }
    assert.deepEqual([lines.length, lines[5]], [30, 'refused a client at 10.0.0.0, because 1'])
  })

  it('has a line for each limit after a flood of other refusals, and not one for each size', () => {
    const { log, lines } = setUp()
    for (let reason = 0; reason < 50; reason++) log.add('10.0.0.1', `${reason}`)
    const { 'too-large': tooLarge, ...others } = refusalTexts
    for (let i = 0; i < 200; i++) {
      for (const text of Object.values(others)) log.add(`10.0.0.${i}`, text)
      for (const kind of ['bytes', 'steps'])
        log.add(`10.0.0.${i}`, tooLarge, { kind, text: `${i} ${kind}` })
    }
    assert.equal(lines.length, 30 + Object.keys(others).length + 2)
    assert.equal(lines.at(-1), 'refused a client at 10.0.0.0, because its request has 0 steps')
  })

  it('leaves no timer once it is closed', () => {
    const { log, timers } = setUp()
    log.add('10.0.0.1', 'a')
    log.close()
    log.add('10.0.0.2', 'a')
    assert.equal(timers.size, 0)
  })
})
