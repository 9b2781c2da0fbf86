/** Runs `quorate import zookeeper` from Debian's ZooKeeper, and compares what both sides serve. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { errors, opcodes } from '@quorate/zookeeper'
import { acls, assertCopy, churn, connect, create, credential, served } from './moving/tree.ts'
import { Cluster } from './support/cluster.ts'
import { requirePackages } from './support/packages.ts'
import { freePorts } from './support/programs.ts'
import { RawClient, socketTo } from './support/raw-client.ts'
import { RealServer } from './support/real-server.ts'

before(requirePackages)

describe("quorate import zookeeper, from Debian's ZooKeeper", function () {
  this.timeout(240_000)
  const cluster = Cluster.forSuite()
  let server: RealServer
  let auth: string[]
  const gateway = () => cluster.addresses[0] as string
  const run = (...args: string[]) => cluster.command('import', 'zookeeper', ...args)

  async function write(opcode: number, writing: Parameters<RawClient['call']>[1]): Promise<void> {
    const client = await connect(server.address)
    assert.equal((await client.call(opcode, writing)).error, errors.ok)
    await client.call(opcodes.close)
  }

  /** Each pass of an import makes one connection. The relay writes to the source before some of them. */
  async function importWhileWriting(isDue: (pass: number) => boolean, ...args: string[]) {
    let passes = 0
    const relay = createServer(async (socket) => {
      socket.on('error', () => {})
      if (isDue(++passes)) await write(opcodes.create, create('/busy/', 2))
      socket.pipe(socketTo(server.address)).pipe(socket)
    }).listen(0, '127.0.0.1')
    await once(relay, 'listening')
    const address = `127.0.0.1:${(relay.address() as AddressInfo).port}`
    return await run(address, ...auth, ...args).finally(() => relay.close())
  }

  before(async () => {
    server = new RealServer()
    // Sessions last for the whole test, so that only the test changes the source.
    await server.start({ snapCount: 300, 'jute.maxbuffer': 2 ** 22 }, [
      'minSessionTimeout=3600000',
      'maxSessionTimeout=3600000',
    ])
    await churn(server.address, 4, 1_500)
    await write(opcodes.setData, (out) => out.text('/').text('data of the root').int(-1))
    await write(opcodes.create, create('/busy'))
    await write(opcodes.create, create('/private', 0, acls.private))
    await write(opcodes.create, create('/shared', 0, acls.shared))
    await write(opcodes.create, create('/zookeeper/quota/busy'))
    await write(opcodes.create, (out) => {
      out.text('/zookeeper/quota/busy/zookeeper_limits').text('count=1000,bytes=-1')
      out.int(1).int(31).text('world').text('anyone').int(0)
    })
    auth = ['--auth-file', join(server.directory, 'users')]
    writeFileSync(auth[1] as string, `\ufeffother:x\r\ndigest ${credential}\r\n`)
  })

  after(() => server.remove())

  it('refuses a private node, a hidden ACL and a source that keeps changing, and changes nothing', async () => {
    const before = await served(gateway())
    const refused = await Promise.all([
      run(`${server.address}/private`),
      run(`${server.address}/shared`),
    ])
    const results = [...refused, await importWhileWriting(() => true)]
    assert.deepEqual(
      results.map(({ code }) => code),
      [5, 5, 5],
    )
    assert.match(`${results[0]?.output}`, /\/private cannot be read.*--auth-file/)
    assert.match(`${results[1]?.output}`, /hides the password hashes in the ACL of \/shared/)
    assert.match(`${results[2]?.output}`, /keeps changing, last at \/busy/)
    assert.deepEqual(await served(gateway()), before)
  })

  it('copies a running ensemble, past a server that is down', async () => {
    const { code, output } = await run(`127.0.0.1:${await freePorts(1)},`, server.address, ...auth)
    assert.equal(code, 0, output)
    assert.match(
      output,
      /Left out: [1-9]\d* ephemeral nodes.*containers.*quota.* \/busy.*verified/s,
    )
    assert.doesNotMatch(output, /pass word/)
    assertCopy(await served(gateway()), await served(server.address))
  })

  it('expires old sessions, keeps nodes private, and goes on with higher zxids and the same counters', async () => {
    const old = await connect(server.address)
    const theirs = await old.create('/queue/', 2)
    const moved = await RawClient.connect(gateway(), { ...old.session, lastZxid: theirs.zxid })
    assert.equal(moved.session.timeoutMs, 0)
    const client = await RawClient.connect(gateway())
    const ours = await client.create('/queue/', 2)
    assert.equal(ours.body.text(), theirs.body.text())
    assert.ok(ours.zxid > theirs.zxid)
    assert.equal((await client.read(opcodes.getData, '/private')).error, errors.noPermission)
    await Promise.all([old.call(opcodes.close), client.call(opcodes.close)])
  })

  it('replaces nodes only if asked, and includes a write between two passes', async () => {
    const refused = await run(server.address, ...auth)
    assert.equal(refused.code, 5)
    assert.match(refused.output, /--replace/)
    const { code, output } = await importWhileWriting((pass) => pass === 2, '--replace')
    assert.equal(code, 0, output)
    assertCopy(await served(gateway()), await served(server.address))
  })

  it('fails if the source changed while the copy was written', async () => {
    const { code, output } = await importWhileWriting((pass) => pass === 3, '--replace')
    assert.equal(code, 1)
    assert.match(output, /out of date, because \/busy changed/)
  })

  it('moves one chroot after another while the first is in use, and tells of later changes', async () => {
    const paths = ['/apps', '/apps/kafka', '/apps/kafka/topic', '/apps/solr', '/apps/solr/core']
    for (const path of paths) await write(opcodes.create, create(path))
    const [kafka, solr] = [`${server.address}/apps/kafka`, `${server.address}/apps/solr`]
    const client = await connect(gateway())
    const first = await run(kafka)
    assert.equal(first.code, 0, first.output)
    await client.create('/apps/kafka/owner', 1)
    let [written, isImporting] = [0, true]
    const writing = (async () => {
      for (; isImporting; written++) {
        assert.equal((await client.create(`/apps/kafka/${written}`)).error, errors.ok)
        await setTimeout(50)
      }
    })()
    const second = await run(solr, '--replace').finally(() => {
      isImporting = false
    })
    await writing
    assert.equal(second.code, 0, second.output)
    const nodes = await served(gateway())
    assert.equal(nodes.get('/apps/kafka')?.children.length, written + 2)
    assert.ok(nodes.has('/apps/solr/core') && nodes.has('/private'))
    await client.call(opcodes.close)

    await write(opcodes.setData, (out) => out.text('/apps/solr/core').text('late').int(-1))
    const [same, changed] = await Promise.all([run(kafka, '--verify'), run(solr, '--verify')])
    assert.deepEqual([same.code, changed.code], [0, 1], same.output + changed.output)
    assert.match(changed.output, /\/apps\/solr\/core was written/)
  })

  it('lets a client write back the largest node that the cluster takes', async () => {
    const set: Parameters<RawClient['call']>[1] = (out) =>
      out
        .text('/large')
        .buffer(new Uint8Array(2 ** 21))
        .int(-1)
    await write(opcodes.create, create('/large'))
    await write(opcodes.setData, set)
    const limits = `valueBytes=${2 ** 21},transactionBytes=${2 ** 21}`
    const raised = await cluster.command('reconfigure', '--limits', limits)
    assert.equal(raised.code, 0, raised.output)
    const { code, output } = await run(server.address, '--subtree', '/large')
    assert.equal(code, 0, output)
    const client = await connect(gateway())
    assert.equal((await client.call(opcodes.setData, set)).error, errors.ok)
    await client.call(opcodes.close)
    await write(opcodes.delete, (out) => out.text('/large').int(-1))
  })

  it('copies the directories of a server that was killed', async () => {
    const original = await served(server.address)
    await server.kill()
    const { code, output } = await run(server.dataDir, '--log-dir', server.logDir, '--replace')
    assert.equal(code, 0, output)
    assertCopy(await served(gateway()), original)
    assert.match(output, /--replace is about to delete .*\/apps\/kafka/)
    const verified = await run(server.dataDir, '--log-dir', server.logDir, '--verify')
    assert.equal(verified.code, 0, verified.output)
  })
})
