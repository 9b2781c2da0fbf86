/** Kills and stops peers while Curator's clients hold sessions and contend for a lock. */

import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { until } from '@quorate/test-support/until'
import { errors, opcodes } from '@quorate/zookeeper'
import { Cluster } from './support/cluster.ts'
import { requirePackages } from './support/packages.ts'
import { java, type Program } from './support/programs.ts'
import { fourLetters, RawClient } from './support/raw-client.ts'

const jars = [
  'curator-recipes',
  'curator-framework',
  'curator-client',
  'zookeeper',
  'zookeeper-jute',
  'guava',
]

before(requirePackages)

describe("faults under Curator's clients", function () {
  this.timeout(180_000)
  const cluster = Cluster.forSuite()
  let contenders: Program

  before(async () => {
    const source = fileURLToPath(new URL('curator/Contenders.java', import.meta.url))
    contenders = java(jars, [source, ...cluster.addresses])
    await contenders.line(/^ready$/)
  })

  after(() => contenders.kill())

  /** Resolves once every client has held the lock twice more, and has seen its watch fire. */
  async function check(): Promise<void> {
    const seen = contenders.lines.length
    contenders.child.stdin?.write('\n')
    assert.equal(await contenders.line(/^checked/, seen), 'checked: kept 3, lost 0, overlaps 0')
  }

  async function busiest(): Promise<number> {
    const reports = await Promise.all(cluster.addresses.map((at) => fourLetters(at, 'srvr')))
    const counts = reports.map((report) => Number(/Connections: (\d+)/.exec(report)?.[1] ?? 0))
    return counts.indexOf(Math.max(...counts))
  }

  const victims = {
    'the peer that serves most clients': busiest,
    'the leader': () => cluster.leader(),
  }
  for (const [name, choose] of Object.entries(victims)) {
    it(`sessions, keys, watches and the lock survive kill -9 of ${name}`, async () => {
      const victim = await choose()
      await cluster.peers[victim]?.kill()
      await check()
      await cluster.startPeer(victim)
    })

    it(`sessions, keys, watches and the lock survive kill -STOP of ${name}`, async () => {
      const victim = await choose()
      cluster.peers[victim]?.child.kill('SIGSTOP')
      await check().finally(() => cluster.peers[victim]?.child.kill('SIGCONT'))
      const serves = async () =>
        (await fourLetters(`${cluster.addresses[victim]}`, 'isro')) === 'rw'
      await until('the peer serves again', serves, 30_000)
      await check()
    })
  }

  it("a silent client's key goes after its timeout and not before, though its peer is killed", async () => {
    const leader = await cluster.leader()
    const timeoutMs = 4_000
    const watcher = await RawClient.connect(`${cluster.addresses[(leader + 1) % 3]}`)
    const since = performance.now()
    const silent = await RawClient.connect(`${cluster.addresses[leader]}`, { timeoutMs })
    assert.equal((await silent.create('/silent', 1)).error, errors.ok)
    await watcher.call(opcodes.sync, (out) => out.text('/'))
    await cluster.peers[leader]?.kill()
    const isGone = async () =>
      (await watcher.read(opcodes.exists, '/silent')).error === errors.noNode
    await until('the key is gone', isGone, 5 * timeoutMs)
    assert.ok(performance.now() - since >= timeoutMs)
    const late = await RawClient.connect(`${cluster.addresses[(leader + 1) % 3]}`, silent.session)
    assert.equal(late.session.timeoutMs, 0)
    await watcher.call(opcodes.close)
    await check()
  })
})
