/** The gateway's limits and guards. The simulator and the comparison with ZooKeeper cover the rest. */
import assert from 'node:assert/strict'
import { errors, JuteWriter, opcodes } from '../src/index.ts'
import {
  maxAclEntries,
  maxFrameBytes,
  maxQueuedRequests,
  maxUnsentBytes,
  maxWatchesPerConnection,
} from '../src/limits.ts'
import { Bench, create, frameOf } from './support/bench.ts'

const mib = 1_024 * 1_024

describe('the gateway', function () {
  this.timeout(60_000)

  it('closes a connection as soon as it announces a frame beyond the limit', () => {
    const socket = new Bench().connect()
    socket.send(new JuteWriter().int(maxFrameBytes + 1).take())
    assert.equal(socket.closed, 'malformed')
  })

  it('serves a request that arrives byte by byte', () => {
    const socket = new Bench().connect()
    const frame = frameOf((out) => create('/a', 'x'.repeat(1_000))(out.int(1).int(opcodes.create)))
    for (const byte of frame) socket.send(Uint8Array.of(byte))
    assert.deepEqual(socket.errors(), [errors.ok])
  })

  it('refuses connections beyond the limit, and drops one that sends no handshake', () => {
    const bench = new Bench({ maxConnections: 1 })
    const [idle, extra] = [bench.open(), bench.open()]
    bench.pass(10_100)
    assert.deepEqual([idle.closed, extra.closed], ['unauthenticated', 'too-many-connections'])
  })

  it('stops answering and reading for a client that takes no replies', () => {
    const socket = new Bench().connect()
    socket.request(opcodes.create, create('/large', 'x'.repeat(100_000)))
    socket.isReading = false
    for (let i = 0; i < 2 * maxQueuedRequests && !socket.isPaused; i++) {
      socket.request(opcodes.getData, (out) => out.text('/large').bool(false))
    }
    assert.ok(socket.isPaused && socket.receivedBytes < 2 * mib)
  })

  it('stops applying the writes of a client that takes no replies', () => {
    const socket = new Bench().connect()
    socket.isReading = false
    const write = create(`/${'n'.repeat(1_000)}`, '', 2)
    for (let i = 0; i < 4_000 && !socket.isPaused; i++) socket.request(opcodes.create, write)
    assert.ok(socket.isPaused && socket.receivedBytes < 2 * mib)
  })

  it('closes a watcher that takes no events', () => {
    const bench = new Bench()
    const [watcher, writer] = [bench.connect(), bench.connect()]
    const path = `/${'n'.repeat(1_000)}`
    watcher.request(opcodes.addWatch, (out) => out.text('/').int(1))
    watcher.isReading = false
    writer.request(opcodes.create, create(path))
    for (let i = 0; i < maxUnsentBytes / 1_000; i++) {
      writer.request(opcodes.setData, (out) => out.text(path).int(-1).int(-1))
    }
    assert.deepEqual([watcher.closed, writer.closed], ['slow-client', undefined])
    assert.deepEqual(bench.refusals, ['127.0.0.1 unread-events'])
  })

  it('closes a connection that asks for too many watches', () => {
    const socket = new Bench().connect()
    const paths = Array.from(
      { length: maxWatchesPerConnection + 1 },
      (_, i) => `/${i.toString(36)}`,
    )
    socket.request(opcodes.setWatches, (out) =>
      out
        .long(0n)
        .int(0)
        .list(paths, (path) => out.text(path))
        .int(0),
    )
    assert.equal(socket.closed, 'too-many-watches')
  })

  it('serves only clients that show a required credential', () => {
    const bench = new Bench({ digests: ['super:xQJmxLMiHGwaqBvst5y6rkB6HQs='] })
    const results = ['super:admin', 'super:wrong'].map((credential, i) => {
      const socket = bench.connect()
      socket.request(opcodes.auth, (out) => out.int(0).text('digest').text(credential))
      socket.request(opcodes.create, create(`/${i}`))
      return [socket.errors()[1], socket.closed]
    })
    assert.deepEqual(results, [
      [errors.ok, undefined],
      [errors.authRequired, 'finished'],
    ])
    assert.deepEqual(bench.copy.tree.children('/'), ['0'])
  })

  it("checkWatches sees only the connection's own watches", () => {
    const bench = new Bench()
    const [watcher, other] = [bench.connect(), bench.connect()]
    watcher.request(opcodes.exists, (out) => out.text('/').bool(true))
    for (const each of [watcher, other])
      each.request(opcodes.checkWatches, (out) => out.text('/').int(2))
    assert.deepEqual([watcher.errors()[1], other.errors()[0]], [errors.ok, errors.noWatcher])
  })

  it('applies no write that follows a lost one', () => {
    const bench = new Bench()
    const socket = bench.connect()
    bench.hasQuorum = false
    for (const path of ['/first', '/second']) socket.request(opcodes.create, create(path))
    Object.assign(bench, { hasQuorum: true, isOverloaded: true })
    bench.pass(50)
    assert.deepEqual([socket.closed, bench.copy.tree.size], ['write-lost', 0])
  })

  it('refuses data while the disks are full, and takes it again afterwards', () => {
    const bench = new Bench()
    const socket = bench.connect()
    for (const lacksDiskSpace of [true, false]) {
      bench.lacksDiskSpace = lacksDiskSpace
      bench.pass(50)
      socket.request(opcodes.create, create('/a'))
    }
    assert.deepEqual(socket.errors(), [errors.system, errors.ok])
  })

  it('answers pings for at most a third of the timeout without a quorum, and then closes', () => {
    const bench = new Bench()
    const socket = bench.connect()
    bench.hasQuorum = false
    bench.pass(2_000, socket)
    assert.ok(socket.errors().length > 0)
    bench.pass(1_000, socket)
    assert.deepEqual([socket.errors(), socket.closed], [[], 'no-quorum'])
  })

  it('stops answering sooner once the drift bound is raised', () => {
    const bench = new Bench()
    const socket = bench.connect()
    bench.hasQuorum = false
    bench.timing.driftBound = 0.1
    bench.pass(500)
    socket.request(opcodes.ping)
    assert.deepEqual(socket.errors(), [])
  })

  it('sends an event at once to an idle client whose next ping is almost due', () => {
    const bench = new Bench()
    const [watcher, writer] = [bench.connect(), bench.connect()]
    watcher.request(opcodes.exists, (out) => out.text('/a').bool(true))
    bench.pass(1_950, writer)
    writer.request(opcodes.create, create('/a'))
    assert.deepEqual(watcher.errors(), [errors.noNode, errors.ok])
  })

  it('does not keep a silent client alive for the sake of its events', () => {
    const bench = new Bench()
    const [watcher, writer] = [bench.connect(), bench.connect()]
    watcher.request(opcodes.exists, (out) => out.text('/a').bool(true))
    bench.pass(2_500, writer)
    writer.request(opcodes.create, create('/a'))
    assert.deepEqual(watcher.errors(), [errors.noNode])
  })

  it('ends the new session of a client that leaves without a required credential', () => {
    const bench = new Bench({ digests: ['super:xQJmxLMiHGwaqBvst5y6rkB6HQs='] })
    const [member, refused] = [bench.connect(), bench.connect(), bench.connect()]
    member.request(opcodes.auth, (out) => out.int(0).text('digest').text('super:admin'))
    refused.request(opcodes.create, create('/a'))
    for (const connection of [0, 2]) bench.input({ type: 'disconnected', connection })
    bench.hasQuorum = false
    bench.connect()
    bench.input({ type: 'disconnected', connection: 3 })
    bench.hasQuorum = true
    bench.pass(50)
    assert.deepEqual(
      Array.from(bench.copy.leases.alive(), ({ handle }) => handle),
      [2],
    )
  })

  it('refuses an ACL beyond the limit, also one that `auth` expands to', () => {
    const socket = new Bench().connect()
    for (const name of 'ab') {
      socket.request(opcodes.auth, (out) => out.int(0).text('digest').text(`${name}:password`))
    }
    socket.errors()
    const createWith = (count: number, scheme: string) => {
      const entries = Array.from({ length: count }, (_, i) => `10.0.0.${i}`)
      socket.request(opcodes.create, (out) => {
        out.text('/n-').text('')
        out.list(entries, (id) => out.int(31).text(scheme).text(id)).int(2)
      })
    }
    createWith(maxAclEntries, 'ip')
    createWith(maxAclEntries + 1, 'ip')
    createWith(maxAclEntries / 2 + 1, 'auth')
    assert.deepEqual(socket.errors(), [errors.ok, errors.invalidAcl, errors.invalidAcl])
  })

  it("answers what it leaves out with ZooKeeper's own errors", () => {
    const bench = new Bench()
    const results = [opcodes.reconfig, opcodes.sasl, 999].map((opcode) => {
      const socket = bench.connect()
      socket.request(opcode)
      return [...socket.errors(), socket.closed]
    })
    assert.deepEqual(results, [
      [-123, undefined],
      [-115, 'finished'],
      [-6, 'finished'],
    ])
  })
})
