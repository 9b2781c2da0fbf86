import assert from 'node:assert/strict'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import type { Page } from 'playwright-core'
import type { Peer } from 'quorate'
import { type DashboardServer, serveDashboard } from 'quorate/dashboard'
import { lock } from 'quorate/recipes'
import { token } from '../integration/dashboard/client.ts'
import { type Doomed, logger, startDoomed } from '../integration/dashboard/outage-fixture.ts'
import { screenshot, useBrowser } from './browser.ts'

const tabs = ['Keys', 'Locks', 'Services', 'Queues', 'Schedules', 'Shards']

const go = (page: Page, tab: string) => page.getByRole('link', { name: tab, exact: true }).click()

describe('The dashboard in a browser, in an outage', function () {
  this.timeout(90_000)
  const open = useBrowser()
  let doomed: Doomed
  let observer: Peer
  const dashboards = {} as Record<'before' | 'during', DashboardServer>

  before(async () => {
    doomed = await startDoomed()
    await lock(doomed.gamma, 'kept').acquire()
    const early = await doomed.observe('early')
    await early.state.sync()
    dashboards.before = await serveDashboard(early, { token })
    await doomed.killMajority()
    observer = await doomed.observe('late')
    dashboards.during = await serveDashboard(observer, { token })
  })

  after(async () => {
    await Promise.all(Object.values(dashboards).map((dashboard) => dashboard.close()))
    await doomed?.stop()
  })

  for (const when of ['before', 'during'] as const) {
    it(`tells the truth on every page, if started ${when} the outage`, async () => {
      const colorScheme = when === 'before' ? 'dark' : 'light'
      const page = await open(`${dashboards[when].url}#token=${token}`, { colorScheme })
      const panel = page.getByRole('region', { name: 'Outage' })
      const { revision } = doomed.gamma.inspect().log
      await panel.getByText('2 of 3 voters are missing: alpha, beta.').waitFor()
      await panel.getByText('The application cannot write, take locks or start jobs.').waitFor()
      await panel.getByText(`voter, revision ${revision}`).waitFor()
      await panel.getByText('quorate recover gamma').waitFor()
      await page.getByText('1 of 3 voters', { exact: true }).waitFor()
      await page.getByText(`Possibly stale · revision ${revision}`).waitFor()
      await page.getByText('Jobs are possibly stale').waitFor()
      assert.doesNotMatch(
        await page.locator('main').ariaSnapshot(),
        /None failing|\b0 keys|No failing/,
      )
      await screenshot(page, `outage-${when}-overview`)

      const isDisabled = async (name: string) => {
        const button = page.getByRole('button', { name })
        assert.ok(await button.isDisabled(), name)
        assert.equal(await button.getAttribute('title'), 'Needs a quorum')
      }
      const checks: Record<string, () => Promise<unknown>> = {
        Peers: () => isDisabled('Make leader: gamma'),
        async Keys() {
          await isDisabled('New key')
          await go(page, 'config/')
          await page.getByRole('row', { name: /mine.*alpha dead/ }).waitFor()
          await go(page, 'limit')
          await isDisabled('Edit')
          await isDisabled('Delete')
        },
        async Locks() {
          await page.getByText('alpha dead').waitFor()
          await page
            .getByRole('region', { name: 'migrate' })
            .getByText('gamma', { exact: true })
            .waitFor()
          await isDisabled('Release migrate from alpha')
          // A live holder loses its lock too, at a time that the stale keys do not show.
          await page
            .getByRole('region', { name: 'kept' })
            .getByText(/acquired .* ago/)
            .waitFor()
        },
        Services: () => page.getByText('alpha dead').waitFor(),
        async Queues() {
          await go(page, 'mail')
          await isDisabled('Retry order-17')
          await isDisabled('Remove order-17')
        },
        async Schedules() {
          await page.getByText('on alpha (dead)').waitFor()
          await isDisabled('Run now')
        },
        Shards: () => page.getByText('4 on dead peers', { exact: true }).waitFor(),
      }
      for (const [tab, check] of Object.entries(checks)) {
        await go(page, tab)
        await check()
        await panel.getByText('Start at least 1 of alpha, beta again').waitFor()
        await panel.getByText('are disabled, because they need a quorum').waitFor()
        if (tab !== 'Peers') await page.getByText('Possibly stale.').waitFor()
        await screenshot(page, `outage-${when}-${tab.toLowerCase()}`)
      }
    })
  }

  it("keeps the survivor's copy out of the serving peer's replica", async () => {
    const page = await open(`${dashboards.during.url}#token=${token}`)
    await page.getByText('Possibly stale · revision').waitFor()
    await assert.rejects(observer.state.get('/config/limit', { signal: AbortSignal.timeout(100) }))
    assert.equal(observer.state.local.get('/config/limit'), undefined)
    assert.equal(observer.inspect().log.appliedIndex, 0)
  })

  it('fits a phone, and returns to normal with the quorum', async () => {
    const viewport = { width: 375, height: 740 }
    const page = await open(`${dashboards.during.url}#token=${token}`, { viewport })
    await page.getByText('quorate recover gamma').waitFor()
    await screenshot(page, 'outage-phone-overview')
    await go(page, 'Locks')
    await page.getByText('alpha dead').waitFor()
    assert.ok(await page.evaluate('document.documentElement.scrollWidth <= innerWidth'))
    await screenshot(page, 'outage-phone-locks')
    await go(page, 'Keys')
    await doomed.restartBeta()
    await page.getByText('Live', { exact: true }).waitFor()
    assert.ok(await page.getByRole('button', { name: 'New key' }).isEnabled())
    assert.doesNotMatch(await page.locator('main').ariaSnapshot(), /stale|quorum|lost/i)
  })

  it('keeps the backticks of a name in the advice, and marks only commands as code', async () => {
    const name = 'a `b` c`d'
    const options = { cluster: uniqueCluster('named'), name, discovery: { lan: false }, logger }
    const peer = await createPeer(options)
    await using dashboard = await serveDashboard(peer)
    await peer.stop()
    const step = (await open(dashboard.url)).locator('.steps li')
    assert.equal(await step.textContent(), `Restart the process of ${name}, or run quorate status.`)
    assert.deepEqual(await step.locator('code').allTextContents(), ['quorate status'])
  })

  it('shows nothing as zero or empty while no peer has any data', async () => {
    const options = { cluster: uniqueCluster('lone'), discovery: { lan: false }, logger }
    await using lone = await createPeer({ ...options, bootstrap: { expect: 3 } })
    await using dashboard = await serveDashboard(lone)
    const page = await open(dashboard.url)
    await page.getByText('1 of 3 initial voters are running').waitFor()
    await page.getByText('Voters unknown').waitFor()
    assert.doesNotMatch(await page.locator('.tiles').ariaSnapshot(), /\b0\b|None failing/)
    await screenshot(page, 'outage-unknown-overview')
    for (const tab of tabs) {
      await go(page, tab)
      await page.getByText(new RegExp(`^${tab}.* are unknown$`)).waitFor()
      assert.equal(await page.locator('.empty', { hasText: /^No / }).count(), 0)
    }
    await screenshot(page, 'outage-unknown-shards')
  })
})
