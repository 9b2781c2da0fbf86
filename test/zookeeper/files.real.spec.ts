/** Reads the files that Debian's ZooKeeper wrote, and compares the result with what it served. */

import assert from 'node:assert/strict'
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { opcodes } from '@quorate/zookeeper'
import { readDirectory } from '../../packages/cli/src/import/files/directory.ts'
import { listFiles } from '../../packages/cli/src/import/files/listing.ts'
import { containerOwner, ttlMsOf } from '../../packages/cli/src/import/owners.ts'
import { isReserved, parentOf, type Source } from '../../packages/cli/src/import/source.ts'
import { churn, connect, type Served, served } from './moving/tree.ts'
import { requirePackages } from './support/packages.ts'
import { RealServer } from './support/real-server.ts'

const reading = { signal: new AbortController().signal, progress: () => {} }

/** What ZooKeeper would serve from these nodes. */
function asServed({ nodes, sessions }: Source): Map<string, Served> {
  const families = Map.groupBy(
    [...nodes.keys()].filter((path) => path !== '/'),
    parentOf,
  )
  const shown = [...nodes].filter(([path]) => !isReserved(path))
  return new Map(
    shown.map(([path, { data, acl, sequence, version, aversion, owner, ...stamps }]) => {
      const children = (families.get(path) ?? []).sort()
      const stat = {
        ...stamps,
        ...{ version: BigInt(version), aversion: BigInt(aversion) },
        ...{
          cversion: BigInt(2 * sequence - children.length),
          numChildren: BigInt(children.length),
        },
        ...{ owner: sessions.has(owner) ? owner : 0n, dataLength: BigInt(data?.length ?? 0) },
      }
      const entries = acl.map(({ rights, scheme, id }) => `${rights} ${scheme} ${id}`)
      return [
        path,
        { data: data && Buffer.from(data).toString('hex'), acl: entries, children, stat },
      ]
    }),
  )
}

before(requirePackages)

describe("the files of Debian's ZooKeeper", function () {
  this.timeout(240_000)
  let server: RealServer
  let original: Map<string, Served>
  let copies = 0

  /** Each run ends in a crash, and writes another kind of snapshot. */
  before(async () => {
    server = new RealServer()
    for (const [seed, method] of ['snappy', 'gz', ''].entries()) {
      await server.start({ snapCount: 300, 'snapshot.compression.method': method })
      await churn(server.address, seed + 1, 1_500)
      if (method !== '') await takeQuietSnapshot()
      original = await served(server.address)
      await server.kill()
    }
  })

  after(() => server.remove())

  /**
   * ZooKeeper 3.8 may fail to restart from a snapshot that it took while ACLs changed ("Failed to
   * fetch acls"). It writes one snapshot at a time, so the first of two more is complete.
   */
  async function takeQuietSnapshot(): Promise<void> {
    const count = async () => (await listFiles(server.dataDir, 'snapshot')).length
    const wanted = (await count()) + 2
    const client = await connect(server.address)
    const write = () => client.call(opcodes.setData, (out) => out.text('/queue').text('').int(-1))
    while ((await count()) < wanted) await Promise.all(Array.from({ length: 50 }, write))
    client.socket.destroy()
  }

  function copy(): { dataDir: string; logDir: string } {
    const folder = join(server.directory, `copy-${++copies}`)
    const directories = { dataDir: join(folder, 'data'), logDir: join(folder, 'log') }
    cpSync(server.dataDir, directories.dataDir, { recursive: true })
    cpSync(server.logDir, directories.logDir, { recursive: true })
    return directories
  }

  it('give the served nodes from every snapshot, compressed or not, and from the logs alone', async () => {
    const directories = copy()
    const snapshots = await listFiles(directories.dataDir, 'snapshot')
    assert.ok(['.gz', '.snappy'].every((end) => snapshots.some(({ path }) => path.endsWith(end))))
    for (const { path } of snapshots.toReversed()) {
      assert.deepEqual(asServed(await readDirectory(directories, reading)), original, path)
      rmSync(path)
    }
    assert.deepEqual(asServed(await readDirectory(directories, reading)), original)
  })

  it('show which nodes are containers, and which have a time to live', async () => {
    const owners = [...(await readDirectory(server, reading)).nodes.values()].map(
      ({ owner }) => owner,
    )
    assert.ok(owners.includes(containerOwner))
    assert.ok(owners.some((owner) => ttlMsOf(owner) === 86_400_000))
  })

  it('are refused without their log directory, or without any one log', async () => {
    await assert.rejects(readDirectory({ dataDir: server.dataDir }, reading), /--log-dir/)
    const directories = copy()
    const snapshots = await listFiles(directories.dataDir, 'snapshot')
    for (const { path } of snapshots.slice(1)) rmSync(path)
    for (const { path } of (await listFiles(directories.logDir, 'log')).slice(0, -1)) {
      const bytes = readFileSync(path)
      rmSync(path)
      await assert.rejects(readDirectory(directories, reading), /transactions are missing/, path)
      writeFileSync(path, bytes)
    }
  })

  it('never give other nodes after a changed byte', async () => {
    const directories = copy()
    const snapshot = (await listFiles(directories.dataDir, 'snapshot')).at(-1)
    const log = (await listFiles(directories.logDir, 'log')).at(-1)
    let refusals = 0
    for (const path of [snapshot?.path, log?.path] as string[]) {
      const bytes = readFileSync(path)
      const length = bytes.findLastIndex((byte) => byte !== 0)
      for (let at = length; at >= 0; at -= Math.ceil(length / 40)) {
        writeFileSync(path, bytes.with(at, (bytes[at] as number) ^ 0x10))
        const source = await readDirectory(directories, reading).catch((error) => {
          assert.equal(error.exitCode, 6, error.stack)
          refusals++
        })
        if (source) assert.deepEqual(asServed(source), original, `byte ${at} of ${path}`)
      }
      writeFileSync(path, bytes)
    }
    assert.ok(refusals >= 40, `${refusals} refusals`)
  })

  it('are read as ZooKeeper 3.4 and 3.5 write them: without digests, in one directory', async () => {
    const old = new RealServer()
    try {
      await old.start({
        snapCount: 300,
        'digest.enabled': 'false',
        'closeSessionTxn.enabled': 'false',
      })
      await churn(old.address, 9, 1_500)
      const expected = await served(old.address)
      await old.kill()
      cpSync(old.logDir, old.dataDir, { recursive: true })
      const dataDir = join(old.dataDir, 'version-2')
      assert.ok(readdirSync(dataDir).length > 4)
      const found = asServed(await readDirectory({ dataDir }, reading))
      assert.deepEqual(found, expected)
    } finally {
      await old.remove()
    }
  })
})
