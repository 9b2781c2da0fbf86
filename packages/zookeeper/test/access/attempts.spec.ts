/** What clients without a required credential can cost. */
import assert from 'node:assert/strict'
import { errors, JuteWriter, opcodes } from '../../src/index.ts'
import { maxAttempts, maxUnauthenticatedFrameBytes } from '../../src/limits.ts'
import { Bench, create, frameOf } from '../support/bench.ts'
import { authenticate, call } from '../support/requests.ts'

const digests = ['super:xQJmxLMiHGwaqBvst5y6rkB6HQs=']

describe('clients that owe a credential', () => {
  it('open a bounded number of sessions from one address, and then one a second', () => {
    const bench = new Bench({ digests, maxConnections: 1_000 })
    for (let i = 0; i < 5 * maxAttempts; i++) bench.connect()
    assert.equal(bench.replica.leases.size, maxAttempts)
    bench.pass(1_000)
    assert.equal(bench.replica.leases.size, maxAttempts + 1)
    assert.equal(authenticate(bench.connect({ ip: '10.0.0.2' }), 'super:admin'), errors.ok)
    assert.equal(
      call(bench.connect({ isTrusted: true }), opcodes.create, create('/a')).error,
      errors.ok,
    )
  })

  it('are not slowed if they authenticate', () => {
    const bench = new Bench({ digests, maxConnections: 1_000 })
    for (let i = 0; i < 5 * maxAttempts; i++) {
      assert.equal(authenticate(bench.connect(), 'super:admin'), errors.ok)
    }
  })

  it('give up their connection when the gateway is full', () => {
    const bench = new Bench({ digests, maxConnections: 2 })
    const [member, idle] = [bench.connect(), bench.open()]
    authenticate(member, 'super:admin')
    assert.equal(authenticate(bench.connect(), 'super:admin'), errors.ok)
    const closed = [member.closed, idle.closed, bench.open().closed]
    assert.deepEqual(closed, [undefined, 'unauthenticated', 'too-many-connections'])
  })

  it('are closed when they announce a long frame, unless the credential comes before it', () => {
    const bench = new Bench({ digests })
    const [stranger, member] = [bench.connect(), bench.connect()]
    stranger.send(new JuteWriter().int(maxUnauthenticatedFrameBytes + 1).take())
    assert.equal(stranger.closed, 'unauthenticated')
    const auth = frameOf((out) =>
      out.int(-4).int(opcodes.auth).int(0).text('digest').text('super:admin'),
    )
    const write = frameOf((out) => create('/a', 'x'.repeat(50_000))(out.int(1).int(opcodes.create)))
    member.send(Buffer.concat([auth, write]))
    assert.deepEqual([member.errors(), member.isPaused], [[errors.ok, errors.ok], false])
  })
})
