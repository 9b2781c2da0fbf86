import assert from 'node:assert/strict'
import { setImmediate } from 'node:timers/promises'
import { kinds } from '@quorate/tools/testing/kinds'
import { runInLanes } from '@quorate/tools/testing/lanes'

/** Starts jobs that end when the test says so. A name with `w` mostly waits, and one with `x` runs alone. */
async function start(names: string, maxShared: number, untilIdle = async () => {}) {
  const jobs = names.split(' ').map((name) => ({
    name,
    files: [],
    kind: name.startsWith('x') ? kinds.alone : kinds.real,
    mostlyWaits: name.startsWith('w'),
  }))
  const ends = new Map<string, () => void>()
  const run = ({ name }) => new Promise<void>((resolve) => ends.set(name, resolve))
  const done = runInLanes(jobs, { maxShared, run, untilIdle })
  const running = () => setImmediate().then(() => [...ends.keys()].sort().join(' '))
  const end = (name: string) => {
    const resolve = ends.get(name) ?? assert.fail(`${name} is not running`)
    ends.delete(name)
    resolve()
    return running()
  }
  return { first: await running(), end, done }
}

describe('the lanes', () => {
  it('run a job that mostly waits beside the others, and give its lane to no other job', async () => {
    const { first, end, done } = await start('x a b c d w1 w2', 2)
    assert.equal(first, 'a b w1')
    assert.equal(await end('a'), 'b c w1')
    assert.equal(await end('w1'), 'b c w2')
    assert.equal(await end('w2'), 'b c')
    assert.equal(await end('b'), 'c d')
    assert.deepEqual([await end('c'), await end('d')], ['d', 'x'])
    await Promise.all([end('x'), done])
  })

  it('give every lane to jobs that mostly wait once no other job is left', async () => {
    const { first, end } = await start('a w1 w2 w3 w4', 2)
    assert.equal(first, 'a w1 w2')
    assert.equal(await end('a'), 'w1 w2 w3')
  })

  it('run one job at a time if there is one lane', async () => {
    const { first, end } = await start('a w b', 1)
    assert.deepEqual([first, await end('a'), await end('w')], ['a', 'w', 'b'])
  })

  it('run one job at a time on a machine that stays busy', async () => {
    const { first, end } = await start('a b w', 2, () => new Promise(() => {}))
    assert.deepEqual([first, await end('w'), await end('a')], ['w', 'a', 'b'])
  })
})
