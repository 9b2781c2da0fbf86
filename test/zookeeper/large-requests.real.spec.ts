/** The import warns of exactly those requests in the logs of Debian's ZooKeeper that a gateway refuses. */
import assert from 'node:assert/strict'
import { errors, JuteWriter, opcodes } from '@quorate/zookeeper'
import { Cluster } from './support/cluster.ts'
import { requirePackages } from './support/packages.ts'
import { RawClient } from './support/raw-client.ts'
import { RealServer } from './support/real-server.ts'

const maxFrameBytes = 2 ** 20 + 2 ** 16
const create =
  (path, data, mode = 0) =>
  (out) =>
    out.text(path).text(data).int(1).int(31).text('world').text('anyone').int(mode)
const multi =
  (...steps) =>
  (out) => {
    for (const [opcode, write] of steps) write(out.int(opcode).bool(false).int(-1))
    return out.int(-1).bool(true).int(-1)
  }
const anyVersion = (path) => (out) => out.text(path).int(-1)

/** A multi with each kind of step, in a frame of this size. It leaves no node. */
function multiOf(parent, frameBytes, ...lastSteps) {
  const paths = [0, 1, 2, 3].map((name) => `${parent}/${name}`)
  const padded = (bytes) =>
    multi(
      [opcodes.create, create(paths[0], 'x'.repeat(bytes))],
      [opcodes.create, create(paths[1], 'x'.repeat(1_000_000), 1)],
      [opcodes.createContainer, create(paths[2], '', 4)],
      [opcodes.createTtl, (out) => create(paths[3], '', 5)(out).long(60_000n)],
      [opcodes.check, anyVersion(parent)],
      [opcodes.setData, (out) => out.text(parent).text('new').int(-1)],
      ...paths.map((path) => [opcodes.delete, anyVersion(path)]),
      ...lastSteps,
    )
  return padded(frameBytes - padded(0)(new JuteWriter().int(1).int(opcodes.multi)).length)
}

const requests = {
  '/fits': multiOf('/fits', maxFrameBytes),
  '/over': multiOf('/over', maxFrameBytes + 1),
  '/huge': multiOf('/huge', 3_000_000),
  '/failed': multiOf('/failed', 2_900_000, [opcodes.check, anyVersion('/missing')]),
  '/steps': multi(...Array(32_769).fill([opcodes.check, anyVersion('/steps')])),
}

before(requirePackages)

describe('the logs of a ZooKeeper with a raised jute.maxbuffer', function () {
  this.timeout(240_000)
  const cluster = Cluster.forSuite()
  const properties = { 'jute.maxbuffer': 2 ** 24 }
  let server: RealServer

  async function run(...flags: string[]): Promise<string> {
    const source = [server.dataDir, '--log-dir', server.logDir]
    const { code, output } = await cluster.command('import', 'zookeeper', ...source, ...flags)
    assert.equal(code, 0, output)
    return output
  }

  const check = (subtree: string) => run('--check', '--subtree', subtree)

  async function send(path: string): Promise<number> {
    const client = await RawClient.connect(cluster.addresses[await cluster.leader()])
    const reply = client.call(opcodes.multi, requests[path])
    return (await reply.finally(() => client.socket.destroy())).error
  }

  before(async () => {
    server = new RealServer()
    await server.start(properties)
    const client = await RawClient.connect(server.address)
    for (const [path, request] of Object.entries(requests)) {
      await client.create(path)
      await client.call(opcodes.multi, request)
    }
    await client.create('/session')
    const own = () => client.create(`/session/${'n'.repeat(1_000)}`, 3)
    await Promise.all(Array.from({ length: 2_500 }, own))
    await client.call(opcodes.close)
    await server.kill()
  })

  after(() => server.remove())

  it('give no warning for the largest request that fits, or for the end of a large session', async () => {
    for (const path of ['/fits', '/session']) assert.doesNotMatch(await check(path), /would refuse/)
  })

  it('give a warning for a multi that changed nothing', async () => {
    assert.match(await check('/failed'), /no setting allows/)
    assert.match(await check('/steps'), /32769 steps, and the limit is 32768; no setting/)
  })

  it('give advice that makes the request pass, and ends the warning', async () => {
    const output = await run()
    const [, limits] =
      /\/over\/0: it has 1114113 bytes.*--limits (\S+)`/.exec(output) ?? assert.fail(output)
    assert.equal(await send('/fits'), errors.ok)
    await assert.rejects(send('/over'))
    assert.equal((await cluster.command('reconfigure', '--limits', limits)).code, 0)
    assert.equal(await send('/over'), errors.ok)
    await assert.rejects(send('/huge'))
    assert.doesNotMatch(await run('--subtree', '/over', '--replace'), /would refuse/)
  })

  it('give warnings with --check, also after a restart has written a newer snapshot', async () => {
    await server.start(properties)
    await server.kill()
    const output = await run('--check')
    assert.match(output, /warning: .*\/over\/0: it has 1114113 bytes.*raise `valueBytes`/)
    assert.match(output, /warning: .*\/huge\/0: it has 3000000 bytes.*no setting allows/)
  })
})
