/**
 * Kinds of keys and transactions, as applications use them. docs/reference/keys.md defines their
 * behaviour.
 */
import assert from 'node:assert/strict'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { onEachThread } from '@quorate/test-support/each-thread'
import {
  bootstrapPeers,
  bytes,
  createPeer,
  leaderOf,
  stopAll,
  text,
  uniqueCluster,
} from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import {
  type Peer,
  pathSegment,
  QuorateError,
  TransactionFailedError,
  type WatchBatch,
} from 'quorate'

async function rejectionOf(promise: Promise<unknown>): Promise<QuorateError> {
  const error: unknown = await promise.then(
    () => assert.fail('it was not rejected'),
    (reason) => reason,
  )
  assert.ok(error instanceof QuorateError, String(error))
  return error
}

onEachThread('keys', function (worker) {
  this.timeout(30_000)
  let peers: Peer[]
  let peer: Peer
  let other: Peer

  before(async () => {
    peers = await bootstrapPeers(2, { cluster: uniqueCluster('keys'), worker })
    ;[peer, other] = peers as [Peer, Peer]
  })

  after(() => stopAll(peers))

  it('sequential keys sort in creation order, whichever peer creates them', async () => {
    const created: string[] = []
    for (let n = 0; n < 6; n++) {
      const { state } = n % 2 === 0 ? peer : other
      created.push((await state.create('/queue/job-', bytes(`${n}`), { sequential: true })).path)
    }
    const { names } = await peer.state.children('/queue')
    assert.deepEqual(
      names.map((name) => `/queue/${name}`),
      created,
    )
    const values = await Promise.all(created.map((path) => other.state.get(path)))
    assert.deepEqual(
      values.map((key) => text(key?.value)),
      ['0', '1', '2', '3', '4', '5'],
    )
  })

  it('a forced delete ignores a missing key, and says so with revision 0, in every view', async () => {
    for (const view of [peer.state, peer.state.text, other.state.json]) {
      const created = await other.state.text.set('/forced/key', '')
      const results = await Promise.all(
        [1, 2].map(() => view.delete('/forced/key', { force: true })),
      )
      assert.ok(results[0].revision > created.revision)
      assert.deepEqual(results[1], { revision: 0 })
      assert.equal(await peer.state.get('/forced/key'), undefined)
      for (const options of [undefined, { force: false }, { force: undefined }]) {
        await assert.rejects(view.delete('/forced/key', options), {
          code: 'ERR_QUORATE_KEY_MISSING',
        })
      }
    }
  })

  it('a forced delete still needs recursive for the keys below, and the version of a key that exists', async () => {
    const { state } = peer
    const force = true
    await state.text.set('/kept/a', '')
    assert.deepEqual(await state.delete('/kept', { force }), { revision: 0 })
    await assert.rejects(state.delete('/kept/a', { force, ifVersion: 2 }), {
      code: 'ERR_QUORATE_VERSION_MISMATCH',
    })
    await assert.rejects(state.delete('/kept', { force, recursive: true, ifVersion: 1 }), {
      code: 'ERR_QUORATE_VERSION_MISMATCH',
    })
    assert.deepEqual((await state.children('/kept')).names, ['a'])

    assert.notEqual((await state.delete('/kept', { force, recursive: true })).revision, 0)
    assert.deepEqual((await state.children('/kept')).names, [])
    assert.deepEqual(await state.delete('/kept', { force, recursive: true }), { revision: 0 })
    assert.deepEqual(await state.delete('/kept/a', { force, ifVersion: 1 }), { revision: 0 })
  })

  it('force hides no other error, and is no option of a transaction', async () => {
    const { state } = peer
    const signal = AbortSignal.abort()
    await assert.rejects(state.delete('/a', { force: true, signal }), { name: 'AbortError' })
    await assert.rejects(state.delete('a', { force: true }), { code: 'ERR_QUORATE_PATH' })
    await assert.rejects(state.delete('/a', { force: 'yes' }), /force must be/)
    for (const view of [state, state.json]) {
      assert.throws(() => view.transaction().delete('/a', { force: true }), /force/)
    }
  })

  it('a forced delete of a missing key is not reported as a failed write', async () => {
    const reported = []
    const listener = (message) => message.peer === peer.id && reported.push(message.isOk)
    subscribe('quorate:write', listener)
    await peer.state
      .delete('/never-there', { force: true })
      .finally(() => unsubscribe('quorate:write', listener))
    assert.deepEqual(reported, [true])
  })

  it('pathSegment makes a key of any text', async () => {
    const texts = ['', '.', '..', 'a/b', '\n', 'tea 🍵'.slice(0, 5), '茶'.repeat(2_000)]
    for (const each of texts) await peer.state.json.create(`/any/${pathSegment(each)}`, each)
    const { entries } = await other.state.json.entries('/any')
    assert.deepEqual(entries.map(({ value }) => value).sort(), texts.sort())
  })

  it('a container is deleted with its last child, and a watch sees both in one batch', async () => {
    await peer.state.create('/locks/a', bytes(''), { container: true })
    await other.state.create('/locks/a/holder', bytes(''), { ephemeral: true })
    await peer.state.sync()
    const watch = peer.state.watch('/locks', { recursive: true })
    await other.state.delete('/locks/a/holder')
    const { value } = await watch.next()
    const batch = value as WatchBatch | undefined
    assert.ok(batch?.type === 'changes')
    assert.deepEqual(
      batch.changes.map(({ type, path }) => `${type} ${path}`),
      ['delete /locks/a/holder', 'delete /locks/a'],
    )
    assert.equal(await peer.state.get('/locks/a'), undefined)
  })

  it('a recursive delete removes everything below a path, which need not be a key', async () => {
    for (const path of ['/tree/a/1', '/tree/a/2', '/tree/b']) await peer.state.set(path, bytes('x'))
    await peer.state.delete('/tree', { recursive: true })
    assert.deepEqual((await other.state.children('/tree')).names, [])
    const { code } = await rejectionOf(peer.state.delete('/tree', { recursive: true }))
    assert.equal(code, 'ERR_QUORATE_KEY_MISSING')
  })

  it('a transaction changes several keys in one revision', async () => {
    const { version } = await peer.state.set('/t/a', bytes('1'))
    const transaction = peer.state
      .transaction()
      .check('/t/a', { version })
      .set('/t/a', bytes('2'), { ifVersion: version })
      .create('/t/s-', bytes('s'), { sequential: true, ephemeral: true })
      .check('/t/none', { version: 0 })
    const { revision, keys } = await transaction.commit()
    assert.deepEqual(
      keys.map((key) => key.version),
      [undefined, 2, 1, undefined],
    )
    await other.state.sync()
    for (const path of ['/t/a', keys[2]?.path ?? '']) {
      assert.equal(other.state.local.get(path)?.revision, revision)
    }
  })

  it('a transaction that is refused changes nothing, and says why', async () => {
    await peer.state.set('/u/a', bytes('1'))
    const before = await peer.state.children('/u')
    const transaction = peer.state
      .transaction()
      .set('/u/b', bytes('b'))
      .delete('/u/a')
      .check('/u/a', { version: 7 })
    const error = await rejectionOf(transaction.commit())
    assert.ok(error instanceof TransactionFailedError)
    const { index, path, expected, actual } = error
    assert.deepEqual(
      { index, path, expected, actual },
      { index: 2, path: '/u/a', expected: 7, actual: 0 },
    )
    assert.deepEqual((await peer.state.children('/u')).names, before.names)
  })

  it('invalid arguments are rejected before anything is sent', async () => {
    const { state } = peer
    const refusals: [Promise<unknown> | (() => unknown), string][] = [
      [state.transaction().commit(), 'ERR_QUORATE_TRANSACTION_SIZE'],
      [state.create('/c', bytes(''), { ephemeral: true, container: true }), 'ERR_QUORATE_OPTION'],
      [state.create('/c', bytes(''), { ephemeral: true, ttlMs: 9 }), 'ERR_QUORATE_OPTION'],
      [() => state.transaction().create('/c', bytes(''), { ttlMs: 0 }), 'ERR_QUORATE_OPTION'],
      [() => state.transaction().check('/a', {} as never), 'ERR_QUORATE_OPTION'],
      [
        () => state.transaction().check('/a', { version: 1, revision: 1 } as never),
        'ERR_QUORATE_OPTION',
      ],
      [() => state.transaction().check('/a', { revision: -1 }), 'ERR_QUORATE_OPTION'],
      [
        () => state.transaction().set('/a', bytes(''), { signal: 1 } as never),
        'ERR_QUORATE_OPTION',
      ],
      [() => state.transaction().set('/a', bytes(''), null as never), 'ERR_QUORATE_OPTION'],
      [() => state.transaction().delete('a'), 'ERR_QUORATE_PATH'],
    ]
    const large = state.transaction()
    for (let n = 0; n < 3; n++) large.set(`/large/${n}`, new Uint8Array(2 ** 19))
    refusals.push([large.commit(), 'ERR_QUORATE_TRANSACTION_SIZE'])
    const long = state.transaction()
    for (let n = 0; n < 129; n++) long.check('/a', { version: 0 })
    refusals.push([long.commit(), 'ERR_QUORATE_TRANSACTION_SIZE'])
    for (const [attempt, code] of refusals) {
      const promise = typeof attempt === 'function' ? (async () => attempt())() : attempt
      assert.equal((await rejectionOf(promise)).code, code)
    }
  })
})

/** Measured by the leaders' clocks, which run at most 2 % faster than true time. */
const soonestMs = (ttlMs: number) => ttlMs / 1.02

describe('TTL keys', function () {
  this.timeout(30_000)
  let peers: Peer[]

  before(async () => {
    peers = await bootstrapPeers(3, { cluster: uniqueCluster('ttl') })
  })

  after(() => stopAll(peers))

  /** Resolves when this peer's replica shows the key as deleted. */
  async function deletion(peer: Peer, path: string): Promise<void> {
    for await (const batch of peer.state.watch(path)) {
      assert.ok(batch.type === 'changes')
      if (batch.changes.some((change) => change.type === 'delete' && change.path === path)) return
    }
  }

  it('expire if they are not set within their TTL, and every peer sees it', async () => {
    const [first, second] = peers as [Peer, Peer]
    const gone = Promise.all(peers.map((peer) => deletion(peer, '/ttl/a')))
    await first.state.create('/ttl/a', bytes('1'), { ttlMs: 1_500 })
    const key = await second.state.get('/ttl/a')
    assert.equal(key?.ttlMs, 1_500)
    const setAt = performance.now()
    await second.state.set('/ttl/a', bytes('2'))
    const renewed = await first.state.get('/ttl/a')
    assert.ok(Number(renewed?.expiresAt) > Number(key.expiresAt))
    await within('it expires', gone)
    assert.ok(performance.now() - setAt >= soonestMs(1_500))
    assert.equal(await first.state.get('/ttl/a'), undefined)
  })

  it('can be sequential, and can be created in transactions', async () => {
    const [first] = peers as [Peer]
    const { keys } = await first.state
      .transaction()
      .create('/ttl/s-', bytes(''), { sequential: true, ttlMs: 200 })
      .create('/ttl/stays', bytes(''))
      .commit()
    const path = keys[0]?.path ?? ''
    assert.match(path, /^\/ttl\/s-\d{16}$/)
    await until('it is gone', () => first.state.local.get(path) === undefined)
    const stays = await first.state.get('/ttl/stays')
    assert.deepEqual([stays?.ttlMs, stays?.expiresAt], [undefined, undefined])
  })

  it('never expire early across a leader change', async () => {
    const leader = await leaderOf(peers)
    const other = peers.find((peer) => peer !== leader) as Peer
    const createdAt = performance.now()
    await other.state.create('/ttl/b', bytes(''), { ttlMs: 1_000 })
    const gone = deletion(other, '/ttl/b')
    await leader.transferLeadership(other.id)
    await within('it expires under the new leader', gone)
    assert.ok(performance.now() - createdAt >= soonestMs(1_000))
    assert.notEqual((await leaderOf(peers)).id, leader.id)
  })
})

describe('limits that a cluster has agreed on', function () {
  this.timeout(30_000)
  const limits = { pathBytes: 40, valueBytes: 100, transactionSteps: 2, storeBytes: 1_300 }
  const cluster = uniqueCluster('limits')
  const peers: Peer[] = []

  before(async () => {
    peers.push(...(await bootstrapPeers(2, { cluster, limits })))
  })

  after(() => stopAll(peers))

  it('are checked at the caller, and the error names the limit and the size', async () => {
    const { state } = peers[0] as Peer
    const value = await rejectionOf(state.set('/a', new Uint8Array(101)))
    assert.equal(value.code, 'ERR_QUORATE_VALUE_SIZE')
    assert.deepEqual(value.data, { path: '/a', size: 101, limit: 100 })
    const path = await rejectionOf(state.get(`/${'x'.repeat(40)}`))
    assert.match(path.message, /at most 40 bytes, got 41/)
    const long = state.transaction()
    for (const name of ['/a', '/b', '/c']) long.check(name, { version: 0 })
    const steps = await rejectionOf(long.commit())
    assert.equal(steps.code, 'ERR_QUORATE_TRANSACTION_SIZE')
    assert.match(steps.message, /1 to 2 steps, got 3/)
  })

  it('a full store rejects writes that would grow it, and accepts them once there is space', async () => {
    const [first, second] = peers as [Peer, Peer]
    for (const name of ['/a', '/b']) await first.state.set(name, new Uint8Array(100))
    await second.state.sync()
    const { store } = second.inspect() as { store: { bytes: number; bytesAtMost: number } }
    const full = await rejectionOf(second.state.create('/c', new Uint8Array(100)))
    assert.equal(full.code, 'ERR_QUORATE_STORE_FULL')
    const oneMore = (store.bytes / 2) * 3
    assert.deepEqual(full.data, { size: oneMore, limit: 1_300 })
    assert.equal(store.bytesAtMost, 1_300)
    const both = second.state.transaction().set('/c', new Uint8Array(100))
    assert.equal((await rejectionOf(both.commit())).code, 'ERR_QUORATE_STORE_FULL')
    await both.delete('/a').commit()
    assert.notEqual(await first.state.get('/c'), undefined)
    assert.equal(await first.state.get('/a'), undefined)
  })

  it('a peer with different limits adopts those of the cluster, and warns', async () => {
    const warnings: string[] = []
    const logger = {
      ...console,
      debug() {},
      info() {},
      warn: (one) => warnings.push(one.difference),
    }
    const other = await createPeer({ cluster, limits: { ...limits, storeBytes: 2_000 }, logger })
    peers.push(other)
    await within('the other one is ready', other.ready())
    assert.equal(other.inspect().settings.limits.storeBytes, 1_300)
    assert.deepEqual(warnings.filter(Boolean), ['storeBytes is 2000 here and 1300 in the cluster'])
  })
})
