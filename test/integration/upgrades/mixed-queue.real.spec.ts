/** A queue beside the real code of 0.10.0, and through a rolling upgrade from it. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import * as current from '@quorate/recipes'
import { createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { secret, useRelease } from '@quorate/test-support/released'
import { until, within } from '@quorate/test-support/until'
import { Registry } from 'prom-client'
import { prometheusMetrics } from 'quorate/metrics'
import { envOf, start } from '../command/run.ts'

const unsupported = { code: 'ERR_QUORATE_FEATURE_UNSUPPORTED' }
const exists = { code: 'ERR_QUORATE_ITEM_EXISTS' }
const ignore = () => {}

describe('a queue with peers of 0.10.0', function () {
  this.timeout(120_000)
  const release = useRelease('0.10.0')
  let released: { createPeer: typeof createPeer; queue: typeof current.queue }
  const upgraded = { createPeer, queue: current.queue }

  before(async () => {
    released = { ...(await import(release.quorate())), ...(await import(release.recipes())) }
  })

  function optionsOf(warnings: string[] = []) {
    const warn = (_, text) => void warnings.push(text)
    const logger = { debug: ignore, info: ignore, warn, error: ignore }
    const timing = { sessionTimeoutMs: 15_000 }
    return {
      cluster: uniqueCluster('mixed-queue'),
      secret,
      transport: 'tcp',
      timing,
      logger,
    } as const
  }

  describe('at an upgraded peer', () => {
    const warnings: string[] = []
    let [old, peer] = []
    const open = (name, options = {}) => [
      current.queue(peer, name, options).text,
      released.queue(old, name, options).text,
    ]
    const listed = async (jobs) =>
      (await jobs.list()).map(({ state, id, value }) => `${state} ${id} ${value}`)

    const command = (args, input?) =>
      start({ ...envOf(peer), QUORATE_SECRET: secret }, args, input).done

    before(async () => {
      const options = optionsOf(warnings)
      old = await released.createPeer({ ...options, name: 'old-1', bootstrap: { expect: 1 } })
      await within('the old peer bootstraps', old.ready(), 30_000)
      peer = await createPeer(options)
      await within('the new peer joins', peer.ready(), 30_000)
    })

    after(() => stopAll([peer, old].filter(Boolean)))

    it('puts in order, and shares its ids with the old peer', async () => {
      const [mine, theirs] = open('ids')
      await Promise.all([mine.put('a', { id: 'a/1' }), mine.put('b'), mine.put('x', { id: 'a/1' })])
      await theirs.put('c', { id: 'c' })
      await mine.put('d', { id: 'd', delayMs: 3_600_000, ifExists: 'fail' })
      await assert.rejects(mine.put('x', { id: 'c', ifExists: 'fail' }), exists)
      for (const id of ['a/1', 'd'])
        await assert.rejects(theirs.put('x', { id, ifExists: 'fail' }), exists)
      const items = ['waiting a/1 a', 'waiting undefined b', 'waiting c c', 'delayed d d']
      assert.deepEqual(await listed(theirs), items)
      await (await theirs.take()).done()
      await mine.put('again', { id: 'a/1', ifExists: 'ignore' })
      assert.equal((await theirs.get('a/1')).value, 'again')
    })

    it('replaces a waiting, a delayed, an active and a failed item', async () => {
      const [mine, theirs] = open('replaced')
      await theirs.put('old', { id: 'failed' })
      const worker = theirs.process(() => assert.fail('boom'), { attempts: 1 })
      await until('it has failed', async () => (await theirs.failed()).length === 1)
      await worker.stop()
      for (const id of ['active', 'waiting', 'last']) await theirs.put('old', { id })
      await theirs.put('old', { id: 'delayed', delayMs: 3_600_000 })
      const active = await theirs.take()
      assert.deepEqual(await mine.counts(), { waiting: 2, delayed: 1, active: 1, failed: 1 })
      for (const id of ['waiting', 'delayed', 'active'])
        await mine.put('new', { id, ifExists: 'replace' })
      for (const id of ['failed', 'active', 'last']) await mine.put('newer', { id })
      assert.deepEqual(await listed(mine), await listed(theirs))
      assert.equal((await mine.get('active')).value, 'old')
      await active.done()
      assert.deepEqual(await listed(theirs), [
        'waiting waiting new',
        'waiting last old',
        'waiting delayed new',
        'waiting failed newer',
        'waiting active newer',
      ])
    })

    it('shares a capacity with the old producer', async () => {
      const [mine, theirs] = open('small', { capacity: 3 })
      const tries = [mine, theirs].flatMap((jobs) => ['a', 'b', 'c'].map((one) => jobs.tryPut(one)))
      assert.equal((await Promise.all(tries)).filter(Boolean).length, 3)
      const putting = mine.put('d')
      await (await theirs.take()).done()
      await within('the put has space', putting)
      assert.deepEqual(await mine.count(), { waiting: 3, taken: 0 })
    })

    it('rejects the other calls, and the new options', async () => {
      const [mine, theirs] = open('others')
      await theirs.put('a', { id: 'a' })
      for (const call of [
        () => mine.tryTake(),
        () => mine.retry('a'),
        () => mine.remove('a'),
        () => mine.pause(),
        () => mine.resume(),
        () => mine.clear(),
        () => mine.put('b', { group: 'g' }),
        () => mine.put('b', { priority: 1 }),
        () => mine.put('b', { transaction: peer.state.text.transaction().set('/b', '') }),
        () => mine.setSchedule('s', 'b', { schedule: '0 2 * * *' }),
      ])
        await assert.rejects(call(), unsupported, `${call}`)
      assert.deepEqual(await listed(theirs), ['waiting a a'])
    })

    it('is saved in a format that 0.10.0 reads, and is not restored before the upgrade ends', async () => {
      await open('saved')[0].put('a')
      const { bytes, stdout } = await command(['backup', '-'])
      assert.match(stdout, /^\{"format":"quorate-backup","version":1,.*queues\/saved\/items/s)
      const { stderr } = await command(['restore', '-', '--replace'], bytes)
      assert.match(stderr, /upgrade or remove old-1; nothing has changed/)
    })

    it('waits with its worker and take, warns, and is a problem for doctor', async () => {
      const [mine, theirs] = open('unserved')
      await mine.put('a')
      await using _worker = mine.process(() => assert.fail('it must wait'))
      await assert.rejects(mine.take({ signal: AbortSignal.timeout(300) }), {
        name: 'TimeoutError',
      })
      await until('it warns', () => warnings.some((text) => /unserved.*old-1/.test(text)))
      const { code, stdout } = await command(['doctor'])
      assert.notEqual(code, 0)
      assert.match(
        stdout,
        /^versions: upgraded workers wait.*unserved.*\n +Fix: upgrade old-1 now/m,
      )
      const registry = new Registry()
      using _metrics = prometheusMetrics(peer, { registry })
      const lacksWorker = /^quorate_queue_lacks_worker\{.*"unserved".* 1$/m
      await until('the gauge is set', async () => lacksWorker.test(await registry.metrics()))
      assert.match(await registry.metrics(), /^quorate_queue_items\{.*"unserved".*"waiting".* 1$/m)
      assert.deepEqual(await listed(theirs), ['waiting undefined a'])
    })
  })

  it('has every item once and in order after a rolling upgrade under load', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-mixed-queue-'))
    const options = { ...optionsOf(), bootstrap: { expect: 3 } }
    const [put, handled, tokens] = [[], [], []]
    const running = new Set()
    /** A worker that stops gives back the items that it has just claimed, so later ones can overtake them. */
    const [unhandled, mayBeGivenBack] = [new Set(), new Set()]

    async function startReplica(code, name) {
      const storage = { directory: join(folder, name) }
      const peer = await code.createPeer({ ...options, name, storage })
      running.add(peer)
      await within(`${name} is ready`, peer.ready(), 40_000)
      const jobs = code.queue(peer, 'jobs').text
      const producer = `${code === released ? 'old' : 'new'}-${name}`
      const worker = jobs.process(
        ({ value, attempt, fencingToken }) => {
          if (value.endsWith('7') && attempt === 1) throw new Error('once')
          unhandled.delete(value)
          handled.push({ value, attempt, by: producer })
          tokens.push([code, fencingToken])
        },
        { concurrency: 10, backoffMs: 300 },
      )
      let [count, isPutting] = [0, true]
      const putOne = async () => {
        const value = `${producer} ${count++}`
        unhandled.add(value)
        const delay = value.endsWith('9') && { delayMs: 200 }
        await jobs.put(value, { ...(count % 2 && { id: value, ifExists: 'fail' }), ...delay })
        put.push(value)
      }
      const putting = (async () => {
        while (isPutting) await Promise.all([putOne(), putOne(), putOne(), setTimeout(20)])
      })()
      const stopPutting = () => {
        isPutting = false
        return putting
      }
      const stop = async () => {
        await stopPutting()
        const before = handled.length
        await worker.stop()
        for (const value of unhandled) mayBeGivenBack.add(value)
        for (const { value } of handled.slice(before)) mayBeGivenBack.add(value)
        await peer.stop()
      }
      return { name, jobs, stopPutting, stop }
    }

    const untilMore = (what, list) => {
      const wanted = list.length + 150
      return until(what, () => list.length > wanted, 40_000)
    }
    try {
      const replicas = await Promise.all(['a', 'b', 'c'].map((one) => startReplica(released, one)))
      for (const [i, { name, stop }] of replicas.entries()) {
        await untilMore('the old workers work', handled)
        assert.deepEqual(
          tokens.filter(([code]) => code === upgraded),
          [],
        )
        await stop()
        await untilMore('the puts go on', put)
        replicas[i] = await startReplica(upgraded, name)
      }
      await untilMore('the new workers work', handled)
      for (const replica of replicas) await replica.stopPutting()
      const isEmpty = async () => Object.values(await replicas[0].jobs.counts()).every((n) => !n)
      await until('the queue is empty', isEmpty, 40_000)
    } finally {
      await stopAll([...running])
      rmSync(folder, { recursive: true })
    }
    assert.deepEqual(handled.map(({ value }) => value).sort(), put.sort())
    for (const { value, attempt } of handled) assert.equal(attempt, value.endsWith('7') ? 2 : 1)
    const prompt = handled.filter(({ value }) => !/[79]$/.test(value) && !mayBeGivenBack.has(value))
    assert.ok(prompt.length > handled.length / 2)
    const pairOf = ({ value, by }) => `${value.split(' ')[0]} ${by}`
    for (const items of Map.groupBy(prompt, pairOf).values()) {
      const numbers = items.map(({ value }) => Number(value.split(' ')[1]))
      assert.deepEqual(
        numbers,
        numbers.toSorted((a, b) => a - b),
      )
    }
    const tokensOf = (code) => tokens.filter(([one]) => one === code).map(([, token]) => token)
    const lastOld = tokensOf(released).sort((a, b) => Number(b - a))[0]
    assert.ok(tokensOf(upgraded).length > 150 && tokensOf(upgraded).every((one) => one > lastOld))
  })
})
