/** Each limit of the gateway has its own warning, and the advice in it is true. */
import assert from 'node:assert/strict'
import { errors, opcodes } from '../src/index.ts'
import { maxIdentities, maxWaitingEvents } from '../src/limits.ts'
import { Bench, create } from './support/bench.ts'
import { authenticate, call, createWith, multi, read } from './support/requests.ts'

const mib = 2 ** 20
const times = (length, make) => Array.from({ length }, (_, i) => make(i))
const users = (count) => times(count, (i) => [31, 'digest', `${i}:x`])
const node = (path, bytes = 0, mode = 0) => [opcodes.create, create(path, 'x'.repeat(bytes), mode)]
const steps = (count, make) => [opcodes.multi, multi(...times(count, make))]
const check = () => [opcodes.check, (out) => out.text('/').int(-1)]

const raisable = {
  '1048577 bytes in a value, and the limit is 1048576': node('/a', mib + 1),
  '2097201 bytes, and the limit is 1114112': node('/a', 2 * mib),
  '2000117 bytes, and the limit is 1114112': steps(2, (i) => node(`/${i}`, 1_000_000)),
  '1025 bytes in a path, and the limit is 1024': node(`/${'é'.repeat(512)}`),
  '1031 bytes in a path, and the limit is 1024': node(`/${'s'.repeat(1_020)}`, 0, 2),
  '33 levels in a path, and the limit is 32': steps(33, (i) => node('/d'.repeat(i + 1))),
  '1048578 bytes in a value, and the limit is 1048576': node(`/${'p'.repeat(2_000)}`, mib + 2),
}

const fixed = {
  '3000049 bytes, and the limit is 2162688': node('/a', 3_000_000),
  '2097153 bytes in a value, and the limit is 2097152': node('/a', 2 * mib + 1),
  '16001 bytes in a path, and the limit is 1024': node(`/${'p'.repeat(16_000)}`),
  '129 levels in a path, and the limit is 32': steps(129, (i) => node('/d'.repeat(i + 1))),
  '32769 steps, and the limit is 32768': steps(32_769, check),
  '65 entries in an ACL, and the limit is 64': [opcodes.create, createWith('/a', ...users(65))],
  '3972097 bytes as a log entry, and the limit is 3162112': steps(1_000, () => [
    opcodes.create,
    createWith('/a', ...users(64)),
  ]),
}

const others = {
  'malformed-request': (socket) => socket.request(opcodes.create),
  'too-many-credentials': (socket) => times(maxIdentities, (i) => authenticate(socket, `${i}:x`)),
  'reply-too-large': (socket) => {
    socket.request(...node('/a', mib))
    socket.request(opcodes.multiRead, multi(...times(9, () => [opcodes.getData, read('/a')])))
  },
  'too-many-events': (socket, bench) => {
    socket.request(opcodes.exists, read('/', true))
    const nodes = Array(maxWaitingEvents + 1).fill({ type: 'changed', path: '/a', acl: [] })
    bench.together(() =>
      times(2, (revision) => bench.input({ type: 'applied', batch: { revision, nodes } })),
    )
  },
  'store-full': (socket, bench) => {
    bench.storeBytes = 10_000
    bench.configure()
    socket.request(...node('/a', 20_000))
  },
  'disk-full': (socket, bench) => {
    bench.lacksDiskSpace = true
    bench.pass(50)
    socket.request(...node('/a'))
  },
}

describe("the gateway's warning", function () {
  this.timeout(60_000)

  for (const [problem, request] of Object.entries(raisable)) {
    it(`names the settings that allow ${problem}`, () => {
      const bench = new Bench()
      bench.connect().request(...request)
      const [text = ''] = bench.excesses
      assert.ok(text.startsWith(`${problem}; raise`), text)
      assert.deepEqual(bench.copy.tree.children('/'), [])
      for (const [, name, value] of text.matchAll(/(\w+)=(\d+)/g))
        bench.limits[name] = Number(value)
      bench.configure()
      bench.connect().request(...request)
      assert.notDeepEqual(bench.copy.tree.children('/'), [])
      assert.deepEqual(bench.refusals, ['127.0.0.1 too-large'])
    })
  }

  for (const [problem, request] of Object.entries(fixed)) {
    it(`says that no setting allows ${problem}`, () => {
      const bench = new Bench()
      bench.limits.valueBytes = 2 * mib
      bench.configure()
      bench.connect().request(...request)
      assert.match(bench.excesses.join(), new RegExp(`^${problem}; no setting allows`))
    })
  }

  for (const [refusal, act] of Object.entries(others)) {
    it(`${refusal} follows another warning about the same connection`, () => {
      const bench = new Bench()
      const socket = bench.connect()
      call(socket, ...node('/a', mib + 1))
      act(socket, bench)
      assert.deepEqual(bench.refusals, ['127.0.0.1 too-large', `127.0.0.1 ${refusal}`])
    })
  }

  it('is not given for a write at the limit, or for one that is only invalid', () => {
    const bench = new Bench()
    const socket = bench.connect()
    for (const path of ['/a', 'relative', '/.']) socket.request(...node(path, mib))
    assert.deepEqual(socket.errors(), [errors.ok, errors.badArguments, errors.badArguments])
    assert.deepEqual(bench.refusals, [])
  })
})
