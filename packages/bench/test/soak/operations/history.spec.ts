import assert from 'node:assert/strict'
import { drawHistory } from '../../../src/soak/operations/history.ts'

const histories = Array.from({ length: 100 }, (_, i) => drawHistory(i + 1, 8))

describe('a history of the soak of operations', () => {
  it('depends only on its seed', () => {
    assert.deepEqual(drawHistory(1, 8), histories[0])
  })

  it('always leaves enough replicas that do not drain, and keeps the rule for expect', () => {
    for (const { bootstrap, voters, initial, steps } of histories) {
      const [running, draining, known] = [new Map(), new Set(), new Set()]
      for (const step of [...initial, ...steps]) {
        const { type, machine } = step
        assert.equal(running.has(machine), type !== 'start')
        assert.ok(step.disk !== 'own' || known.has(machine))
        known.add(machine)
        if (type === 'start') running.set(machine, step)
        else if (type === 'drain') draining.add(machine)
        else for (const set of [running, draining]) set.delete(machine)
        assert.ok(type === 'start' || 2 * (running.size - draining.size) > voters)
        const expecting = [...running.values()].filter(({ hasBootstrap }) => hasBootstrap)
        assert.ok(bootstrap === 'auto' ? expecting.length === running.size : expecting.length <= 5)
        assert.ok(running.size <= 7)
      }
      assert.equal(steps.filter(({ type }) => type === 'stop' || type === 'kill').length, 8)
    }
  })

  it('covers every kind of cluster and of step in the default run', () => {
    const first = histories.slice(0, 8)
    const kinds = (all) => [...new Set(all)].sort()
    const clusters = first.map(({ bootstrap, voters }) => `${bootstrap} ${voters}`)
    assert.deepEqual(kinds(clusters), ['auto 3', 'auto 5', 'expect 3', 'expect 5'])
    const steps = first.flatMap(({ steps }) => steps.map(({ type, disk }) => disk ?? type))
    assert.deepEqual(kinds(steps), ['drain', 'empty', 'kill', 'own', 'stop'])
  })
})
