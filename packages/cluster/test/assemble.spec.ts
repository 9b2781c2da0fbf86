import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { assemble } from '../src/assemble.ts'
import { Starter } from '../src/auto/starter.ts'
import { Autopilot } from '../src/autopilot/autopilot.ts'
import { NewcomerStatus } from '../src/autopilot/newcomers.ts'
import { ExpectBootstrap } from '../src/bootstrap/expect-bootstrap.ts'
import type { ClusterOptions } from '../src/contract/cluster.ts'
import { portsWith } from './builder.ts'

/** The optional parts that a peer with these options gets. */
function optionalParts(options: Partial<ClusterOptions>) {
  const types = [ExpectBootstrap, Starter, Autopilot, NewcomerStatus]
  const ports = portsWith({ list: { kind: 'host', lagMs: 0 } })
  const { components, auto } = assemble(ports, {
    cluster: 'c',
    name: 'a',
    timing: lanTiming,
    ...options,
  })
  const names = types
    .filter((type) => components.some((component) => component instanceof type))
    .map(({ name }) => name)
  return auto.census === undefined ? names : [...names, 'Census']
}

describe('the components of a peer', () => {
  it('poll no other peer and have no starter with `expect`', () => {
    const parts = optionalParts({ bootstrap: { expect: 3 } })
    assert.deepEqual(parts, ['ExpectBootstrap', 'Autopilot', 'NewcomerStatus'])
  })

  it("include no bootstrap agreement with 'auto'", () => {
    const parts = optionalParts({ bootstrap: 'auto' })
    assert.deepEqual(parts, ['Starter', 'Autopilot', 'NewcomerStatus', 'Census'])
  })

  it('start no cluster and claim no vote at a peer that only joins', () => {
    assert.deepEqual(optionalParts({}), ['Autopilot', 'Census'])
  })

  it('manage no voters at an observer', () => {
    assert.deepEqual(optionalParts({ voter: false }), ['Census'])
  })
})
