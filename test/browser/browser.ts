/** Starts the system's Chromium, and opens pages that fail their test on any error. */
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core'

const programs = ['chromium', 'chromium-browser', 'google-chrome']

/** Without these, Chromium contacts its vendor's servers in the background. */
const flags = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
]

function findChromium(): string {
  const { CHROMIUM_PATH, PATH = '' } = process.env
  const onPath = programs.flatMap((name) => PATH.split(delimiter).map((dir) => join(dir, name)))
  const found = (CHROMIUM_PATH ? [CHROMIUM_PATH] : onPath).find((file) => existsSync(file))
  if (found !== undefined) return found
  throw new Error(
    `Chromium is not ${CHROMIUM_PATH ? `at ${CHROMIUM_PATH}` : 'on PATH'}; install it (apt-get install chromium), or set CHROMIUM_PATH to its program`,
  )
}

export type Open = (url: string, options?: BrowserContextOptions) => Promise<Page>

/**
 * Call it inside `describe`. A test fails if its page throws, breaks the content security policy,
 * opens an alert or requests anything from another origin.
 */
export function useBrowser(expectedError?: RegExp): Open {
  let browser: Browser | undefined
  const problems: string[] = []
  before(async () => {
    browser = await chromium.launch({ executablePath: findChromium(), args: flags })
  })
  afterEach(async () => {
    for (const context of browser?.contexts() ?? []) await context.close()
    assert.deepEqual(problems.splice(0), [])
  })
  after(() => browser?.close())

  return async (url, options) => {
    const context = await browser!.newContext({
      viewport: { width: 1280, height: 800 },
      ...options,
    })
    const page = await context.newPage()
    page.on('pageerror', (error) => problems.push(String(error)))
    page.on('dialog', (dialog) => problems.push(`alert: ${dialog.message()}`))
    page.on('console', (message) => {
      if (expectedError?.test(message.text())) return
      // Tests provoke refusals, which Chromium logs.
      const isRefusal = message.text().startsWith('Failed to load resource')
      if (message.type() === 'error' && !isRefusal) problems.push(message.text())
    })
    page.on('request', (request) => {
      if (new URL(request.url()).origin !== new URL(url).origin) problems.push(request.url())
    })
    // An address with its token may be followed by a place, such as `#keys`.
    const [address, ...fragments] = url.split('#')
    if (fragments.length === 0) await page.goto(url)
    for (const fragment of fragments) await page.goto(`${address}#${fragment}`)
    return page
  }
}

/** Saves `NAME.png` if `QUORATE_SCREENSHOTS` names a folder. */
export async function screenshot(page: Page, name: string): Promise<void> {
  const folder = process.env.QUORATE_SCREENSHOTS
  if (folder) await page.screenshot({ path: join(folder, `${name}.png`) })
}
