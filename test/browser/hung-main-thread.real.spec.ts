import assert from 'node:assert/strict'
import { noWorkers } from '@quorate/test-support/each-thread'
import { onTcpAlone } from '@quorate/test-support/each-transport'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import { until } from '@quorate/test-support/until'
import { serveDashboard } from 'quorate/dashboard'
import { start } from '../integration/command/run.ts'
import { outcomeOf } from '../integration/doctor/doctor.ts'
import { screenshot, useBrowser } from './browser.ts'

onTcpAlone('A replica whose main thread hangs beside its worker thread', noWorkers, function () {
  this.timeout(180_000)
  const open = useBrowser()

  it("is named, with the time, in another peer's log, by doctor and on the dashboard", async () => {
    const cluster = uniqueCluster('hung')
    const warnings: string[] = []
    const warn = (_: object, text: string) => void warnings.push(text)
    const logger = { debug() {}, info() {}, warn, error() {} }
    const options = { cluster, worker: true }
    await using peer = await createPeer({
      ...options,
      name: 'healthy',
      bootstrap: { expect: 1 },
      logger,
    })
    const hung = await PeerProcess.start({ ...options, name: 'hung', voter: false })
    try {
      await hung.ask('ready')
      hung.ask('hang').catch(() => {})
      const isAboutBlock = (text: string) => text.includes('the main thread of')
      const expected = /^the main thread of hung has been blocked for at least \d+0 s/
      assert.match(await until('a warning', () => warnings.find(isAboutBlock), 60_000), expected)

      const env = { QUORATE_CLUSTER: cluster, QUORATE_SEEDS: peer.address }
      const { problems } = await outcomeOf(start(env, ['doctor', '--json']))
      const found = problems.filter(({ problem }) => isAboutBlock(problem))
      assert.deepEqual(
        found.map(({ check }) => check),
        ['stalls'],
      )
      assert.match(found[0]?.problem ?? '', expected)

      await using server = await serveDashboard(peer)
      const page = await open(server.url)
      await page.getByText(/^hung blocked for \d+0 s/).waitFor()
      await screenshot(page, 'hung-main-thread')
      await page.getByRole('link', { name: 'Peers', exact: true }).click()
      const row = page.getByRole('row', { name: /hung.*main thread blocked for \d+0 s/ })
      await row.waitFor()
      await hung.kill()
      await row.waitFor({ state: 'detached' })
    } finally {
      await hung.kill()
    }
  })
})
