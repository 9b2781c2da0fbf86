/** What `runAs` does to a real process. `test/examples/service*` run a whole service with it. */
import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { createPeer, type Peer } from 'quorate'
import { exampleStarter } from '../examples/example-process.ts'

const program = 'test/deploy/run-as-program.ts'

describe('a process with runAs', function () {
  this.timeout(90_000)
  const start = exampleStarter()
  let cluster: string
  const run = (env, ...words) =>
    start({ program, env: { QUORATE_CLUSTER: cluster, ...env } }, ...words)

  beforeEach(() => {
    cluster = uniqueCluster('run-as')
  })

  describe("that has a copy of a running peer's directory, which is fatal,", () => {
    let first: Peer
    let root: string
    const fail = (QUORATE_TIMING, ...words) =>
      run(
        {
          QUORATE_BOOTSTRAP: 'none',
          QUORATE_SEEDS: first.address,
          QUORATE_LISTEN: '127.0.0.1',
          QUORATE_DATA: join(root, 'copy'),
          QUORATE_ADOPT: 'true',
          QUORATE_TIMING,
        },
        ...words,
      )

    beforeEach(async () => {
      root = mkdtempSync(join(tmpdir(), 'quorate-run-as-'))
      const options = { cluster, bootstrap: { expect: 1 }, storage: join(root, 'original') }
      await (await createPeer(options)).stop()
      cpSync(options.storage, join(root, 'copy'), { recursive: true })
      first = await createPeer(options)
      await first.ready()
    })
    afterEach(async () => {
      await first.stop()
      rmSync(root, { recursive: true })
    })

    for (const [title, ...words] of [
      ['without a listener', 'lan'],
      ['with a logger that prints nothing', 'lan', 'logger'],
      ['after its listener was removed', 'lan', 'listener', 'removed'],
      ["with all of Quorate's own listeners", 'lan', 'packages'],
      ['with a worker thread', 'datacenter'],
    ]) {
      it(`prints the error once and exits with 1, ${title}`, async () => {
        const replica = fail(...words)
        assert.deepEqual(await replica.ends(60_000), { code: 1, signal: null }, replica.output)
        assert.equal(replica.stderr.match(/ERR_QUORATE_IDENTITY/g)?.length, 1, replica.output)
        assert.match(replica.stderr, /quorate error: the process exits/)
      })
    }

    it('leaves the exit to a listener, and still prints the error', async () => {
      const replica = fail('lan', 'listener')
      await replica.prints('survived ERR_QUORATE_IDENTITY')
      replica.signal('SIGUSR2')
      assert.equal((await replica.ends()).code, 0, replica.output)
      assert.match(replica.stderr, /quorate error: this peer has stopped/)
    })
  })

  it("never votes as a script, although it has a replica's variables and a vote is vacant", async () => {
    await using first = await createPeer({ cluster, bootstrap: 'auto' })
    await first.ready()
    const env = { QUORATE_LISTEN: '127.0.0.1', QUORATE_BOOTSTRAP: 'auto' }
    const idOf = (one) => one.prints(/ready \w+\n/).then(() => /ready (\w+)/.exec(one.output)[1])
    const script = run(env, 'script', 'ready')
    await idOf(script)
    // The script has waited longer than these two, which get their votes.
    const ids = await Promise.all([run(env, 'ready'), run(env, 'ready')].map(idOf))
    const voters = () => first.quorum.voters.map(({ id }) => id).sort()
    await until('three peers vote', () => voters().length >= 3, 30_000)
    assert.deepEqual(voters(), [first.id, ...ids].sort())
    assert.equal(script.stderr, '')
  })

  it('starts in a worker thread, which receives no signals', async () => {
    const replica = run({}, 'thread')
    await replica.prints(/ready \w+/)
    assert.equal(replica.stderr, '')
  })

  it('gets one shared peer for the name in QUORATE_CLUSTER, without a warning', async () => {
    const replica = run({}, 'shared')
    await replica.prints('the same peer: true')
    replica.signal('SIGTERM')
    assert.deepEqual(await replica.ends(), { code: null, signal: 'SIGTERM' })
    assert.equal(replica.stderr, '')
  })

  for (const [title, redirection] of [
    ['full', '2>/dev/full'],
    ['a closed pipe', '2> >(:)'],
  ]) {
    it(`survives its warnings if stderr is ${title}`, async function () {
      if (process.platform !== 'linux') this.skip()
      const prefix = ['bash', '-c', `exec "$@" ${redirection}`, 'bash']
      const replica = start(
        { program, env: { QUORATE_CLUSTER: cluster }, prefix },
        'warnings',
        'ready',
      )
      await replica.prints(/ready \w+/)
      replica.signal('SIGUSR2')
      assert.deepEqual(await replica.ends(), { code: 0, signal: null })
    })
  }
})
