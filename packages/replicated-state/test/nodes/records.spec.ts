/** Node records, strict steps and leases in a copy, and in its snapshots. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { type LeaseAction, type Operation, StateCopy, type StrictStep } from '../../src/index.ts'
import { atOnce } from '../../src/kv/sliced.ts'
import { deletedKeysPerTurn } from '../../src/limits.ts'
import { decodeSnapshot } from '../../src/snapshot/reader.ts'
import { encodeSnapshot } from '../../src/snapshot/snapshot.ts'
import { decodeEntry, encodeEntry } from '../../src/wire/entry-codec.ts'
import { configuration } from '../support/harness.ts'

const value = Uint8Array.of(1)
const by = { epoch: 1, lease: 4, attachment: 1 }

/** The key `/old/key` is from before the records, and entry 4 opens a gateway's lease. */
class Log {
  readonly copy = new StateCopy()
  time = 0
  #sequence = 0
  #serial = 0

  constructor() {
    const session = { peer: 'a', boot: { counter: 1, nonce: 'n' }, number: 1 }
    this.copy.apply({ type: 'configuration', term: 0, configuration })
    this.copy.apply({ type: 'open-session', term: 1, session })
    this.operate({ type: 'set', path: '/old/key', value })
    this.lease({ type: 'open', secret: 's', timeoutMs: 4_000, wallMs: 1_000 })
  }

  operate(operation: Operation) {
    const sequence = ++this.#sequence
    const bytes = encodeEntry({
      type: 'operation',
      term: 1,
      session: 2,
      sequence,
      acknowledged: 0,
      operation,
      time: this.time,
    })
    const { entry } = decodeEntry(bytes) ?? assert.fail('the entry cannot be read')
    const batch = atOnce(this.copy.applyInSlices(entry, 1))
    const events = batch?.nodes?.map(({ type, path }) => `${type} ${path}`)
    return { events, outcome: this.copy.sessions.get(2)?.outcome(sequence) }
  }

  lease(action: LeaseAction) {
    const { outcome } = this.operate({ type: 'lease', action })
    return outcome?.ok ? outcome.lease : undefined
  }

  write(...steps: StrictStep[]) {
    return this.lease({
      type: 'write',
      by,
      serial: ++this.#serial,
      wallMs: 2_000,
      identities: [],
      steps,
    })
  }

  expireAt(time: number): string[] {
    this.time = time
    return (
      this.copy.apply({ type: 'expire-keys', term: 1, time })?.changes.map(({ path }) => path) ?? []
    )
  }
}

function create(path: string, more: Partial<StrictStep & { type: 'create' }> = {}): StrictStep {
  const plain = { isNull: false, acl: [], ephemeral: false, sequential: false, container: false }
  return { type: 'create', path, value, ...plain, ttlMs: 0, ...more }
}

/** A state with every new field of a snapshot. */
function filled(): StateCopy {
  const log = new Log()
  const acl = [{ rights: 1, scheme: 'digest', id: 'name:hash' }]
  log.write(
    create('/box', { container: true }),
    create('/box/n-', { sequential: true, ephemeral: true, isNull: true, acl }),
  )
  log.write(create('/box'))
  return log.copy
}

describe('data on the root', () => {
  const set = { path: '/', value, isNull: false, version: -1 }

  it('takes a revision and an event, is no key, and survives a snapshot', () => {
    const log = new Log()
    const { tree, records } = log.copy
    const [revision, size] = [tree.revision, tree.size]
    const stat = log.write({ ...set, type: 'set-root' })?.nodes?.[0]?.stat
    assert.deepEqual([stat?.changed, stat?.dataChanges, stat?.dataBytes], [revision + 1, 1, 1])
    assert.deepEqual([tree.revision, tree.size], [revision + 1, size])
    log.write(create('/child'))
    assert.deepEqual(decodeSnapshot(encodeSnapshot(log.copy))?.records.of('/').data, value)
    log.write({ ...set, type: 'set-root', value: new Uint8Array(0) })
    assert.equal(decodeSnapshot(encodeSnapshot(log.copy))?.records.of('/').data?.length, 0)
    log.write({ ...set, type: 'set-root', isNull: true })
    assert.equal(records.of('/').data, undefined)
  })

  it('stays as it was if a later step fails', () => {
    const log = new Log()
    assert.equal(log.write({ ...set, type: 'set-root' }, create('/no/parent'))?.refusal, 'no-node')
    assert.equal(log.copy.records.of('/').data, undefined)
  })

  it('is still refused to the step that 0.2.0 submits', () => {
    assert.equal(new Log().write({ ...set, type: 'set' })?.refusal, 'bad-path')
  })
})

describe('a large multi', () => {
  it('is applied in slices, between which a snapshot shows none of it', () => {
    const { copy } = new Log()
    const steps = Array.from({ length: 5_000 }, (_, i) => create(`/old/${i}`, { ephemeral: true }))
    const action = { type: 'write', by, serial: 1, wallMs: 2_000, identities: [], steps } as const
    const operation = { type: 'lease', action } as const
    const ids = { term: 1, session: 2, sequence: 3, acknowledged: 0 }
    const entry = { type: 'operation', ...ids, operation } as const
    assert.ok(copy.countImplied(entry) > deletedKeysPerTurn)
    const before = encodeSnapshot(copy)
    const work = copy.applyInSlices(entry, deletedKeysPerTurn)
    let pauses = 0
    for (; work.next().done !== true; pauses++) assert.deepEqual(encodeSnapshot(copy), before)
    assert.equal(pauses, 4)
    assert.equal(copy.tree.countBelow('/'), 5_002)
  })
})

describe('node records', () => {
  it('native writes report implicit parents as nodes that come and go', () => {
    const log = new Log()
    assert.deepEqual(log.operate({ type: 'set', path: '/a/b', value }).events, [
      'created /a',
      'children-changed /',
      'created /a/b',
      'children-changed /a',
    ])
    assert.deepEqual(log.operate({ type: 'delete', path: '/a/b' }).events, [
      'deleted /a/b',
      'children-changed /a',
      'deleted /a',
      'children-changed /',
    ])
  })

  it('a recursive delete leaves no record behind', () => {
    const log = new Log()
    for (const path of ['/a/b/c/d', '/a/b/e', '/a/b']) log.operate({ type: 'set', path, value })
    const { events } = log.operate({ type: 'delete', path: '/a/b', recursive: true })
    assert.equal(events?.filter((event) => event.startsWith('deleted')).length, 5)
    assert.deepEqual(
      log.copy.records.list().map(({ path }) => path),
      ['/'],
    )
  })

  it('a version keeps growing when a key becomes an implicit parent and a key again', () => {
    const log = new Log()
    log.operate({ type: 'set', path: '/old', value })
    log.operate({ type: 'delete', path: '/old' })
    const outcome = log.write({ type: 'set', path: '/old', value, isNull: false, version: 2 })
    assert.equal(outcome?.nodes?.[0]?.stat?.dataChanges, 3)
  })

  it('sequential names count the children from before the records', () => {
    assert.equal(new Log().write(create('/old/n-', { sequential: true }))?.nodes?.[0]?.sequence, 1)
  })

  it('a refused write changes neither keys nor records', () => {
    const log = new Log()
    const outcome = log.write(create('/a', { ephemeral: true }), create('/a/b'))
    assert.deepEqual(outcome, { refusal: 'ephemeral-parent', step: 1 })
    const { tree, records, leases } = log.copy
    assert.deepEqual([tree.size, records.list(), leases.get(4)?.keys.size], [1, [], 0])
  })

  it('a container waits for its first child, and a TTL node for its last', () => {
    const log = new Log()
    log.write(
      create('/box', { container: true }),
      create('/ttl', { ttlMs: 10 }),
      create('/ttl/child'),
    )
    assert.deepEqual(log.expireAt(61_000), [])
    log.write(
      create('/box/a'),
      ...['/box/a', '/ttl/child'].map((path) => ({ type: 'delete', path, version: -1 }) as const),
    )
    assert.deepEqual(log.expireAt(122_000), ['/ttl', '/box'])
  })
})

describe('leases in a copy', () => {
  it('an attach needs the secret, and fences the previous holder', () => {
    const log = new Log()
    assert.equal(
      log.lease({ type: 'attach', lease: 4, secret: 'x', timeoutMs: 0 })?.refusal,
      'lease-ended',
    )
    assert.equal(
      log.lease({ type: 'attach', lease: 4, secret: 's', timeoutMs: 0 })?.granted?.attachment,
      2,
    )
    assert.equal(log.write(create('/late'))?.refusal, 'lease-moved')
  })

  it('a recovery ends the use of earlier leases, and keeps the zxids of earlier revisions', () => {
    const log = new Log()
    log.copy.apply({
      type: 'configuration',
      term: 1,
      configuration: { ...configuration, epoch: 2 },
    })
    assert.equal(
      log.lease({ type: 'attach', lease: 4, secret: 's', timeoutMs: 0 })?.refusal,
      'lease-ended',
    )
    assert.equal(log.write(create('/late'))?.refusal, 'lease-ended')
    assert.deepEqual(
      [1, 2].map((revision) => log.copy.records.zxidOf(revision)),
      [1n, 2n ** 48n + 2n],
    )
  })

  it('a stored snapshot with leases, records and outcomes opens whole', () => {
    // Never regenerate this file: it pins the format.
    const stored = Buffer.from(
      readFileSync(new URL('snapshot.base64', import.meta.url), 'utf8'),
      'base64',
    )
    const [read, expected] = [decodeSnapshot(stored) ?? assert.fail('it cannot be read'), filled()]
    assert.deepEqual(encodeSnapshot(read), encodeSnapshot(expected))
    assert.deepEqual(read.records.list(), expected.records.list())
    assert.deepEqual([...read.leases.alive()], [...expected.leases.alive()])
    const outcomes = ({ sessions }: StateCopy) => [...(sessions.get(2)?.outcomes ?? [])]
    assert.deepEqual(outcomes(read), outcomes(expected))
  })
})

describe('a put on a ZooKeeper node', () => {
  it('takes an ephemeral node from its lease as a change of data, also in a snapshot', () => {
    const log = new Log()
    log.write(create('/a', { ephemeral: true }))
    const { events } = log.operate({ type: 'put', path: '/a', value, lifetime: 'session' })
    assert.deepEqual(events, ['changed /a'])
    for (const copy of [decodeSnapshot(encodeSnapshot(log.copy)), log.copy]) {
      assert.ok(copy !== undefined)
      copy.apply({ type: 'end-lease', term: 1, lease: by.lease })
      assert.equal(copy.records.statOf(copy.records.of('/a')).owner, 2)
      copy.apply({ type: 'end-session', term: 1, session: 2, isClosing: true })
      assert.equal(copy.tree.has('/a'), false)
    }
  })

  it('makes a container expire by its new TTL, although it never had a child', () => {
    const log = new Log()
    log.write(create('/a', { container: true }))
    log.operate({ type: 'put', path: '/a', value, lifetime: 100 })
    assert.deepEqual(log.expireAt(100), [])
    assert.deepEqual(log.expireAt(101), ['/a'])
  })
})
