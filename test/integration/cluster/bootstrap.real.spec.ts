/**
 * Processes that start at the same time bootstrap exactly one cluster. `npm run bench -- bootstrap`
 * repeats this many more times, and with more processes.
 */
import assert from 'node:assert/strict'
import { seededRandom } from '@quorate/kernel'
import { type BootstrapKind, drawPlan, tryBootstrap } from '@quorate/test-support/trials/bootstrap'

describe('bootstrap with real processes', function () {
  this.timeout(300_000)

  const alike = { size: 3, expect: 3, restarts: false, hasStorage: false }
  const cases: readonly (readonly [title: string, tries: number, kind: BootstrapKind])[] = [
    ['three simultaneous starts form one cluster, five times', 5, alike],
    ['of five processes, three bootstrap the cluster and two join it', 2, { ...alike, size: 5 }],
    [
      'a process that is killed during bootstrap and replaced joins the cluster',
      2,
      { ...alike, restarts: true },
    ],
    [
      'a process that is killed during bootstrap and restarts with its disk joins the cluster',
      2,
      { ...alike, restarts: true, hasStorage: true },
    ],
  ]
  for (const [title, tries, kind] of cases) {
    it(title, async () => {
      const seed = Date.now() % 1_000_000
      const random = seededRandom(seed)
      for (let n = 1; n <= tries; n++) {
        const { isOne, clusters, statuses } = await tryBootstrap(drawPlan(random, kind))
        const seen = `try ${n} of seed ${seed}: ${clusters.length}, ${JSON.stringify(statuses)}`
        assert.ok(isOne, `one cluster and one leader, ${seen}`)
      }
    })
  }
})
