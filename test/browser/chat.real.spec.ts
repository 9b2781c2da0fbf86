import assert from 'node:assert/strict'
import { uniqueCluster } from '@quorate/test-support/peers'
import { exampleStarter } from '../examples/example-process.ts'
import { screenshot, useBrowser } from './browser.ts'

describe('the chat example in a browser', function () {
  this.timeout(120_000)
  const open = useBrowser(/^WebSocket connection to .* failed/)
  const start = exampleStarter()
  const CLUSTER = uniqueCluster('chat')

  async function replica(PORT = '0') {
    const running = start({ program: 'examples/chat/src/main.ts', env: { CLUSTER, PORT } })
    await running.prints(/replica \S+\n/)
    await running.prints(/leading/i)
    const [, url, name] = /Listening on (\S+)\n.* replica (\S+)/.exec(running.output)
    return { running, url, name }
  }

  it('names its replica, fits a phone, and keeps a typed line while disconnected', async () => {
    const [a, b] = [await replica(), await replica()]
    const desktop = await open(a.url)
    const phone = await open(b.url, { viewport: { width: 320, height: 568 }, isMobile: true })
    await desktop.getByText(`Connected to ${a.name}`).waitFor()
    await phone.getByText(`Connected to ${b.name}`).waitFor()
    const line = `<b>${'wide'.repeat(40)}</b>`
    await desktop.getByLabel('Your line').fill(line)
    await desktop.getByRole('button').click()
    await phone.getByText(line).waitFor()
    for (const tag of ['html', 'ul'])
      assert.ok((await phone.locator(tag).evaluate(({ scrollWidth }) => scrollWidth)) <= 320, tag)

    b.running.signal('SIGKILL')
    await phone.getByText('Disconnected').waitFor()
    await phone.getByLabel('Your line').fill('still here')
    await phone.keyboard.press('Enter')
    assert.equal(await phone.getByLabel('Your line').inputValue(), 'still here')
    await screenshot(phone, 'chat')

    const again = await replica(new URL(b.url).port)
    await phone.getByText(`Connected to ${again.name}`).waitFor()
    await phone.getByRole('button').click()
    await desktop.getByText('still here').waitFor()
  })
})
