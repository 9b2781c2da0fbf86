/**
 * Sends the same random requests to Debian's ZooKeeper and to three gateways. Each connection must
 * receive the same replies and events in the same order. The connections take turns, each with a
 * pipelined burst, because concurrent bursts could be ordered differently.
 */

import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { integerBelow, seededRandom } from '@quorate/kernel'
import { until } from '@quorate/test-support/until'
import { errors, eventXid, JuteReader, opcodes } from '@quorate/zookeeper'
import { type Drawn, Requests } from './comparison/requests.ts'
import { Cluster } from './support/cluster.ts'
import { requireBasicPackages } from './support/packages.ts'
import { freePorts, java, type Program } from './support/programs.ts'
import { fourLetters, RawClient } from './support/raw-client.ts'

const seeds = 12
const bursts = 40

before(requireBasicPackages)

describe("the comparison with Debian's ZooKeeper", function () {
  this.timeout(240_000)
  const cluster = Cluster.forSuite()
  let directory: string
  let server: Program
  let address: string

  before(async () => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-zookeeper-'))
    const [port] = await freePorts(1)
    address = `127.0.0.1:${port}`
    const settings = [`dataDir=${directory}`, `clientPort=${port}`, 'clientPortAddress=127.0.0.1']
    const file = join(directory, 'zoo.cfg')
    writeFileSync(file, [...settings, 'admin.enableServer=false', 'forceSync=no'].join('\n'))
    // The sweep of containers runs by the clock, so it is put off beyond the end of the test.
    const flags = [
      '-Dzookeeper.extendedTypesEnabled=true',
      '-Dznode.container.checkIntervalMs=3600000',
      // ZooKeeper knows only the schemes of its providers, and by default has neither of these.
      '-Dzookeeper.authProvider.x509=org.apache.zookeeper.server.auth.X509AuthenticationProvider',
      '-Dzookeeper.authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
    ]
    server = java(
      ['zookeeper'],
      [...flags, 'org.apache.zookeeper.server.ZooKeeperServerMain', file],
    )
    await until(
      'ZooKeeper serves',
      async () => /Mode/.test(await fourLetters(address, 'srvr')),
      90_000,
    )
  })

  after(async () => {
    await server.kill()
    rmSync(directory, { recursive: true, force: true })
  })

  for (let seed = 1; seed <= seeds; seed++) {
    it(`seed ${seed} gives the same replies and events`, async () => {
      const [theirs, ours] = await Promise.all([
        play(seed, [address, address, address]),
        play(seed, cluster.addresses),
      ])
      assert.ok(theirs.flat().filter((line) => line.startsWith('event')).length > 0)
      assert.deepEqual(ours, theirs)
    })
  }
})

/** Returns what each connection received. The last connection sets persistent watches. */
async function play(seed: number, addresses: readonly string[]): Promise<string[][]> {
  const random = seededRandom(seed)
  const requests = new Requests(random, `/seed-${seed}`)
  const connections = await Promise.all(addresses.map((address) => Recorder.connect(address)))
  const [first, second] = connections as [Recorder, Recorder]
  await first.client.auth('first:secret')
  await first.client.create(`/seed-${seed}`)
  for (let burst = 0; burst < bursts; burst++) {
    const at = integerBelow(random, connections.length)
    const connection = connections[at] as Recorder
    await connection.sync()
    const replies: Promise<unknown>[] = []
    for (let left = 1 + integerBelow(random, 24); left > 0; left--) {
      const request = requests.draw(at === connections.length - 1)
      if (await connection.isComparable(request)) replies.push(connection.send(request))
      // ZooKeeper checks a write against the old ACL for as long as a setACL before it is pending.
      if (request.opcode === opcodes.setAcl) await Promise.all(replies)
    }
    await Promise.all(replies)
  }
  // The end of a session deletes its nodes in no particular order, so only the result is compared.
  await Promise.all(connections.map((connection) => connection.sync()))
  const received = connections.map(({ lines }) => lines.splice(0))
  await first.client.call(opcodes.close)
  await second.sync()
  for (let i = 0; i < 30; i++) {
    const request = requests.draw(false)
    if (await second.isComparable(request)) await second.send(request)
  }
  for (const { client } of connections.slice(1)) await client.call(opcodes.close)
  return [...received, second.lines.filter((line) => !line.startsWith('event'))]
}

class Recorder {
  readonly client: RawClient
  readonly lines: string[] = []
  readonly #sent: Drawn[] = []

  constructor(client: RawClient) {
    this.client = client
    client.onFrame = (xid, frame) => {
      const body = new JuteReader(frame.subarray(12))
      const error = body.int()
      if (xid === eventXid)
        return void this.lines.push(`event ${[body.int(), body.int(), body.text()]}`)
      const request = this.#sent.shift()
      if (request === undefined) return
      const reply = error === 0 ? [request.read(body), body.isAtEnd] : error
      this.lines.push(`${xid}: ${request.opcode} ${JSON.stringify(reply)}`)
    }
  }

  static async connect(address: string): Promise<Recorder> {
    return new Recorder(await RawClient.connect(address, { timeoutMs: 40_000 }))
  }

  send(request: Drawn): Promise<unknown> {
    this.#sent.push(request)
    return this.client.call(request.opcode, request.write)
  }

  /** ZooKeeper checks the ACL for exists only since 3.8.4, so exists is compared on readable nodes. */
  async isComparable({ opcode, path }: Drawn): Promise<boolean> {
    if (opcode !== opcodes.exists || path === undefined) return true
    return (await this.client.read(opcodes.getData, path)).error !== errors.noPermission
  }

  /** Afterwards, this connection's peer has applied the bursts of the others. */
  sync(): Promise<unknown> {
    return this.client.call(opcodes.sync, (out) => out.text('/'))
  }
}
