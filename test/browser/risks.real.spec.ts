import assert from 'node:assert/strict'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { serveDashboard } from 'quorate/dashboard'
import { screenshot, useBrowser } from './browser.ts'

describe('The risks on the dashboard', function () {
  this.timeout(120_000)
  const open = useBrowser()

  it("appear once each, and as text, whatever a peer's report has", async () => {
    await using peer = await createPeer({
      cluster: uniqueCluster('risks'),
      bootstrap: { expect: 1 },
    })
    await peer.ready()
    const risks = [{ name: '<b>name</b>', warning: '<img src=x>', remedy: '<i>a fix</i>' }]
    const [own] = await peer.reports()
    const access = globalThis[Symbol.for('quorate.internals')].get(peer).observer
    const reworded = [{ ...risks[0], warning: 'other words' }]
    access.reports = async () => [
      { ...own, report: { ...own.report, risks } },
      { peer: { id: 'b', name: 'second' }, report: { ...own.report, risks: reworded } },
    ]
    await using server = await serveDashboard(peer)
    const page = await open(server.url)
    await page
      .getByText(/Risk <b>name<\/b> at .*, second: <img src=x>; other words. Fix: <i>a fix<\/i>/)
      .waitFor()
    assert.equal(await page.locator('.risk :is(b, img, i)').count(), 0)
    assert.equal(await page.locator('.risk').count(), 1)
    await screenshot(page, 'risks')
  })
})
