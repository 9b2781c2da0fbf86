/**
 * Lifelines between hosts that trust no refusal. Sessions last far longer than any wait here, so only
 * crash evidence can free a lock.
 */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { onTcpAlone } from '@quorate/test-support/each-transport'
import { Lan, rules } from '@quorate/test-support/net/lan'
import { bytes, uniqueCluster } from '@quorate/test-support/peers'
import { leaderAmong, PeerProcess } from '@quorate/test-support/processes/peer-process'
import { until, within } from '@quorate/test-support/until'
import { inspected, longMs, secret } from './hosts.ts'
import { routeThrough, startProxy } from './proxy.ts'

const port = 7_400
const [direct, proxied, router] = [4, 5, 6]
const program = new URL('fixtures/dying-peer.ts', import.meta.url)

/** Five times the time in which the two lines of a pair must end. */
const quietMs = 500

onTcpAlone('lifelines between hosts', 'lifelines need TCP', function () {
  this.timeout(120_000)
  const cluster = uniqueCluster('lifelines')
  const holders: PeerProcess[] = []
  let lan: Lan
  let voters: PeerProcess[]
  let locks = 0

  function start(host: number, options: object, prefix: string[] = []) {
    const seeds = [1, 2, 3].map((number) => `${lan.addressOf(number)}:${port}`)
    const all = {
      ...{ cluster, secret, voters: 3, crashEvidence: 'lifelines' },
      timing: { sessionTimeoutMs: 120_000 },
      listen: { host: lan.addressOf(host), port },
      discovery: { lan: false, seeds },
      ...options,
    }
    return PeerProcess.start(all, [...lan.enter(host), 'prlimit', '--core=0', ...prefix], program)
  }

  async function watched(peer: PeerProcess): Promise<void> {
    const count = voters.filter((voter) => voter !== peer).length
    const isWatched = async () => (await inspected(peer)).lifelines?.watchedBy.length === count
    await until('all other voters watch the holder', isWatched, longMs)
  }

  /** Returns a function that tells whether a voter still finds the lock. */
  async function lock(holder: PeerProcess): Promise<() => Promise<boolean>> {
    const path = `/lock-${++locks}`
    await within('a lock', holder.ask('state.create', path, bytes(''), { ephemeral: true }), longMs)
    const reader = voters.find((voter) => voter !== holder)
    return async () => (await reader.ask('state.get', path)) !== undefined
  }

  async function startHolder(host = direct, options = {}, prefix: string[] = []) {
    const holder = await start(host, { voter: false, ...options }, prefix)
    holders.push(holder)
    await within('the holder is ready', holder.ask('ready'), longMs)
    await watched(holder)
    return { holder, isLocked: await lock(holder) }
  }

  async function evidence(): Promise<number[]> {
    const all = await Promise.all(voters.map(inspected))
    return all.map(({ marks }) => marks['lifeline-evidence'] ?? 0)
  }

  async function assertNoEvidence(act: () => unknown): Promise<void> {
    const before = await evidence()
    await act()
    await sleep(quietMs)
    assert.deepEqual(await evidence(), before, 'no voter has new evidence')
  }

  const freed = (isLocked) => until('the lock is free', async () => !(await isLocked()), 20_000)
  const die = (peer: PeerProcess, ...words: string[]) =>
    void peer.ask('die', ...words).catch(() => {})

  before(async () => {
    lan = new Lan(6)
    routeThrough(lan, router, proxied, [1, 2, 3])
    voters = await Promise.all([1, 2, 3].map((host) => start(host, { bootstrap: { expect: 3 } })))
    await within('a bootstrap', Promise.all(voters.map((voter) => voter.ask('ready'))), longMs)
  })

  afterEach(async () => {
    for (const holder of holders.splice(0)) await holder.kill()
    // The next test counts evidence, so that of these holders must have arrived.
    await sleep(quietMs / 5)
  })

  after(async () => {
    for (const voter of voters ?? []) await voter.kill()
    await lan?.remove()
  })

  for (const [what, ending, options, prefix] of [
    ['is killed', 'SIGKILL'],
    ['segfaults', 'SIGSEGV'],
    ['aborts', 'abort'],
    ['throws', 'throw'],
    ['runs out of heap', 'heap', {}, ['env', 'NODE_OPTIONS=--max-old-space-size=150']],
    ['is killed with a worker', 'SIGKILL', { worker: true }],
    ['exits with a worker', 'exit', { worker: true }],
    ["exits as a container's first process", 'exit', {}, ['unshare', '--pid', '--kill-child']],
  ]) {
    it(`free the lock of a holder that ${what}`, async () => {
      const { holder, isLocked } = await startHolder(direct, options, prefix)
      if (ending.startsWith('SIG')) holder.signal(ending)
      else die(holder, ending)
      await freed(isLocked)
    })
  }

  it('keep the lock of an exiting holder with a worker until its last write', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-lifelines-'))
    const [file, pipe] = [join(folder, 'file'), join(folder, 'pipe')]
    try {
      execFileSync('mkfifo', [pipe])
      const { holder, isLocked } = await startHolder(direct, { worker: true })
      await assertNoEvidence(() => {
        die(holder, 'writing', file, pipe)
        return sleep(quietMs)
      })
      assert.deepEqual([await isLocked(), readFileSync(file, 'utf8')], [true, ''])
      // After such a slow exit, the lock may wait for the timeout, because the links closed too early.
      const opened = openSync(pipe, 'r+')
      await until('the holder has ended', () => holder.exit).finally(() => closeSync(opened))
      assert.equal(readFileSync(file, 'utf8'), 'the last write')
    } finally {
      rmSync(folder, { recursive: true })
    }
  })

  it('show nothing when a peer stops, and keep its process no longer', async () => {
    const { holder } = await startHolder()
    await assertNoEvidence(() => holder.stop())
  })

  it('show nothing when a worker thread dies, which is a fatal error, nor when the process ends later', async () => {
    const { holder, isLocked } = await startHolder(direct, { worker: true })
    await assertNoEvidence(() => die(holder, 'thread'))
    await assertNoEvidence(() => holder.kill())
    assert.ok(await isLocked())
  })

  it('show nothing when a firewall rejects the connections of a frozen holder', async () => {
    const { holder, isLocked } = await startHolder()
    await assertNoEvidence(async () => {
      holder.signal('SIGSTOP')
      lan.reject([1, 2, 3], direct)
      // The firewall would reset the silent lines at their next keep-alive, in 20 s.
      execFileSync('ip', ['netns', 'exec', lan.namespaceOf(direct), 'ss', '-K', '-t'])
    })
    assert.ok(await isLocked())
    lan.accept(direct)
    holder.signal('SIGCONT')
  })

  it('show nothing when a transparent proxy is killed, stops or times out', async () => {
    let endProxy = await startProxy(lan, router, port)
    try {
      const { holder, isLocked } = await startHolder(proxied)
      for (const signal of ['SIGKILL', 'SIGTERM'] as const) {
        await watched(holder)
        await assertNoEvidence(async () => {
          if (signal === 'SIGKILL') holder.signal('SIGSTOP')
          await endProxy(signal)
        })
        holder.signal('SIGCONT')
        const isLost = async () => (await inspected(holder)).lifelines.watchedBy.length === 0
        await until('the holder has lost its lines', isLost)
        endProxy = await startProxy(lan, router, port, signal === 'SIGTERM' ? 1_000 : undefined)
      }
      await assertNoEvidence(async () => {
        await watched(holder)
        await sleep(2_000)
      })
      assert.ok(await isLocked())
    } finally {
      await endProxy()
    }
  })

  it('are refused behind NAT, and the voters see the reason', async () => {
    const table = 'table ip translate'
    const chain =
      'chain out { type nat hook postrouting priority 100; tcp dport 7400 masquerade fully-random; }'
    rules(lan.namespaceOf(direct), `${table} { ${chain}; }`)
    const holder = await start(direct, { voter: false })
    holders.push(holder)
    const reason = async () =>
      (await inspected(voters[0])).lifelines.members.find(({ id }) => id === holder.id)?.reason
    await until('the reason is gossiped', async () => /NAT/.test((await reason()) ?? ''), longMs)
    assert.deepEqual((await inspected(holder)).lifelines.watchedBy, [])
    rules(lan.namespaceOf(direct), `delete ${table}`)
  })

  it('are reset by a peer that rejoins', () => {
    const fixture = new URL('fixtures/rejoining-lines.ts', import.meta.url).pathname
    const [command, ...words] = lan.enter(direct)
    const output = execFileSync(command, [...words, process.execPath, fixture], {
      encoding: 'utf8',
    })
    assert.equal(output.trim(), 'accepted accepted reset reset')
  })

  it('replace a killed leader, and free its lock', async () => {
    const { leader, others } = await leaderAmong(voters)
    await watched(leader)
    const isLocked = await lock(leader)
    await leader.kill()
    await freed(isLocked)
    const marks = await Promise.all(others.map(async (peer) => (await inspected(peer)).marks))
    assert.ok(marks.every((one) => one['evidence-used'] > 0 && !one['crash-evidence']))
  })
})
