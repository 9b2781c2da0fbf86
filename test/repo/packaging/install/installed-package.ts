/** The tests that every way of installing `quorate` has to pass. */
import assert from 'node:assert/strict'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '@quorate/tools/root.js'
import { Application, lockOnDisk } from '../application.ts'

/** @param install Installs the package into the empty project in `cwd`. */
export function describeInstall(title: string, install: (cwd: string) => Promise<void>): void {
  describe(title, () => {
    let application: Application

    before(async () => {
      application = new Application()
      await install(application.folder)
    })

    after(() => application.remove())

    it('has types', () => application.assertHasTypes())

    it('has its SBOM, its licences and every file that its README links to', () => {
      const installed = join(application.folder, 'node_modules/quorate')
      const readme = readFileSync(join(installed, 'README.md'), 'utf8')
      const links = [...readme.matchAll(/\]\(([^)#]+)/g)].map(([, target = '']) => target)
      const missing = [...links, 'sbom.cdx.json', 'LICENSE', 'THIRD-PARTY-LICENSES'].filter(
        (file) => file.startsWith('..') || !existsSync(join(installed, file)),
      )
      assert.deepEqual(missing, [], 'add them to "files" in the root package.json')
    })

    it('has the alert rules and the Grafana dashboard where the guide says', () => {
      for (const name of ['alerts.yml', 'grafana-dashboard.json']) {
        const read = (from: string) => readFileSync(join(from, 'examples/monitoring', name), 'utf8')
        assert.equal(read(join(application.folder, 'node_modules/quorate')), read(root), name)
      }
    })

    it('has the files that the guides say to copy, and they run', async () => {
      const read = (path: string) =>
        readFileSync(join(application.folder, 'node_modules/quorate', path), 'utf8')
      for (const name of ['session-store', 'rate-limit-store', 'local-cache', 'main']) {
        application.write(`${name}.mts`, read(`examples/express/src/${name}.ts`))
      }
      const host = read('packages/election/examples/standalone.ts')
      application.write('host.mts', host.replaceAll('@quorate/', 'quorate/'))
      const imports = ['rate-limit-store', 'local-cache', 'host'].map(
        (name) => `import './${name}.mts'`,
      )
      assert.match(await application.run(process.execPath, imports.join('\n')), /leads now/)
    })

    it('takes a lock with storage, in a worker thread too', async () => {
      assert.equal(await application.run(process.execPath, lockOnDisk), 'held\nheld\n')
    })

    it("runs the README's example, and two processes outlive the leader", () =>
      application.assertSurvivesLeaderCrash(process.execPath))
  })
}
