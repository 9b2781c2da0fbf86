/** The Express example in three processes, through HTTP. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { ExampleProcess } from './example-process.ts'

const program = 'examples/express/src/main.ts'
const [limit, windowMs] = [20, 2_000]
/** The guide states 5 s. The rest is for a busy machine. */
const maxFailureMs = 7_000

interface Replica {
  readonly process: ExampleProcess
  readonly url: string
}

async function send({ url }: Replica, method: string, path: string, cookie = '', body?) {
  const response = await fetch(url + path, { method, headers: { cookie }, body, duplex: 'half' })
  const { status, headers } = response
  const text = await response.text()
  return { status, headers, json: text.startsWith('{') ? JSON.parse(text) : undefined }
}

async function logIn(replica: Replica, user: string): Promise<string> {
  const { status, headers } = await send(replica, 'POST', `/login/${encodeURIComponent(user)}`)
  assert.equal(status, 204)
  return headers.get('set-cookie').split(';')[0]
}

/** Resolves when the replica has loaded the session. The function that it returns ends the request. */
async function startUpload(replica: Replica, user: string, cookie: string) {
  const { readable, writable } = new TransformStream()
  const writer = writable.getWriter()
  const response = send(replica, 'POST', '/basket', cookie, readable)
  await writer.write(Buffer.from('\n'))
  await replica.process.prints(`Receiving a list from "${user}"`)
  return async (list: string) => {
    await writer.write(Buffer.from(`${list}\n`))
    await writer.close()
    return await response
  }
}

describe('the Express example', function () {
  this.timeout(90_000)
  const started: ExampleProcess[] = []
  let folder: string
  let env: NodeJS.ProcessEnv
  let replicas: Replica[]

  const healthOf = async (replica: Replica) => (await send(replica, 'GET', '/readyz')).json

  async function start(): Promise<Replica> {
    const process = new ExampleProcess({ program, env })
    started.push(process)
    await process.prints(/Listening on \S+\n/)
    const replica = { process, url: /Listening on (\S+)/.exec(process.output)[1] }
    await until('the replica is ready', async () => (await healthOf(replica)).isReady, 40_000)
    return replica
  }

  const allVote = () =>
    until(
      'all three vote',
      async () => (await Promise.all(replicas.map(healthOf))).every(({ voters }) => voters === 3),
      40_000,
    )

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-express-'))
    env = {
      CLUSTER: uniqueCluster('express'),
      DATABASE: join(folder, 'db'),
      PORT: '0',
      LIMIT: `${limit}`,
      WINDOW_MS: `${windowMs}`,
      RENEW_AFTER_MS: '0',
    }
    replicas = await Promise.all([start(), start(), start()])
    await allVote()
  })

  after(async () => {
    for (const one of started) one.kill()
    for (const one of started) await one.ends()
    rmSync(folder, { recursive: true, force: true })
  })

  it('shares a session, whatever the name of its user', async () => {
    const [a, b, c] = replicas
    const user = `../${'茶'.repeat(500)}\n`
    const cookie = await logIn(a, user)
    assert.deepEqual((await send(b, 'POST', '/basket', cookie, 'tea\nmilk')).json, { added: 2 })
    assert.deepEqual((await send(c, 'GET', '/basket', cookie)).json, {
      user,
      basket: ['tea', 'milk'],
    })
    assert.equal((await send(c, 'GET', '/basket')).status, 401)
  })

  for (const [work, list] of [
    ['only reads', ''],
    ['changes', 'tea'],
  ]) {
    it(`keeps each logout beside a slow request that ${work} the session`, async () => {
      for (let n = 0; n < 24; n++) {
        const [slow, other, third] = [0, 1, 2].map((offset) => replicas[(n + offset) % 3])
        const user = `${work} ${n}`
        const cookie = await logIn(other, user)
        const finish = await startUpload(slow, user, cookie)
        const logout = send(other, 'POST', '/logout', cookie)
        if (n % 2 === 0) await logout
        const answers = await Promise.all([logout, finish(list)])
        assert.deepEqual(
          answers.map(({ status }) => status),
          [204, 200],
        )
        assert.equal((await send(third, 'GET', '/basket', cookie)).status, 401)
      }
      for (const { process } of replicas) assert.doesNotMatch(process.output, /A store failed/)
    })
  }

  it('gives a flood exactly its limit in each window, and never refuses a steady visitor', async () => {
    const [flooder, visitor] = [
      await logIn(replicas[0], 'flooder'),
      await logIn(replicas[1], 'visitor'),
    ]
    const windows = new Map<string, number[]>()
    let isOver = false
    async function flood(replica: Replica) {
      while (!isOver) {
        const { status, headers } = await send(replica, 'GET', '/basket', flooder)
        const end = headers.get('x-ratelimit-reset')
        windows.set(end, [...(windows.get(end) ?? []), status])
      }
    }
    const floods = [...replicas, ...replicas].map(flood)
    const steady: number[] = []
    // At most 40% of the limit, and twice the limit in all.
    for (let n = 0; n < 2 * limit; n++, await sleep(windowMs / (0.4 * limit))) {
      steady.push((await send(replicas[n % 3], 'GET', '/basket', visitor)).status)
    }
    isOver = true
    await Promise.all(floods)

    assert.deepEqual(new Set(steady), new Set([200]))
    assert.deepEqual(new Set([...windows.values()].flat()), new Set([200, 429]))
    for (const statuses of windows.values()) {
      assert.equal(
        statuses.filter((status) => status === 200).length,
        Math.min(limit, statuses.length),
      )
    }
    assert.ok([...windows.values()].filter(({ length }) => length > limit).length >= 3)
  })

  async function setPrice(replica: Replica, cookie: string, cents: number) {
    assert.equal((await send(replica, 'PUT', `/prices/tea/${cents}`, cookie)).status, 204)
    for (const each of replicas) {
      await until(
        'the price is new',
        async () => (await send(each, 'GET', '/prices/tea')).json.cents === cents,
      )
    }
  }

  it('caches a price, and every replica sees a change', async () => {
    const cookie = await logIn(replicas[0], 'owner')
    for (const [cents, replica] of replicas.entries()) await setPrice(replica, cookie, cents)
    const loads = () => replicas.map(({ process }) => process.output.split('Loading').length - 1)
    // This line follows the lines of all earlier loads.
    const flush = async (name: string) => {
      for (const replica of replicas) {
        await send(replica, 'GET', `/prices/${name}`)
        await replica.process.prints(`"${name}"`)
      }
    }
    await flush('first')
    const before = loads()
    for (const replica of replicas) await send(replica, 'GET', '/prices/tea')
    await flush('second')
    assert.deepEqual(
      loads(),
      before.map((count) => count + 1),
    )
  })

  it('loses no session, change, logout or request when the leader is killed', async () => {
    const health = await Promise.all(replicas.map(healthOf))
    const [leader] = replicas.splice(
      health.findIndex(({ isLeader }) => isLeader),
      1,
    )
    const [kept, ended] = [await logIn(leader, 'kept'), await logIn(leader, 'ended')]
    await send(leader, 'POST', '/logout', ended)

    let visits = 0
    async function visit(worker: number) {
      for (let n = 0; n < 20; n++) {
        const [first, second] = n % 2 === 0 ? replicas : replicas.toReversed()
        const user = `visitor ${worker}-${n}`
        const cookie = await logIn(first, user)
        const change = await send(second, 'POST', '/basket', cookie, 'tea')
        assert.equal(change.status, 200)
        const { json, headers } = await send(first, 'GET', '/basket', cookie)
        assert.deepEqual(json, { user, basket: ['tea'] })
        const isOneWindow =
          headers.get('x-ratelimit-reset') === change.headers.get('x-ratelimit-reset')
        assert.equal(Number(headers.get('x-ratelimit-remaining')), limit - (isOneWindow ? 2 : 1))
        if (++visits === 20) leader.process.kill()
      }
    }
    await Promise.all([0, 1, 2, 3].map(visit))
    assert.equal((await leader.process.ends()).signal, 'SIGKILL')

    replicas.push(await start())
    for (const replica of replicas) {
      assert.equal((await send(replica, 'GET', '/basket', kept)).json.user, 'kept')
      assert.equal((await send(replica, 'GET', '/basket', ended)).status, 401)
    }
    for (const cents of [10, 11]) await setPrice(replicas[cents % 3], kept, cents)
  })

  it('answers 503 in time without a quorum, still serves prices, and recovers', async () => {
    await allVote()
    const [last, ...frozen] = replicas
    const [cookie, leaving] = [await logIn(last, 'patient'), await logIn(last, 'leaving')]
    const finish = await startUpload(last, 'patient', cookie)
    for (const { process } of frozen) process.signal('SIGSTOP')
    await until('it has no quorum', async () => !(await healthOf(last)).hasQuorum, 20_000)

    const startedAt = performance.now()
    const answers = await Promise.all([
      send(last, 'GET', '/basket', cookie),
      send(last, 'POST', '/login/late'),
      send(last, 'POST', '/logout', leaving),
      finish('tea'),
      send(last, 'GET', '/prices/tea'),
    ])
    const elapsedMs = performance.now() - startedAt
    assert.deepEqual(
      answers.map(({ status }) => status),
      [503, 503, 503, 503, 200],
    )
    assert.ok(elapsedMs < maxFailureMs, `the requests took ${elapsedMs} ms`)

    for (const { process } of frozen) process.signal('SIGCONT')
    await until(
      'the session works',
      async () => (await send(last, 'GET', '/basket', cookie)).status === 200,
      40_000,
    )
  })

  it('keeps its sessions when each replica is replaced after SIGTERM', async () => {
    const cookie = await logIn(replicas[0], 'loyal')
    for (const [at, { process }] of [...replicas].entries()) {
      await allVote()
      process.signal('SIGTERM')
      assert.deepEqual(await process.ends(), { code: null, signal: 'SIGTERM' })
      replicas[at] = await start()
      assert.equal((await send(replicas[at], 'GET', '/basket', cookie)).json.user, 'loyal')
    }
  })
})
