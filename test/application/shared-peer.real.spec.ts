import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { mayBeWorker } from '@quorate/test-support/each-thread'
import { trackPeer } from '@quorate/test-support/leftovers'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { type Peer, type PeerOptions, sharedPeer } from 'quorate'
import { leaderElection, queue, scheduler, shards } from 'quorate/recipes'
import { exampleStarter } from '../examples/example-process.ts'

describe('sharedPeer', function () {
  this.timeout(60_000)
  let options: PeerOptions
  let peer: Peer
  let warnings: string[]
  const start = exampleStarter()
  const shared = async (more: Partial<PeerOptions> = {}) =>
    trackPeer(await sharedPeer({ ...options, ...more }))
  const aborted = (signal: AbortSignal) => signal.aborted || once(signal, 'abort')

  beforeEach(async () => {
    warnings = []
    const warn = (_: object, text: string) => void warnings.push(text)
    const logger = { debug() {}, info() {}, warn, error: warn }
    const alone = { bootstrap: { expect: 1 }, discovery: { lan: false } }
    options = { cluster: uniqueCluster('shared'), ...alone, logger }
    peer = await shared()
    await peer.ready()
  })

  afterEach(() => peer.stop())

  it('starts one new peer for all callers after a stop', async () => {
    assert.equal(await shared(), peer)
    const stopped = peer
    void stopped.stop()
    const [one, other] = await Promise.all([1, 2].map(() => shared({ worker: mayBeWorker })))
    peer = one as Peer
    assert.notEqual(one, stopped)
    assert.equal(one, other)
    assert.deepEqual(warnings, [])
  })

  it('warns once for each topic whose handler is replaced', async () => {
    const { json } = peer.messages
    json.handle('stopped', () => {}).stop()
    json.handle('stopped', () => {})
    for (const version of [1, 2, 3])
      for (const topic of ['a', 'b']) json.handle(topic, () => version)
    assert.equal(await json.request(peer.id, 'a', null), 3)
    assert.deepEqual(
      warnings.map((text) => /replaces .* "(.+)"/.exec(text)?.[1]),
      ['a', 'b'],
    )
  })

  it('tries again after a failed start', async () => {
    const cluster = uniqueCluster('failed')
    const listen = { port: Number(peer.address.split(':')[1]) }
    await assert.rejects(shared({ cluster, listen }), { code: 'ERR_QUORATE_ADDRESS_IN_USE' })
    await using next = await shared({ cluster })
    await next.ready()
  })

  it('keeps the peer when options change, warns once, and refuses invalid ones', async () => {
    for (const priority of [1, 2]) assert.equal(await shared({ priority }), peer)
    assert.equal(warnings.length, 1)
    assert.match(warnings.join(), /ignores the changed options priority,/)
    await assert.rejects(shared({ priority: 0.5 }), { code: 'ERR_QUORATE_OPTION' })
  })

  it('takes a path and its long form for the same storage', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'quorate-shared-'))
    try {
      const cluster = uniqueCluster('stored')
      await using stored = await shared({ cluster, storage: directory })
      assert.equal(await shared({ cluster, storage: { directory } }), stored)
      assert.deepEqual(warnings, [])
    } finally {
      rmSync(directory, { recursive: true })
    }
  })

  it('replaces a named whileLeading once it has returned, and leaves its promise pending', async () => {
    const events = []
    const gate = Promise.withResolvers<void>()
    const load = (edit, name = 'work') => {
      const work = async ({ signal }) => {
        events.push(`start ${edit}`)
        await aborted(signal)
        await gate.promise
        events.push(`end ${edit}`)
      }
      return peer.whileLeading(work, { name }).catch(({ code }) => events.push(code) && code)
    }
    const calls = [load(1)]
    await until('the first runs', () => events.length === 1)
    calls.push(load(2), load(3), load('other', 'other'))
    await until('the other name runs', () => events.length > 1)
    gate.resolve()
    await until('the latest runs', () => events.includes('start 3'))
    assert.deepEqual([events, warnings], [['start 1', 'start other', 'end 1', 'start 3'], []])
    await peer.stop()
    assert.deepEqual(await Promise.all(calls), Array(4).fill('ERR_QUORATE_STOPPED'))
  })

  it('keeps a whileLeading that is unnamed or inside a job, and warns of the former once', async () => {
    const signals = []
    const load = (more?) => void peer.whileLeading(({ signal }) => signals.push(signal), more)
    await peer.jobs.call(() => [load({ name: 'a' }), load({ name: 'a' }), load()])
    load()
    assert.deepEqual(warnings, [])
    load()
    load()
    await until('all run', () => signals.length === 6)
    assert.ok(signals.every((signal) => !signal.aborted))
    assert.equal(warnings.length, 1)
    assert.match(warnings[0], /second whileLeading without a name/)
  })

  it('lets a scheduled run finish, and then runs only the latest scheduler', async () => {
    const runs: string[] = []
    const finish = Promise.withResolvers<void>()
    const schedule = '* * * * * *'
    const first = scheduler(peer, 'a', {
      schedule,
      async run({ signal }) {
        runs.push('first')
        await finish.promise
        runs.push(`aborted: ${signal.aborted}`)
      },
    })
    await until('the first runs', () => runs.length > 0)
    for (const name of ['second', 'third']) {
      scheduler(peer, 'a', { schedule, run: () => runs.push(name) })
    }
    await peer.state.sync()
    finish.resolve()
    await until('another runs', () => runs.length > 2)
    assert.deepEqual(runs.slice(0, 3), ['first', 'aborted: false', 'third'])
    assert.equal(first.signal.reason.code, 'ERR_QUORATE_RELEASED')
    assert.doesNotMatch(warnings.join(), /already has/)
  })

  it("gives a queue's items to the latest worker only", async () => {
    const handled: string[] = []
    for (const [i, name] of ['old', 'new', 'newest'].entries()) {
      queue(peer, 'q').text.process(() => handled.push(name))
      for (const _ of [1, 2]) await queue(peer, 'q').text.put('item')
      await until('both items are handled', () => handled.length === 2 * (i + 1))
    }
    assert.deepEqual(handled, ['old', 'old', 'new', 'new', 'newest', 'newest'])
  })

  it("ends an election's function before the next starts, and does not reject its run", async () => {
    const steps: string[] = []
    const lead = (name: string) =>
      leaderElection(peer, 'e').run(async ({ signal }) => {
        steps.push(`${name} starts`)
        await aborted(signal)
        steps.push(`${name} ends`)
      })
    const first = lead('old')
    await until('the old one leads', () => steps.length > 0)
    void lead('skipped')
    void lead('new')
    await until('the new one leads', () => steps.length > 2)
    assert.deepEqual(steps, ['old starts', 'old ends', 'new starts'])
    await peer.stop()
    await assert.rejects(first, { code: 'ERR_QUORATE_STOPPED' })
  })

  it('moves all shards to the latest function, also with another count', async () => {
    const owned = new Set<string>()
    for (const count of [2, 3]) {
      void shards(peer, 's', { count }).run(async ({ shard, signal }) => {
        owned.add(`${shard} of ${count}`)
        await aborted(signal)
        owned.delete(`${shard} of ${count}`)
      })
      await until('it owns all', () => owned.size === count)
    }
    assert.deepEqual([...owned].sort(), ['0 of 3', '1 of 3', '2 of 3'])
  })

  it('does not replace a job that another job starts', async () => {
    let busy = 0
    void shards(peer, 's', { count: 2 }).run(async ({ signal }) => {
      await using _ = queue(peer, 'q').text.process(() => {
        busy++
        return aborted(signal)
      })
      await aborted(signal)
    })
    for (const _ of [1, 2]) await queue(peer, 'q').text.put('item')
    await until('both workers have an item', () => busy === 2)
  })

  describe('without it', () => {
    it('a second scheduler of a name causes a warning, unless the first was stopped', async () => {
      await using plain = await createPeer({ ...options, cluster: uniqueCluster('plain') })
      const job = { schedule: '@yearly', run() {} }
      void scheduler(plain, 'a', job).stop()
      const second = scheduler(plain, 'a', job)
      assert.deepEqual(warnings, [])
      scheduler(plain, 'a', job)
      assert.match(warnings.join(), /^schedule a already has a scheduler on this peer/)
      assert.equal(second.signal.aborted, false)
    })

    it('the same peer again causes one warning, and a cluster in one process none', async () => {
      const program = `
        const { createPeer } = await import(${JSON.stringify(import.meta.resolve('quorate'))})
        process.stderr.write = (text) => process.stdout.write(text)
        const options = { cluster: '${uniqueCluster('again')}', bootstrap: { expect: 2 } }
        const peers = [await createPeer(options), await createPeer(options)]
        await Promise.all(peers.map((peer) => peer.ready()))
        const named = (name) => createPeer({ cluster: options.cluster, name })
        await (await named('a')).stop()
        await named('a')
        await named('b')
        console.log('again')
        await named('b')
        await named('a')
        process.exit()`
      const app = start('--no-warnings', '--input-type=module', '--eval', program)
      await app.ends()
      assert.match(app.output, /^again\n.*already has a peer named b; .*sharedPeer.*\n$/)
    })
  })
})
