/** Clients that are confined to a subtree reach no other key, by any kind of request. */
import assert from 'node:assert/strict'
import { errors, opcodes } from '../../src/index.ts'
import { Bench, create, type Socket, type Writing } from '../support/bench.ts'
import {
  authenticate,
  call,
  createWith,
  type Entry,
  eventsOf,
  multi,
  read,
  setData,
  setWatches,
  stepError,
} from '../support/requests.ts'

type Kind = keyof typeof opcodes

const remove =
  (path: string): Writing =>
  (out) =>
    out.text(path).int(-1)
const pathOnly =
  (path: string): Writing =>
  (out) =>
    out.text(path)

const refused = {
  create: (path) => create(`${path}/x`),
  create2: (path) => create(path, '', 1),
  createContainer: (path) => create(path, 'data', 4),
  createTtl: (path) => (out) => [create(path, '', 5)(out), out.long(1_000n)],
  delete: remove,
  check: remove,
  setData,
  setAcl: (path) => (out) => out.text(path).int(1).int(1).text('world').text('anyone').int(-1),
  exists: (path) => read(path, true),
  getData: (path) => read(path),
  getChildren: (path) => read(path, true),
  getChildren2: (path) => read(path, true),
  getAllChildrenNumber: pathOnly,
  addWatch: (path) => (out) => out.text(path).int(1),
} satisfies Partial<Record<Kind, (path: string) => Writing>>

const testedBelow: Kind[] = ['getAcl', 'multi', 'multiRead', 'setWatches', 'setWatches2']
/** These name no node, or concern only the client's own session and watches. */
const harmless: Kind[] = [
  'ping',
  'close',
  'auth',
  'sasl',
  'whoAmI',
  'sync',
  'reconfig',
  'getEphemerals',
  'checkWatches',
  'removeWatches',
]

const nativeKeys = ['/locks/a', '/apps/zk-other', '/apps/native']
const outside = [...nativeKeys, '/locks', '/missing', '/apps', '/apps/z']

describe('clients that are confined to a subtree', () => {
  let bench: Bench
  let client: Socket

  const setNativeKeys = () => {
    for (const path of nativeKeys) bench.operate({ type: 'set', path, value: Uint8Array.of(1) })
  }

  beforeEach(() => {
    const superUsers = ['digest:super:xQJmxLMiHGwaqBvst5y6rkB6HQs=']
    bench = new Bench({ subtrees: ['/apps/zk', '/deep/er/tree'], superUsers })
    client = bench.connect()
    setNativeKeys()
    // Confinement holds for the super user too.
    authenticate(client, 'super:admin')
    assert.equal(call(client, opcodes.create, create('/apps/zk')).error, errors.ok)
  })

  it('every kind of request has a test here', () => {
    const known = [...Object.keys(refused), ...testedBelow, ...harmless]
    assert.deepEqual(known.sort(), Object.keys(opcodes).sort())
  })

  for (const [kind, request] of Object.entries(refused)) {
    it(`${kind} answers NoAuth outside, whether or not the key exists`, () => {
      const { revision } = bench.copy.tree
      for (const path of [...outside, '/']) {
        assert.equal(
          call(client, opcodes[kind as Kind], request(path)).error,
          errors.noPermission,
          path,
        )
      }
      assert.equal(bench.copy.tree.revision, revision)
      setNativeKeys()
      assert.deepEqual(eventsOf(client), [])
      assert.notEqual(
        call(client, opcodes[kind as Kind], request('/apps/zk')).error,
        errors.noPermission,
      )
    })
  }

  it('one step outside fails a whole multi, and its own read of a multiRead', () => {
    for (const kind of ['create', 'delete', 'check', 'setData'] as const) {
      const steps = multi(
        [opcodes.create, create('/apps/zk/a')],
        [opcodes[kind], refused[kind]('/locks/a')],
      )
      assert.equal(stepError(call(client, opcodes.multi, steps)), errors.noPermission)
    }
    assert.deepEqual(bench.copy.tree.children('/apps/zk'), [])
    for (const opcode of [opcodes.getData, opcodes.getChildren]) {
      const reply = call(client, opcodes.multiRead, multi([opcode, read('/locks/a')]))
      assert.equal(stepError(reply), errors.noPermission)
    }
  })

  it('setWatches neither fires nor sets a watch outside', () => {
    for (const path of [...outside, '/']) {
      assert.deepEqual(call(client, opcodes.setWatches, setWatches(path, 3)).events, [])
      assert.deepEqual(call(client, opcodes.setWatches2, setWatches(path, 5)).events, [])
    }
    call(client, opcodes.addWatch, refused.addWatch('/apps/zk'))
    setNativeKeys()
    for (const path of ['/missing', '/apps/zk/in'])
      bench.operate({ type: 'set', path, value: Uint8Array.of(1) })
    assert.deepEqual(eventsOf(client), ['/apps/zk/in'])
  })

  it('no spelling of a path leads out', () => {
    const { revision } = bench.copy.tree
    for (const path of ['/apps/zk/../native', '/apps/zk/..', '/apps/zk//', '/apps/zk/\0', '']) {
      for (const kind of ['create', 'delete', 'setData', 'getData'] as const) {
        assert.notEqual(
          call(client, opcodes[kind], refused[kind](path || 'apps/zk')).error,
          errors.ok,
          path,
        )
      }
    }
    assert.equal(call(client, opcodes.create, create('/apps/zk', '', 2)).error, errors.noPermission)
    assert.equal(bench.copy.tree.revision, revision)
    assert.equal(call(client, opcodes.create, create('/apps/zk/', '', 2)).error, errors.ok)
  })

  it('ancestors list only the way to the subtrees, and their Stat hides the other keys', () => {
    const list = (path: string) => {
      const { body } = call(client, opcodes.getChildren, read(path))
      return body.list(() => body.text()).sort()
    }
    assert.deepEqual([list('/'), list('/apps')], [['apps', 'zookeeper'], ['zk']])
    const { error, body } = call(client, opcodes.exists, read('/apps'))
    assert.equal(error, errors.ok)
    const stat = Array.from({ length: 17 }, () => body.int())
    assert.deepEqual(stat.filter(Boolean), [1, 1])
    for (const opcode of [opcodes.exists, opcodes.getChildren]) {
      assert.equal(call(client, opcode, read('/locks')).error, errors.noPermission)
    }
  })

  it('getAcl answers for an ancestor, with a Stat that the other keys do not change', () => {
    const aclOf = (path: string) => {
      const { error, body } = call(client, opcodes.getAcl, pathOnly(path))
      assert.equal(error, errors.ok)
      const acl = body.list(() => [body.int(), body.text(), body.text()])
      return { acl, stat: Array.from({ length: 17 }, () => body.int()) }
    }
    const before = ['/', '/apps'].map(aclOf)
    assert.deepEqual(before[1]?.acl, [[31, 'world', 'anyone']])
    assert.deepEqual(before[1]?.stat.filter(Boolean), [1, 1])
    for (const path of ['/other', '/apps/other', '/apps']) {
      bench.operate({ type: 'set', path, value: Uint8Array.of(1) })
    }
    assert.deepEqual(['/', '/apps'].map(aclOf), before)
    for (const path of outside.filter((each) => each !== '/apps')) {
      assert.equal(call(client, opcodes.getAcl, pathOnly(path)).error, errors.noPermission, path)
    }
    assert.equal(call(client, opcodes.getAcl, pathOnly('/deep')).error, errors.noNode)
    assert.equal(call(client, opcodes.getAcl, pathOnly('/apps/zk')).error, errors.ok)
  })

  it("a client can repeat an ancestor's ACL, if that ACL lets it, and cannot change it", () => {
    const [owner, stranger] = [bench.connect(), bench.connect()]
    authenticate(owner, 'hadoop:word')
    const own: Entry = [31, 'auth', '']
    assert.equal(call(owner, opcodes.create, createWith('/deep', own)).error, errors.ok)
    bench.operate({ type: 'set', path: '/deep/other', value: Uint8Array.of(1) })
    const { revision } = bench.copy.tree
    const setAcl = (socket: Socket, path: string, [rights, scheme, id]: Entry, version = 0) =>
      call(socket, opcodes.setAcl, (out) =>
        out.text(path).int(1).int(rights).text(scheme).text(id).int(version),
      )
    const { error, body } = setAcl(owner, '/deep', own)
    assert.equal(error, errors.ok)
    assert.deepEqual(Array.from({ length: 17 }, () => body.int()).filter(Boolean), [])
    assert.equal(setAcl(owner, '/deep', own, 1).error, errors.badVersion)
    const open: Entry = [31, 'world', 'anyone']
    const refusals = [
      setAcl(owner, '/deep', open),
      setAcl(owner, '/apps', own),
      setAcl(owner, '/locks', open),
      setAcl(stranger, '/deep', own),
      call(stranger, opcodes.getAcl, pathOnly('/deep')),
    ]
    for (const reply of refusals) assert.equal(reply.error, errors.noPermission)
    assert.equal(bench.copy.tree.revision, revision)
  })

  it('clients create the missing parents of a subtree, and read the configuration as Curator does', () => {
    for (const path of ['/deep', '/deep/er', '/deep/er/tree']) {
      assert.equal(call(client, opcodes.exists, read(path)).error, errors.noNode)
      assert.equal(call(client, opcodes.create, create(path)).error, errors.ok)
    }
    assert.equal(call(client, opcodes.getData, read('/zookeeper/config', true)).error, errors.ok)
  })
})
