/** The dashboard in the single package, where neither esbuild nor the page's sources exist. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '@quorate/tools/root.js'
import { copySinglePackage } from '@quorate/tools/testing/shared-build'
import { build as bundle } from 'esbuild'
import { Application } from './application.ts'

describe('The dashboard in the single package', function () {
  this.timeout(120_000)
  let application: Application
  let installed: string

  before(async () => {
    application = new Application()
    installed = join(application.folder, 'node_modules/quorate')
    cpSync(join(root, 'package.json'), join(installed, 'package.json'))
    await copySinglePackage(installed)
  })

  after(() => application.remove())

  async function bundled(name: string, source: string): Promise<string> {
    const outfile = join(application.folder, `${name}.cjs`)
    const entryPoints = [application.write(`${name}.js`, source)]
    await bundle({ entryPoints, outfile, bundle: true, minify: true, platform: 'node' })
    return outfile
  }

  it("lists the page's libraries in the SBOM and the licence file", () => {
    const { components } = JSON.parse(readFileSync(join(installed, 'sbom.cdx.json'), 'utf8'))
    const listed = components.map(({ name }: { name: string }) => name)
    const licences = readFileSync(join(installed, 'THIRD-PARTY-LICENSES'), 'utf8')
    for (const name of ['preact', 'htm']) {
      assert(listed.includes(name), name)
      assert.match(licences, new RegExp(`^${name} \\d`, 'm'))
    }
    assert(!listed.includes('esbuild'))
  })

  it('adds nothing to an application that does not import it', async () => {
    const file = await bundled('without', "export { createPeer } from 'quorate'")
    assert(!readFileSync(file, 'utf8').includes('<!doctype html>'))
  })

  it('serves its page, also from a bundled application', async () => {
    assert.equal(await application.run(process.execPath, program), 'true packaged\n')
    const file = await bundled('with', program)
    assert.equal(execFileSync(process.execPath, [file], { encoding: 'utf8' }), 'true packaged\n')
  })
})

/** Prints whether the policy allows the page's script, and the cluster's name. */
const program = `
import { createHash } from 'node:crypto'
import { createPeer } from 'quorate'
import { serveDashboard } from 'quorate/dashboard'
async function main() {
  const options = { bootstrap: { expect: 1 }, discovery: { lan: false } }
  const peer = await createPeer({ cluster: 'packaged', ...options })
  const dashboard = await serveDashboard(peer)
  const page = await fetch(dashboard.url)
  const [, script] = /<script type="module">(.+)<.script>/s.exec(await page.text())
  const hash = createHash('sha256').update(script).digest('base64')
  const headers = { authorization: 'Bearer ' + dashboard.url.split('#token=')[1] }
  const { cluster } = await (await fetch(new URL('?view=overview', dashboard.url), { headers })).json()
  console.log(page.headers.get('content-security-policy').includes(hash), cluster)
  await dashboard.close()
  await peer.stop()
}
void main()
`
