import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { parseAddress, type Secrets } from '@quorate/kernel'
import type { PortsOptions } from '../../src/index.ts'
import { registerOnHost } from '../../src/replicas/host-registry.ts'
import { until } from '../support/until.ts'
import { closeAll, type Recorded, record, spawn } from '../support/world.ts'

const mine = 'the secret of this project'
const theirs = 'the secret of another project'
const next = 'the next secret of a project'

describe('the list of a host that two projects share', function () {
  this.timeout(40_000)
  let cluster: string
  let warnings: string[]

  beforeEach(() => {
    cluster = randomUUID()
    warnings = []
  })
  afterEach(closeAll)

  function replica(secret: Secrets | undefined, more: Partial<PortsOptions> = {}) {
    const warn: PortsOptions['warn'] = ({ error }) => warnings.push(error.message)
    return record({ cluster, secret, list: { lagMs: 0 }, warn, ...more })
  }

  async function lists(by: Recorded, other: { readonly address: string }): Promise<boolean> {
    const count = by.of('listed').length
    by.ports.list?.read(0)
    return (await by.nth('listed', count)).addresses.includes(other.address)
  }

  const leftOut = (by: Recorded, other: { readonly address: string }) =>
    until('the other project is left out', async () => !(await lists(by, other)))

  for (const [a, b] of [
    [mine, theirs],
    [mine, undefined],
    [[mine, next], theirs],
  ] as const) {
    it(`leaves out a replica without a common secret, and warns (${a}; ${b})`, async () => {
      const [one, other] = [await replica(a), await replica(b)]
      assert.equal(await lists(one, other.ports), true)
      await leftOut(one, other.ports)
      await leftOut(other, one.ports)
      assert.equal(await lists(one, one.ports), true)
      assert.match(warnings.join('\n'), /counts as another project/)
      assert.deepEqual([one.of('not-admitted'), other.of('not-admitted')], [[], []])
    })
  }

  it('keeps a replica that shares only the second secret', async () => {
    const [one, other] = [await replica([next, mine]), await replica([theirs, mine])]
    await until('both secrets were offered', async () => {
      assert.equal(await lists(one, other.ports), true)
      // The probe that explains the silence runs only once the peer is known not to be foreign.
      return one.of('not-admitted').length > 0
    })
    assert.equal(await lists(one, other.ports), true)
    assert.doesNotMatch(warnings.join('\n'), /another project/)
  })

  it('lists a replica again on both sides once one accepts the secret of the other', async () => {
    const [one, other] = [await replica(mine), await replica(theirs)]
    await leftOut(one, other.ports)
    await leftOut(other, one.ports)
    one.ports.rotateSecret([mine, theirs])
    assert.equal(await lists(one, other.ports), true)
    await until('the other side lists it', () => lists(other, one.ports))
  })

  it('keeps a replica of this project that misses a rotation', async () => {
    const [one, late] = [await replica(mine), await replica(mine)]
    late.ports.datagrams.send(one.ports.address, Uint8Array.of(1, 2))
    await one.nth('datagram')
    assert.equal(await lists(one, late.ports), true)
    late.ports.datagrams.send(one.ports.address, Uint8Array.of(1, 2))
    await one.nth('datagram', 1)
    for (const secrets of [[mine, next], [next, mine], next] as const)
      one.ports.rotateSecret(secrets)
    // Longer than the wait before the handshake with an address that was heard.
    const endsAt = performance.now() + 7_000
    await until('a handshake would be over', async () => {
      assert.equal(await lists(one, late.ports), true)
      return performance.now() > endsAt
    })
  })

  it('lists a replica that takes over the address of a foreign one between two readings', async () => {
    const [one, other] = [await replica(mine), await replica(theirs)]
    await leftOut(one, other.ports)
    await other.ports.close()
    const listen = parseAddress(other.ports.address) ?? assert.fail()
    assert.equal(await lists(one, (await replica(mine, { listen })).ports), true)
  })

  it('keeps a stalled process until it has refused the secret', async () => {
    const child = await spawn('listen', 'tcp', cluster)
    const entry = await registerOnHost(cluster, child.address)
    try {
      child.process.kill('SIGSTOP')
      const [one, other] = [await replica(mine), await replica(theirs)]
      // A handshake times out after a second.
      const endsAt = performance.now() + 3_000
      await until('handshakes have timed out', async () => {
        assert.equal(await lists(one, child), true)
        return performance.now() > endsAt
      })
      await leftOut(one, other.ports)
      child.process.kill('SIGCONT')
      await leftOut(one, child)
    } finally {
      await entry.close()
    }
  })

  it('still reports the refusal to a peer that is not a replica', async () => {
    const { address } = (await replica(mine)).ports
    const discovery = { lan: false, seeds: [address] }
    const joiner = await replica(theirs, { list: undefined, discovery })
    assert.equal((await joiner.nth('not-admitted')).reason, 'wrong-secret')
  })
})
