import assert from 'node:assert/strict'
import { isInSubnets } from '../../src/net/subnets.ts'

describe('subnets', () => {
  it('contain only addresses of their own family and range', () => {
    const subnets = ['10.244.0.7/16', 'fd00:10::/64']
    for (const host of ['10.244.255.1', 'fd00:10::9']) assert.ok(isInSubnets(subnets, host), host)
    for (const host of ['10.245.0.1', 'fd00:11::9', 'pod'])
      assert.ok(!isInSubnets(subnets, host), host)
    assert.ok(!isInSubnets(['::/0'], '10.0.0.1'))
  })
})
