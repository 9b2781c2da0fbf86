import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { trackProcess } from '@quorate/test-support/leftovers'
import { until, within } from '@quorate/test-support/until'
import { root } from '@quorate/tools/root.js'
import { screenshot, useBrowser } from './browser.ts'

describe('The demo', function () {
  this.timeout(120_000)
  const open = useBrowser()

  it('heals after its buttons kill, add and pause peers, and leaves no process', async () => {
    const env = { ...process.env, PORT: '0' }
    const demo = trackProcess(
      spawn(process.execPath, [join(root, 'examples/demo/src/main.ts')], { env }),
    )
    let output = ''
    for (const stream of [demo.stdout, demo.stderr]) stream?.on('data', (data) => (output += data))
    // Every process of the demo inherits its output, which closes only when the last one ends.
    const closed = once(demo, 'close')
    const address = await until('an address', () => /http:\S+(?=\n)/.exec(output)?.[0], 60_000)
    const [url, token] = address.split('#token=')
    const headers = { authorization: `Bearer ${token}` }
    const overview = await (await fetch(`${url}?view=overview`, { headers })).json()
    assert.ok((overview as { term: number }).term > 0, 'the address came before the cluster')
    assert.equal(overview.quorum.voters, 5, 'the address came before the last voter')
    const page = await open(address)
    const node = (name: string) => page.getByRole('radio', { name })
    const press = async (label: string, name: string) => {
      await node(`${name},`).locator('.disc').click()
      await page.getByRole('button', { name: `${label} ${name}` }).click()
    }
    await page.getByText('5 of 5 voters').waitFor({ timeout: 60_000 })

    const [leader = ''] = (await node('leader, alive').getAttribute('aria-label'))?.split(',') ?? []
    await press('Kill', leader)
    await page.getByText(`${leader} is dead`).waitFor()
    await node('leader, alive').waitFor()
    await page.getByRole('button', { name: 'Add a peer' }).click()
    await node('peer-6, voter, alive').waitFor()

    await press('Pause', 'peer-6')
    await page.getByText('peer-6 is suspected').first().waitFor()
    await screenshot(page, 'demo')
    await press('Resume', 'peer-6')
    await page.getByRole('radio', { name: /^peer-6, \w+, alive/ }).waitFor()
    await page.getByRole('link', { name: 'Locks' }).click()
    await page.getByRole('region', { name: 'nightly-report' }).getByText('next').waitFor()
    await screenshot(page, 'demo-locks')

    await page.getByRole('link', { name: 'Schedules' }).click()
    await page.getByRole('row', { name: 'take-orders' }).getByText('succeeded').waitFor()
    await page.getByRole('link', { name: 'Queues' }).click()
    await page.getByRole('link', { name: 'failed item' }).click()
    await page.getByText('550 no such mailbox').first().waitFor()
    await page.getByRole('link', { name: 'Shards' }).click()
    await page.getByRole('region', { name: 'tenants' }).getByText('peer-6').waitFor()

    await page.getByRole('link', { name: 'Peers' }).click()
    await page.getByRole('button', { name: 'Pause peer-6' }).click()
    await page.getByRole('button', { name: 'Resume peer-6' }).waitFor()
    await screenshot(page, 'demo-peers')
    demo.kill('SIGKILL')
    await within('every process has ended, also the paused one', closed, 20_000)
    assert.doesNotMatch(output, /Error/)
  })
})
