import assert from 'node:assert/strict'
import type { ClusterCommand } from '@quorate/cluster'
import type { Member } from '@quorate/membership'
import { ClusterChoice, type KeepClusterOptions } from '../../src/admin/cluster-choice.ts'
import { member } from '../support/tagged-member.ts'

const kept = 'a'.repeat(32)
const other = 'b'.repeat(32)
const options = { cluster: kept, acceptDataLoss: true } as const

function setUp() {
  const members = new Map<string, Member>()
  const set = (...words: Parameters<typeof member>) => members.set(words[0], member(...words))
  set('one', { clusterId: kept })
  set('two', { clusterId: other })
  set('three', { clusterId: other })
  const timers = new Set<{ at: number; callback: () => void }>()
  const dispatched: ClusterCommand[] = []
  let now = 0
  const choice = new ClusterChoice({
    membership: { members: () => [...members.values()] },
    timing: { heartbeatMs: 100, sessionTimeoutMs: 1_000 },
    dispatch: (command) => void dispatched.push(command),
    clock: {
      now: () => now,
      setTimer: (at, callback) => {
        const timer = { at, callback }
        timers.add(timer)
        return () => void timers.delete(timer)
      },
    },
  })
  const pass = (ms: number) => {
    for (const end = now + ms; now < end;) {
      now += 100
      for (const timer of [...timers]) if (timer.at <= now && timers.delete(timer)) timer.callback()
    }
  }
  return { choice, set, pass, timers, dispatched }
}

describe('keeping a cluster', () => {
  it('repeats the choice until no live member shows another cluster', async () => {
    const { choice, set, pass, timers, dispatched } = setUp()
    const keeping = Promise.all([choice.keep(options), choice.keep(options)])
    set('two', { clusterId: kept })
    set('three', { clusterId: other }, 'suspect')
    set('new', {})
    pass(2_500)
    assert.deepEqual(dispatched, Array(3).fill({ type: 'keep-cluster', cluster: kept }))
    set('three', { clusterId: other }, 'dead')
    pass(100)
    await keeping
    assert.equal(timers.size, 0)
  })

  it('announces the choice although no other cluster is left', async () => {
    const { choice, set, dispatched } = setUp()
    for (const name of ['two', 'three']) set(name, { clusterId: other }, 'left')
    await choice.keep(options)
    assert.equal(dispatched.length, 1)
  })

  it('refuses wrong options, and sends nothing', async () => {
    const { choice, dispatched } = setUp()
    for (const wrong of [
      undefined,
      null,
      kept,
      { cluster: kept },
      { ...options, acceptDataLoss: 'yes' },
      { ...options, cluster: 'orders' },
      { ...options, cluster: [kept] },
      { ...options, signal: 5 },
      { ...options, force: true },
    ]) {
      const refused = choice.keep(wrong as KeepClusterOptions)
      await assert.rejects(refused, { code: 'ERR_QUORATE_OPTION' }, JSON.stringify(wrong))
    }
    await assert.rejects(choice.keep({ ...options, signal: AbortSignal.abort('no') }), /no/)
    assert.deepEqual(dispatched, [])
  })

  it('refuses a cluster without a live member, and names the others', async () => {
    const { choice, set, dispatched } = setUp()
    set('one', { clusterId: kept }, 'dead')
    await assert.rejects(choice.keep(options), {
      code: 'ERR_QUORATE_KEEP_FAILED',
      data: { reason: 'unknown-cluster', cluster: kept, peers: [] },
      message: new RegExp(`sees: ${other}$`),
    })
    assert.deepEqual(dispatched, [])
  })

  it('never announces two clusters at once', async () => {
    const { choice, pass, dispatched } = setUp()
    const first = choice.keep(options)
    await assert.rejects(choice.keep({ ...options, cluster: other }), {
      data: { reason: 'under-way', cluster: other, peers: [] },
    })
    pass(1_000)
    assert.deepEqual(dispatched, Array(2).fill({ type: 'keep-cluster', cluster: kept }))
    choice.stop()
    await assert.rejects(first, { code: 'ERR_QUORATE_STOPPED' })
  })

  it('names the peers that remain, six session timeouts after the last one moved', async () => {
    const { choice, set, pass, timers } = setUp()
    const keeping = choice.keep(options)
    pass(5_000)
    set('two', { clusterId: kept })
    pass(6_000)
    assert.equal(timers.size, 1)
    pass(100)
    assert.equal(timers.size, 0)
    await assert.rejects(keeping, {
      data: { reason: 'peers-remain', cluster: kept, peers: ['id of three'] },
      message: new RegExp(`: three \\(in ${other}\\).*with bootstrap\\.expect`),
    })
  })

  it('does not succeed because all members have gone', async () => {
    const { choice, set, pass } = setUp()
    const keeping = choice.keep(options)
    for (const name of ['one', 'two', 'three']) set(name, {}, 'dead')
    pass(6_100)
    await assert.rejects(keeping, { data: { reason: 'cluster-gone', cluster: kept, peers: [] } })
  })

  it('stops repeating when the call is aborted, or the peer stops', async () => {
    const { choice, timers } = setUp()
    const controller = new AbortController()
    const aborted = choice.keep({ ...options, signal: controller.signal })
    controller.abort(new Error('enough'))
    await assert.rejects(aborted, { message: 'enough' })
    assert.equal(timers.size, 0)
    const stopped = choice.keep(options)
    choice.stop()
    await assert.rejects(stopped, { code: 'ERR_QUORATE_STOPPED' })
    await assert.rejects(choice.keep(options), { code: 'ERR_QUORATE_STOPPED' })
    assert.equal(timers.size, 0)
  })
})
