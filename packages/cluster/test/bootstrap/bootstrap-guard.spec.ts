import assert from 'node:assert/strict'
import { type Address, lanTiming, type ProbeResult } from '@quorate/kernel'
import type { Member, MemberStatus } from '@quorate/membership'
import { BootstrapGuard } from '../../src/bootstrap/bootstrap-guard.ts'
import { Census, type CensusOptions } from '../../src/census/census.ts'

const own = '10.0.0.1:7400'
const address = '10.0.0.2:7400'
const { probeTimeoutMs, sessionTimeoutMs } = lanTiming
const probe = { type: 'probe', address, connectTimeoutMs: sessionTimeoutMs }

function member(status: MemberStatus, at: Address = address): Member {
  const empty = new Uint8Array(0)
  return { id: 'a', name: 'a', address: at, incarnation: 1, status, tags: empty, metadata: empty }
}

/** A guard with its census. `update` and `suspend` are whole steps, and return their probe effects. */
function newGuard() {
  const effects: Parameters<CensusOptions['probe']>[0][] = []
  const poll = () => assert.fail('`expect` sends no polls')
  const census = new Census({ timing: lanTiming, poll, probe: (effect) => effects.push(effect) })
  const guard = new BootstrapGuard({ address: own, cluster: 'test', timing: lanTiming, census })
  const endStep = (now: number) => {
    census.probe(guard.open, now)
    census.work(now)
    return effects.splice(0)
  }
  return {
    add: (address: Address, now: number) => guard.add(address, now),
    onProbed: census.onInput.bind(census),
    update(members: Member[], now: number) {
      guard.update(members, now)
      return endStep(now)
    },
    suspend() {
      guard.suspend()
      return endStep(0)
    },
    get isBlocking() {
      return guard.isBlocking
    },
    get unanswered() {
      return guard.unanswered
    },
    get deadline() {
      return census.deadline()
    },
  }
}

/** A guard whose probe of `address` has reported this result. */
function guardAfter(result: ProbeResult) {
  const guard = newGuard()
  guard.add(address, 0)
  guard.update([], 0)
  guard.update([], probeTimeoutMs)
  guard.onProbed({ type: 'probed', address, ...result }, 200)
  guard.update([], 200)
  return guard
}

describe('BootstrapGuard', () => {
  it('blocks from the discovery of an address, before any probe has a result', () => {
    const guard = newGuard()
    assert.ok(guard.add(address, 0))
    assert.deepEqual(guard.update([], 0), [])
    assert.deepEqual([guard.isBlocking, guard.deadline], [true, probeTimeoutMs])
    assert.deepEqual(guard.update([], probeTimeoutMs), [probe])
    assert.deepEqual([guard.isBlocking, guard.unanswered], [true, []])
  })

  it('does not probe or wait for its own address, a live member or one that left', () => {
    const guard = newGuard()
    guard.add(own, 0)
    guard.add(address, 0)
    assert.deepEqual(guard.update([member('alive'), member('left', '10.0.0.3:7400')], 0), [])
    assert.deepEqual([guard.isBlocking, guard.deadline], [false, undefined])
  })

  it('blocks without a time limit while an address is silent, until its member is alive', () => {
    const guard = guardAfter({ result: 'silent' })
    assert.deepEqual(guard.update([], 86_400_000), [])
    assert.deepEqual([guard.isBlocking, guard.unanswered], [true, [address]])
    assert.deepEqual(guard.update([member('alive')], 86_400_001), [{ type: 'end-probe', address }])
    assert.deepEqual([guard.isBlocking, guard.unanswered], [false, []])
  })

  it('blocks after a handshake until that peer is a live member, under any address', () => {
    const guard = guardAfter({ result: 'peer', id: 'a' })
    assert.deepEqual(guard.unanswered, [address])
    guard.update([member('alive', '192.0.2.1:7400')], 300)
    assert.ok(!guard.isBlocking)
  })

  for (const status of ['suspect', 'dead'] as const) {
    it(`probes the address of a ${status} member that discovery never named`, () => {
      const guard = newGuard()
      guard.update([member('alive')], 0)
      guard.update([member(status)], 1_000)
      assert.deepEqual(guard.update([member(status)], 1_000 + probeTimeoutMs), [probe])
      assert.ok(guard.isBlocking)
    })
  }

  for (const result of ['absent', 'foreign'] as const) {
    it(`does not block for an address that is ${result}, until a later probe finds it silent`, () => {
      const guard = guardAfter({ result })
      const now = guard.deadline ?? Number.NaN
      assert.deepEqual(guard.update([], now), [probe])
      assert.ok(!guard.isBlocking)
      guard.onProbed({ type: 'probed', address, result: 'silent' }, now)
      guard.update([], now)
      assert.ok(guard.isBlocking)
    })
  }

  it('forgets an absent address that is no longer named', () => {
    const guard = guardAfter({ result: 'absent' })
    assert.deepEqual(guard.update([], 600_000), [])
    assert.equal(guard.deadline, undefined)
  })

  it('probes a long list in batches, and blocks until the last address has a result', () => {
    const guard = newGuard()
    for (let port = 1; port <= 1_000; port++) guard.add(`10.0.1.1:${port}`, 0)
    guard.update([], 0)
    const probed = new Set<Address>()
    for (let now = probeTimeoutMs, batches = 0; batches < 4; batches++, now += sessionTimeoutMs) {
      const batch = guard.update([], now)
      assert.deepEqual([batch.length, guard.isBlocking], [256, true])
      for (const { address } of batch) {
        probed.add(address)
        guard.onProbed({ type: 'probed', address, result: 'absent' }, now + sessionTimeoutMs)
      }
    }
    guard.update([], probeTimeoutMs + 4 * sessionTimeoutMs)
    assert.deepEqual([probed.size, guard.isBlocking], [1_000, false])
  })

  it('ends its probes while the peer joins a cluster, and starts again if that one is lost', () => {
    const guard = guardAfter({ result: 'silent' })
    assert.deepEqual(guard.suspend(), [{ type: 'end-probe', address }])
    guard.onProbed({ type: 'probed', address, result: 'absent' }, 300)
    guard.update([], 1_000)
    assert.ok(guard.isBlocking)
    assert.deepEqual(guard.update([], 1_000 + probeTimeoutMs), [probe])
  })
})
