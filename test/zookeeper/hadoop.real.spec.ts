/** Hadoop's `ActiveStandbyElector`, the core of its failover controllers, confined to its own subtree. */
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import type { Peer } from 'quorate'
import { digestOf, serveZooKeeper } from 'quorate/zookeeper'
import { jarsOrSkip } from './support/jars.ts'
import { requirePackages } from './support/packages.ts'
import { java, type Program } from './support/programs.ts'

const digest = digestOf('hdfs', 'word')
const acls = { world: 'world:anyone:rwcda', digest: `digest:${digest}:rwcda`, auth: 'auth::rwcda' }

before(requirePackages)

describe("Hadoop's ActiveStandbyElector", function () {
  this.timeout(180_000)
  let candidates: Program | undefined
  let peer: Peer | undefined

  before(async function () {
    // Without Hadoop's logger, the candidates print only their callbacks.
    const jars = jarsOrSkip(this, 'hadoop').filter((jar) => !jar.includes('/slf4j-'))
    const source = fileURLToPath(new URL('hadoop/Candidate.java', import.meta.url))
    candidates = java(jars, [source])
    peer = await createPeer({ cluster: uniqueCluster('hadoop'), bootstrap: { expect: 1 } })
    await peer.ready()
  })

  after(async () => {
    await Promise.all([candidates?.kill(), peer?.stop()])
  })

  /** Returns the callbacks up to the next one that gives a candidate a role. */
  async function ask(command: string): Promise<string[]> {
    const program = candidates as Program
    const seen = program.lines.length
    program.child.stdin?.write(`${command}\n`)
    await program.line(/^\w: (?:active|standby|fatal)|^Exception|^error/, seen)
    return program.lines.slice(seen)
  }

  for (const [scheme, acl] of Object.entries(acls)) {
    it(`elects, fences and fails over, with an ACL of the scheme ${scheme}`, async () => {
      const path = `/hadoop-${scheme}/warehouse`
      const options = { listen: 0, subtrees: [path], digests: [digest] }
      await using gateway = await serveZooKeeper(peer as Peer, options)
      const enter = (name: string) =>
        ask(`join ${name} ${gateway.address} ${path} ${acl} digest:hdfs:word`)
      assert.deepEqual(await enter('a'), ['a: active'])
      assert.deepEqual(await enter('b'), ['b: standby'])
      assert.deepEqual(await ask('fail a'), ['b: fences a', 'b: active'])
      assert.deepEqual(await enter('a'), ['a: standby'])
      assert.deepEqual(await ask('resign b'), ['a: active'])
      candidates?.child.stdin?.write('resign a\n')
    })
  }
})
