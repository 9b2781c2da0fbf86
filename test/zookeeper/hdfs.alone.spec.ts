/**
 * HDFS with two NameNodes, their failover controllers, a JournalNode and a DataNode. The file runs
 * alone, because its JVMs take both cores while they start.
 */
import assert from 'node:assert/strict'
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { until } from '@quorate/test-support/until'
import { credential, nameNodes, saveSettings } from './hadoop/settings.ts'
import { Cluster } from './support/cluster.ts'
import { JavaSystem } from './support/java-system.ts'
import { requirePackages } from './support/packages.ts'
import type { Program } from './support/programs.ts'
import { killLeaderUnder, untilNode, untilSessions, waitMs } from './support/sessions.ts'
import { Workload } from './support/workload.ts'

/** Hadoop's default. */
const sessionMs = 10_000
const lockPath = '/hadoop-ha/lake/ActiveStandbyElectorLock'
const classes = {
  JournalNode: 'org.apache.hadoop.hdfs.qjournal.server.JournalNode',
  NameNode: 'org.apache.hadoop.hdfs.server.namenode.NameNode',
  DataNode: 'org.apache.hadoop.hdfs.server.datanode.DataNode',
  controller: 'org.apache.hadoop.hdfs.tools.DFSZKFailoverController',
}

before(requirePackages)

describe('HDFS', function () {
  this.timeout(300_000)
  const hdfs = JavaSystem.forSuite('hadoop')
  const cluster = Cluster.forSuite()
  let files: Workload

  function start(role: keyof typeof classes, machine: string, ...args: string[]): Program {
    const name = [role, machine, ...args].join(' ')
    return hdfs.start(name, [`-Dmachine=${machine}`, classes[role], ...args])
  }

  async function format(): Promise<void> {
    const formatting = start('controller', 'a', '-formatZK')
    await start('JournalNode', 'a').line(/IPC Server listener on \d+: starting/)
    assert.equal(await formatting.exitCode, 0)
    assert.equal(await start('NameNode', 'a', '-format', '-force').exitCode, 0)
    cpSync(join(hdfs.directory, 'a'), join(hdfs.directory, 'b'), { recursive: true })
  }

  before(async () => {
    await saveSettings(hdfs, cluster.addresses)
    const source = fileURLToPath(new URL('hadoop/Files.java', import.meta.url))
    files = new Workload(hdfs.start('client', ['-Dmachine=a', source]))
    await format()
    const servers = nameNodes.map((machine) => start('NameNode', machine))
    await Promise.all(servers.map((server) => server.line(/NameNode RPC up at/)))
    const controllers = nameNodes.map((machine) => start('controller', machine))
    await Promise.all(controllers.map((one) => one.line(/Successfully transitioned NameNode/)))
    // It starts last, because it picks its own ports, and could take one that is meant for another server.
    start('DataNode', 'a')
    await Promise.all(servers.map((server) => server.line(/processReport .*from storage/)))
  })

  const lock = (isWanted?) => untilNode(cluster, lockPath, { credential, isWanted })

  async function roles(): Promise<{ active: string; standby: string }> {
    const find = async () => {
      const found: Record<string, string> = {}
      for (const machine of nameNodes) found[await files.ask(`state ${machine}`)] = machine
      const { active, standby } = found
      return active !== undefined && standby !== undefined && { active, standby }
    }
    return await until('one NameNode is active, and one stands by', find, waitMs)
  }

  it("keeps its sessions, its active NameNode and every file when Quorate's leader is killed", async () => {
    const observe = async () => ({
      roles: await roles(),
      lock: await lock(),
      sessions: await untilSessions(cluster, nameNodes.length, sessionMs),
    })
    const earlier = await observe()
    await files.writeThrough(() => killLeaderUnder(cluster, earlier.lock.owner, sessionMs))
    assert.deepEqual(await observe(), earlier)
    await files.assertNothingLost()
  })

  it('replaces the active NameNode when its machine dies, and loses no file', async () => {
    const [{ active, standby }, old] = [await roles(), await lock()]
    const sessions = await untilSessions(cluster, nameNodes.length, sessionMs)
    await files.writeThrough(async () => {
      // Without its controller, only the expiry of the session can free the lock.
      await hdfs.kill(`controller ${active}`, `NameNode ${active}`)
      const next = await lock(({ owner }) => owner !== old.owner)
      assert.deepEqual(new Set([old.owner, next.owner]), sessions)
    })
    assert.equal(await files.ask(`state ${standby}`), 'active')
    await files.assertNothingLost()
  })
})
