/** The command, started after two of three voters were killed. */
import assert from 'node:assert/strict'
import { timeScale } from '@quorate/test-support/until'
import { type Doomed, largeValue, startDoomed } from '../dashboard/outage-fixture.ts'
import { run } from './run.ts'

describe('The command in an outage', function () {
  this.timeout(90_000)
  let doomed: Doomed
  let revision: number
  // Each command waits this long for a quorum, and must find the survivor meanwhile.
  const quorate = (...args: string[]) =>
    run(doomed.gamma, ...args, '--timeout', `${3 * timeScale}s`)

  before(async () => {
    doomed = await startDoomed()
    await doomed.killMajority()
    revision = doomed.gamma.inspect().log.revision
  })
  after(() => doomed?.stop())

  it("names the missing voters, the survivor's revision, and what to do", async () => {
    const [text, json, members] = await Promise.all([
      quorate('status'),
      quorate('status', '--json'),
      quorate('members'),
    ])
    assert.deepEqual([text.code, json.code, members.code], [3, 3, 0], text.stderr)
    assert.match(text.stdout, /^Missing +alpha \(.*\), beta \(/m)
    assert.match(text.stdout, /^Store +[1-9]\d* keys, .*possibly stale, from gamma/m)
    assert.match(text.stdout, new RegExp(`^gamma +voter +${revision} +\\d+ \\(term \\d+\\)$`, 'm'))
    assert.match(text.stdout, /Start at least 1 of alpha, beta again.*\n.*`quorate recover gamma`/)

    const { quorum, outage, store, ...status } = JSON.parse(json.stdout)
    const names = (peers: { name: string }[]) => peers.map(({ name }) => name).sort()
    assert.deepEqual(names(quorum.voters), ['alpha', 'beta', 'gamma'])
    assert.deepEqual(names(quorum.missing), ['alpha', 'beta'])
    assert.deepEqual([quorum.isAvailable, status.revision, store], [false, null, null])
    assert.deepEqual([outage.newest.name, outage.reachable[0].revision], ['gamma', revision])

    assert.match(members.stdout, /^alpha +voter +(dead|unreachable) /m)
    assert.match(members.stdout, new RegExp(`^gamma +voter +alive +\\S+ +\\S+ +${revision} `, 'm'))
    assert.match(members.stderr, /What to do next/)
  })

  it('gives a script a stale value only if it asks for one', async () => {
    const [refused, accepted, absent] = await Promise.all([
      quorate('get', '/config/limit'),
      quorate('get', '/large', '--stale'),
      quorate('ls', '/nothing'),
    ])
    assert.deepEqual([refused.code, refused.stdout], [3, ''])
    assert.match(refused.stderr, /What to do next.*pass --stale/s)
    assert.doesNotMatch(refused.stderr, /as gamma had it/, 'it copies no store that it cannot show')
    assert.equal(accepted.code, 0, accepted.stderr)
    assert.ok(accepted.bytes.equals(largeValue))
    assert.match(
      accepted.stderr,
      new RegExp(`possibly stale: as gamma had it at revision ${revision}`),
    )
    assert.equal(absent.code, 3, 'a stale copy does not prove that a key is missing')
  })

  it('marks keys and locks as stale, and holders as dead', async () => {
    const [locks, keys, schedules] = await Promise.all([
      quorate('locks', 'migrate'),
      quorate('ls', '-r', '/config', '--json'),
      quorate('schedules', '--stale'),
    ])
    assert.deepEqual([locks.code, keys.code, schedules.code], [3, 3, 0], locks.stderr)
    assert.match(locks.stdout, /holds +alpha \(dead\).*\n.*waits +gamma +\d/)
    assert.match(locks.stdout, /waits +gamma +\S+ +-$/m, 'it is unknown how long that has lasted')
    assert.match(locks.stderr, /What to do next.*possibly stale/s)
    assert.deepEqual(
      JSON.parse(keys.stdout).map((key: { path: string; isStale: boolean }) => [
        key.path,
        key.isStale,
      ]),
      [
        ['/config/limit', true],
        ['/config/mine', true],
      ],
    )
    assert.match(schedules.stdout, /cut off on alpha \(dead\)/)
  })

  it('reads current values again once a voter has returned', async () => {
    await doomed.restartBeta()
    const again = await run(doomed.gamma, 'get', '/config/limit', '--stale')
    assert.deepEqual([again.code, again.stdout, again.stderr], [0, '100', ''])
  })
})
