/** Seven replicas that write need more than one slow core to keep a leader, so these tests run alone. */
import assert from 'node:assert/strict'
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { Lan } from '@quorate/test-support/net/lan'
import { type Replica, Replicas } from '@quorate/test-support/processes/replicas'
import { until } from '@quorate/test-support/until'
import type { PeerOptions } from 'quorate'
import { report } from './hosts.ts'

const sessionTimeoutMs = 3_000
const healsMs = 4 * sessionTimeoutMs

describe("bootstrap 'auto' under an orchestrator", function () {
  this.timeout(180_000)
  let lan: Lan
  let replicas: Replicas
  let directory: string
  /** The host of each replica that the list names. */
  let listed: Map<Replica, number>
  let usedHosts: number

  beforeEach(() => {
    lan = new Lan(9)
    directory = mkdtempSync(join(tmpdir(), 'quorate-auto-'))
    const discovery = { lan: false, file: join(directory, 'list') }
    const timing = { sessionTimeoutMs }
    replicas = new Replicas({ secret: 'known on every host of this test', discovery, timing })
    listed = new Map()
    usedHosts = 0
  })

  afterEach(async () => {
    await replicas.kill()
    await lan.remove()
    rmSync(directory, { recursive: true })
  })

  function publish(): void {
    const lines = [...listed.values()].map((host) => `${lan.addressOf(host)}:7400\n`)
    writeFileSync(join(directory, 'next'), lines.join(''))
    renameSync(join(directory, 'next'), join(directory, 'list'))
  }

  function start(host = ++usedHosts, more: Partial<PeerOptions> = {}): Replica {
    const listen = { host: lan.addressOf(host), port: 7_400 }
    const replica = replicas.start({ listen, ...more }, lan.enter(host))
    listed.set(replica, host)
    publish()
    return replica
  }

  const startAll = (count: number) => Array.from({ length: count }, () => start())
  const hostsOf = (some: readonly Replica[]) => some.map((replica) => listed.get(replica) ?? 0)

  function delist(some: readonly Replica[]): void {
    for (const replica of some) listed.delete(replica)
    publish()
  }

  async function remove(some: readonly Replica[]): Promise<void> {
    await replicas.kill(some)
    delist(some)
  }

  async function restart(replica: Replica, more: Partial<PeerOptions> = {}): Promise<Replica> {
    const host = listed.get(replica)
    await replicas.kill([replica])
    listed.delete(replica)
    return start(host, more)
  }

  async function settled(): Promise<void> {
    await replicas.writing()
    await replicas.held()
  }

  function assertKept(): void {
    for (const { lastWrite } of replicas.running) assert.ok(lastWrite?.names.includes('r1'))
    replicas.assertOneHolder()
  }

  it('scales 1, 7, 2, 1, 3 with crashes between, and keeps its data', async () => {
    const first = start()
    await settled()
    const six = startAll(6)
    await settled()
    const crashed = await restart(first)
    await settled()
    await remove([crashed, ...six.slice(0, 4)])
    report('writes resume on two', [await replicas.writing()], healsMs)
    const [a, b] = six.slice(4) as [Replica, Replica]
    await restart(a)
    await settled()
    await remove([b])
    report('writes resume on one', [await replicas.writing()], healsMs)
    startAll(2)
    await settled()
    assertKept()
  })

  it('listed hosts without a process hold up a start until they are delisted, because a firewall refuses too', async () => {
    const gone = startAll(2)
    await replicas.kill(gone)
    const last = start()
    // Nothing may happen here, so there is no condition to wait for.
    await delay(healsMs)
    assert.equal(last.lastWrite, undefined)
    delist(gone)
    await settled()
    replicas.assertOneHolder()
  })

  it('seven replicas that start together form one cluster', async () => {
    startAll(7)
    await settled()
    for (const { recoveries } of replicas.running) assert.deepEqual(recoveries, [])
    replicas.assertOneHolder()
  })

  it('blue/green without stop() keeps the data', async () => {
    const blue = startAll(3)
    await settled()
    startAll(3)
    await settled()
    await remove(blue)
    report('writes resume', [await replicas.writing()], healsMs)
    await replicas.held()
    assertKept()
  })

  it('a majority that is cut off is replaced only once it is delisted, and has given up by then', async () => {
    const [survivor, ...others] = startAll(3) as [Replica, Replica, Replica]
    await settled()
    lan.cut(hostsOf(others), [1, 4])
    // Nothing may happen here, so there is no condition to wait for.
    await delay(healsMs)
    assert.deepEqual(survivor.recoveries, [])
    delist(others)
    const added = start()
    report('writes resume', [await replicas.writing([survivor, added])], healsMs)
    await replicas.held()
    assert.equal(survivor.recoveries.length, 1)
    lan.heal()
    for (const [i, replica] of others.entries()) listed.set(replica, i + 2)
    publish()
    await settled()
    assertKept()
  })

  it('a firewall that refuses for a live majority causes no recovery', async () => {
    const [alone] = startAll(3) as [Replica]
    await settled()
    lan.cut([1], [2, 3])
    await delay(sessionTimeoutMs)
    for (const host of [2, 3]) lan.reject([1], host)
    lan.heal()
    await delay(healsMs)
    for (const host of [2, 3]) lan.accept(host)
    await settled()
    assert.deepEqual(alone.recoveries, [])
    assertKept()
  })

  it('with storage, an empty replica waits for the disks of the others', async () => {
    const on = (name: string) => ({ storage: { directory: join(directory, name) } })
    const all = [1, 2, 3].map((host) => start(host, on(`disk${host}`)))
    await settled()
    await until('all three vote', () => all.every(({ lastWrite }) => lastWrite?.voters === 3))
    await replicas.kill()
    const [a, b, c] = all as [Replica, Replica, Replica]
    const empty = await restart(c, on('new'))
    await delay(healsMs)
    assert.equal(empty.lastWrite, undefined)
    await Promise.all([restart(a, on('disk1')), restart(b, on('disk2'))])
    await settled()
    assertKept()
  })
})
