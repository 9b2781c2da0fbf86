import assert from 'node:assert/strict'
import { transport } from '@quorate/test-support/each-transport'
import { createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import type { Page } from 'playwright-core'
import { serveDashboard } from 'quorate/dashboard'
import { createTestCluster } from 'quorate/testing'
import { start } from '../integration/command/run.ts'
import { token } from '../integration/dashboard/client.ts'
import { logger } from '../integration/dashboard/outage-fixture.ts'
import { screenshot, useBrowser } from './browser.ts'
import { freePort } from './mounts.ts'

const status = (page, text) => page.locator('.title').getByText(text).waitFor()
const key = (page, name) => page.getByRole('link', { name, exact: true })

describe('The dashboard in a browser, when another cluster takes over', function () {
  this.timeout(120_000)
  const open = useBrowser()

  it('follows a forced recovery and a restart in `quorate ui`, and tells of each loss', async () => {
    await using stack = new AsyncDisposableStack()
    const cluster = uniqueCluster('replaced')
    const optionsOf = (name, seeds = []) => ({
      cluster,
      name,
      transport,
      timing: { sessionTimeoutMs: 2_500 },
      discovery: { lan: false, seeds },
    })
    const first = { ...optionsOf('a'), bootstrap: { expect: 1 } }
    const voter = await PeerProcess.start(first)
    stack.defer(() => voter.kill())
    const survivor = await createPeer({ ...optionsOf('b', [voter.address]), logger })
    stack.defer(() => stopAll([survivor]))
    await survivor.state.text.set('/before', '')
    // The only seed is the voter that dies, and the observer's port is fixed.
    const env = { QUORATE_CLUSTER: cluster, QUORATE_SEEDS: voter.address }
    const ui = start(env, ['ui', '--port', '0', '--listen', `127.0.0.1:${await freePort()}`])
    const [url] = await ui.prints(/http:\S+/)
    const page = await open(url)
    await page.getByText('2 alive').waitFor()
    assert.equal(await page.getByRole('radio').count(), 2)
    await page.getByRole('link', { name: 'Keys' }).click()

    await voter.kill()
    await page.getByText('quorate recover b').waitFor()
    await survivor.recover({ acceptDataLoss: true })
    await survivor.state.text.set('/recovered', '')
    await key(page, 'recovered').waitFor()
    await status(page, 'Live')
    await page.getByText('Data may have been lost.').waitFor()
    await screenshot(page, 'data-loss')
    await page.getByRole('button', { name: 'Dismiss' }).click()
    await page.getByRole('region', { name: 'Data loss' }).waitFor({ state: 'detached' })

    await survivor.stop()
    await status(page, /No (quorum|contact)/)
    const listen = { port: Number(voter.address.split(':').at(-1)) }
    const restarted = stack.use(await createPeer({ ...first, listen, logger }))
    await restarted.state.text.set('/empty', '')
    await key(page, 'empty').waitFor()
    await status(page, 'Live')
    assert.equal(await key(page, 'before').count(), 0)
    await page.getByText('Data was lost.').waitFor()
    await (await open(url)).getByText('Data was lost.').waitFor()
    ui.child.kill('SIGTERM')
    assert.equal((await ui.done).code, 0)
  })

  it('tells of a loss after its own server has restarted with the cluster', async () => {
    const port = await freePort()
    let page: Page
    {
      await using cluster = await createTestCluster({ size: 1, cluster: 'orders' })
      await cluster.peers[0].state.text.set('/before', '')
      await using server = await serveDashboard(cluster.peers[0], { token, port })
      page = await open(`${server.url}#token=${token}#keys`)
      await key(page, 'before').waitFor()
    }
    await status(page, 'Offline')
    await using cluster = await createTestCluster({ size: 1, cluster: 'orders' })
    await using _ = await serveDashboard(cluster.peers[0], { token, port })
    await page.getByText('Data was lost.').waitFor()
    await page.reload()
    await page.getByText('Data was lost.').waitFor()
  })
})
