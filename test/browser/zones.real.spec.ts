import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { serveDashboard } from 'quorate/dashboard'
import { screenshot, useBrowser } from './browser.ts'

describe('The zones on the dashboard', function () {
  this.timeout(120_000)
  const open = useBrowser()

  it('appear as text beside each peer, and the filter finds them', async () => {
    const cluster = uniqueCluster('zones')
    await using peer = await createPeer({
      cluster,
      name: 'a',
      zone: 'east',
      bootstrap: { expect: 1 },
    })
    await using other = await createPeer({ cluster, name: 'b', zone: '<i>west</i>', voter: false })
    await other.ready()
    await using server = await serveDashboard(peer)
    const page = await open(server.url)
    await page.getByText('zone east').waitFor()
    await page.getByRole('link', { name: 'Peers', exact: true }).click()
    await page.getByRole('row', { name: /zone <i>west<\/i>/ }).waitFor()
    await screenshot(page, 'zones')
    await page.getByLabel('Filter peers').fill('west')
    await page.getByRole('row', { name: /zone east/ }).waitFor({ state: 'detached' })
  })
})
