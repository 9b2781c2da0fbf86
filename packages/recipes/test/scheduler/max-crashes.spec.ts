/** `maxCrashes` of a schedule. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { sized } from '@quorate/kernel/test-size'
import { World } from '@quorate/simulator/world'
import { scheduler, scheduleStatus } from '../../src/index.ts'
import { loggedCluster } from '../support/logged-cluster.ts'

const yearly = { every: 365 * 86_400_000 }

/** Ends each attempt of one run as `endings` say. Returns how many have started. */
async function play({ cluster, peers: [observer] }, endings, options) {
  const attempts = []
  const start = async () => {
    const peer = await cluster.addPeer({ voter: false })
    const run = ({ attempt, signal }) => {
      attempts.push(attempt)
      if (endings[attempt - 1] === 'throws') throw new Error('boom')
      return attempt > endings.length ? undefined : once(signal, 'abort')
    }
    return { peer, job: scheduler(peer, 'job', { schedule: yearly, run, ...options }) }
  }
  let leader = await start()
  await leader.job.trigger()
  const isOver = () => {
    const { items, failed } = observer.jobs.queues.get('/recipes/schedules/job') ?? {}
    return items?.size === failed?.size
  }
  for (const [i, ending] of endings.entries()) {
    await cluster.until(() => attempts.length > i || (i > 0 && isOver()))
    if (attempts.length <= i) break
    if (ending === 'throws') continue
    await observer.state.sync()
    if (ending === 'expires') await cluster.expireSession(leader.peer)
    if (ending === 'is cut off') {
      cluster.partition(leader.peer)
      await cluster.until(
        () => !leader.peer.state.session.isHeld && scheduleStatus(observer, 'job').peers === 0,
      )
      cluster.heal()
    }
    if (ending === 'crashes') await cluster.crash(leader.peer)
    if (ending === 'stops') await leader.job.stop()
    if (ending === 'crashes' || ending === 'stops') leader = await start()
  }
  await cluster.advance(10_000)
  await leader.job.stop()
  assert.deepEqual(
    attempts,
    attempts.map((_, i) => i + 1),
  )
  return attempts.length
}

describe("a schedule's maxCrashes", function () {
  this.timeout(120_000)
  const options = { attempts: 20, maxCrashes: 2, backoffMs: 0 }

  it('gives a run up with a warning, and counts the next run by itself', async () => {
    await using logged = await loggedCluster({ size: 1 })
    assert.equal(await play(logged, ['crashes', 'crashes'], options), 2)
    assert.match(logged.warnings.join('\n'), /is given up, because .* maxCrashes: 2$/m)
    assert.equal(await play(logged, ['crashes'], options), 2)
    assert.deepEqual(
      scheduleStatus(logged.peers[0], 'job').history.map(({ outcome }) => outcome),
      ['succeeded', 'interrupted', 'interrupted', 'interrupted'],
    )
  })

  it('is 3 by default, and does not count a stop or a lost quorum', async () => {
    await using logged = await loggedCluster({ size: 1 })
    assert.equal(await play(logged, Array(5).fill('crashes'), {}), 3)
    assert.equal(await play(logged, Array(4).fill('stops'), {}), 5)
    assert.equal(await play(logged, Array(4).fill('is cut off'), {}), 5)
  })

  it('holds for more attempts than the history keeps', async () => {
    await using logged = await loggedCluster({ size: 1 })
    const endings = [...Array(40).fill('throws'), ...Array(3).fill('crashes')]
    assert.equal(await play(logged, endings, { ...options, attempts: 100 }), 42)
    assert.equal(
      await play(logged, Array(50).fill('expires'), { attempts: 100, maxCrashes: 40 }),
      40,
    )
  })

  it('ends a run after exactly that many crashes in a row, in random histories', async () => {
    const kinds = ['throws', 'throws', 'crashes', 'crashes', 'stops', 'expires']
    for (let seed = 1; seed <= sized({ quick: 3, full: 20 }); seed++) {
      const random = new World(seed)
      const upTo = (count) => Math.floor(random.between(0, count))
      const endings = Array.from({ length: 2 + upTo(8) }, () => kinds[upTo(kinds.length)])
      const limits = { attempts: 4 + upTo(10), maxCrashes: 1 + upTo(4) }
      let crashes = 0
      const isLast = (ending) => {
        crashes = ending === 'throws' ? 0 : crashes + Number(ending !== 'stops')
        return crashes === limits.maxCrashes
      }
      const last = endings.findIndex(isLast) + 1 || endings.length + 1
      await using logged = await loggedCluster({ size: 1 })
      const started = await play(logged, endings, { ...options, ...limits })
      assert.equal(started, Math.min(last, limits.attempts), `seed ${seed}: ${endings}`)
    }
  })

  it('must be a whole number from 1', async () => {
    await using logged = await loggedCluster({ size: 1 })
    for (const maxCrashes of [0, 1.5, '3', null, 1_001]) {
      const start = () =>
        scheduler(logged.peers[0], 'job', { schedule: yearly, run() {}, maxCrashes })
      assert.throws(start, { code: 'ERR_QUORATE_OPTION', message: /^maxCrashes/ })
    }
  })
})
