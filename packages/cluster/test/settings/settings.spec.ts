import assert from 'node:assert/strict'
import { lanTiming, wanTiming } from '@quorate/kernel'
import { defaultLimits, maxLimits } from '@quorate/replicated-state'
import {
  bootstrapRefusal,
  encodeSettings,
  limitsOf,
  optionsDifference,
  votersHaveDisks,
} from '../../src/settings/settings.ts'

const disk = encodeSettings({ timing: lanTiming, algorithm: 'bully', voters: 5, isDurable: true })
const memory = encodeSettings({
  timing: lanTiming,
  algorithm: 'bully',
  voters: 5,
  isDurable: false,
})

describe('settings', () => {
  it('refuses initial voters with another kind of store, and reports both values', () => {
    const refusal = { type: 'refused', reason: 'settings', peer: 'b', settings: memory } as const
    const text = bootstrapRefusal(refusal, disk, () => 'orders-2')
    assert.match(text, /^orders-2 does not agree .*: store is disk here and memory in the cluster$/)
  })

  it('a waiting bootstrap names the peers it waits for, and what to do', () => {
    const refusal = { type: 'refused', reason: 'waiting', peers: ['b', 'c'] } as const
    const text = bootstrapRefusal(refusal, disk, (peer) => `orders-${peer}`)
    assert.match(text, /^bootstrap is waiting for orders-b and orders-c, .* with empty storage$/)
  })

  it('record whether the voters have disks', () => {
    assert.equal(votersHaveDisks(disk), true)
    assert.equal(votersHaveDisks(memory), false)
    assert.equal(votersHaveDisks(new Uint8Array([255])), false)
  })

  it('a joining peer may use either kind of store', () => {
    assert.equal(optionsDifference(disk, memory), undefined)
    assert.equal(optionsDifference(memory, disk), undefined)
  })

  it('a difference in timing names both values', () => {
    const difference = optionsDifference(
      encodeSettings({ timing: wanTiming, algorithm: 'bully', voters: 5, isDurable: true }),
      memory,
    )
    const { heartbeatMs } = wanTiming
    assert.match(difference, new RegExp(`^heartbeatMs is ${heartbeatMs} here and 50 in`))
    assert.doesNotMatch(difference, /store/)
  })

  const other = encodeSettings({
    timing: lanTiming,
    algorithm: 'bully',
    voters: 5,
    isDurable: true,
    limits: { ...defaultLimits, valueBytes: 77, storeBytes: 2 ** 32 - 1 },
  })

  it('a difference in limits is named, and refuses a bootstrap', () => {
    const difference = optionsDifference(other, disk)
    assert.match(
      difference,
      /^valueBytes is 77 here and 1048576 in the cluster, storeBytes is 4294967295 here/,
    )
    const refusal = { type: 'refused', reason: 'settings', peer: 'b', settings: other } as const
    const text = bootstrapRefusal(refusal, disk, () => 'orders-2')
    assert.match(text, /valueBytes is 1048576 here and 77 in the cluster/)
  })

  it('uses the configured limits, capped at what every peer can handle', () => {
    assert.deepEqual(limitsOf(disk), { ...defaultLimits, isProvisional: true })
    const { valueBytes, storeBytes } = limitsOf(other)
    assert.deepEqual([valueBytes, storeBytes], [77, maxLimits.storeBytes])
    assert.deepEqual(limitsOf(new Uint8Array([255])), defaultLimits)
  })
})
