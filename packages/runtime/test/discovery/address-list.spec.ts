import assert from 'node:assert/strict'
import { zeroCounters } from '../../src/counters.ts'
import { AddressList } from '../../src/discovery/address-list.ts'
import { FirstLookups } from '../../src/discovery/poller.ts'
import { manualClock } from '../support/manual-clock.ts'

function world(answers: Record<string, string[] | Promise<string[]>>) {
  const clock = manualClock()
  const listed = new Map<string, readonly string[]>()
  const lookups: boolean[] = []
  const warnings: string[] = []
  const list = new AddressList({
    option: 'discovery.seeds',
    from: '127.0.0.1',
    clock,
    counters: zeroCounters(),
    makeResolver: () => ({
      addresses: async (host) => answers[host] ?? Promise.reject(new Error('ENOTFOUND')),
      services: async () => [],
      close: () => {},
    }),
    listed: (source, addresses) => listed.set(source, addresses),
    lookingUp: new FirstLookups((isOver) => lookups.push(isOver)).track,
    warn: ({ message }) => warnings.push(message),
  })
  return { list, clock, lookups, warnings, all: () => [...listed.values()].flat().sort() }
}

describe('a list of addresses with host names', () => {
  it('follows a name to its new address, and forgets a name that is removed', async () => {
    const answers = { a: ['127.0.0.2'] }
    const { list, clock, all } = world(answers)
    list.set(['a:1', '127.0.0.9:1'])
    await clock.advance(0)
    assert.deepEqual(all(), ['127.0.0.2:1', '127.0.0.9:1'])
    answers.a = ['127.0.0.3']
    await clock.advance(10_000)
    assert.deepEqual(all(), ['127.0.0.3:1', '127.0.0.9:1'])
    list.set(['127.0.0.9:1'])
    assert.deepEqual([all(), clock.armed()], [['127.0.0.9:1'], 0])
  })

  it('reports the first lookups as over only when the slowest has ended', async () => {
    const slow = Promise.withResolvers<string[]>()
    const { list, clock, all, lookups, warnings } = world({ a: ['127.0.0.2'], slow: slow.promise })
    list.set(['slow:1', 'a:1', 'missing:1'])
    await clock.advance(5_000)
    // Each of the two lookups that have ended renews the wait.
    assert.deepEqual([lookups, all()], [[false, false, false], ['127.0.0.2:1']])
    assert.deepEqual(warnings, ['discovery.seeds missing:1: ENOTFOUND'])
    slow.resolve(['127.0.0.3'])
    await clock.advance(20_000)
    assert.deepEqual(lookups, [false, false, false, true])
    assert.deepEqual(all(), ['127.0.0.2:1', '127.0.0.3:1'])
  })

  it('waits for a name that replaces another, and no longer for the removed one', async () => {
    const { list, clock, lookups } = world({ hung: new Promise(() => {}), a: ['127.0.0.2'] })
    list.set(['hung:1'])
    await clock.advance(0)
    list.set(['a:1'])
    assert.deepEqual(lookups, [false, false])
    await clock.advance(0)
    assert.deepEqual(lookups, [false, false, true])
  })
})
