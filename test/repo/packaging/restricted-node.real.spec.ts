/** The single package where Node restricts it: in a single executable, and under `--permission`. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { cpSync, mkdirSync, realpathSync, symlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { root } from '@quorate/tools/root.js'
import { copySinglePackage } from '@quorate/tools/testing/shared-build'
import { build as bundle } from 'esbuild'
import { Application } from './application.ts'

const program = (options: object) => `
import { createPeer } from 'quorate'
try {
  const peer = await createPeer({ cluster: 'restricted-' + process.pid, ...${JSON.stringify(options)} })
  await peer.state.text.set('/key', 'a')
  await peer.stop()
  console.log('it ran')
} catch ({ message }) {
  console.log(message)
}`

const alone = { bootstrap: { expect: 1 }, discovery: { lan: false } }

function linkLibrary(name: string, { folder }: Application): void {
  const link = join(folder, 'node_modules', name)
  mkdirSync(dirname(link), { recursive: true })
  symlinkSync(realpathSync(join(root, 'packages/runtime/node_modules', name)), link)
}

describe('A restricted Node', function () {
  this.timeout(120_000)
  let application: Application

  before(async () => {
    application = new Application()
    const installed = join(application.folder, 'node_modules/quorate')
    cpSync(join(root, 'package.json'), join(installed, 'package.json'))
    await copySinglePackage(installed)
    linkLibrary('classic-level', application)
  })

  after(() => application.remove())

  it('in a single executable finds the native libraries in its folder, or says to install them there', async () => {
    const device = new Application()
    try {
      const [main, output] = [join(device.folder, 'main.mjs'), join(device.folder, 'main')]
      const source = program({ ...alone, storage: join(device.folder, 'data'), transport: 'quic' })
      const entryPoints = [application.write('main.js', source)]
      await bundle({ entryPoints, outfile: main, bundle: true, platform: 'node', format: 'esm' })
      const settings = { main, output, mainFormat: 'module', disableExperimentalSEAWarning: true }
      execFileSync(process.execPath, [
        '--build-sea',
        device.write('sea.json', JSON.stringify(settings)),
      ])
      const run = () => execFileSync(output, { encoding: 'utf8', timeout: 50_000 })
      linkLibrary('@chainsafe/libp2p-quic', device)
      assert.match(run(), /`npm install classic-level` in the executable's folder/)
      linkLibrary('classic-level', device)
      assert.equal(run(), 'it ran\n')
    } finally {
      device.remove()
    }
  })

  describe('under --permission', () => {
    const run = (options: object, ...flags: string[]) =>
      application.run(process.execPath, program(options), [
        '--permission',
        '--allow-net',
        `--allow-fs-read=${root}`,
        ...flags,
      ])

    it("names the flag with which 'auto' works", async () => {
      const auto = (...flags: string[]) =>
        run(
          { bootstrap: 'auto', secret: randomUUID() },
          `--allow-fs-read=${application.folder}`,
          ...flags,
        )
      const advice = /pass (--allow-fs-read=\/proc\S+),/
      assert.match(await auto(), advice)
      assert.equal(await auto(advice.exec(await auto())[1]), 'it ran\n')
    })

    it('says why storage cannot work', async () => {
      const onDisk = (...flags: string[]) =>
        run({ ...alone, storage: 'data' }, '--allow-fs-read=*', '--allow-fs-write=*', ...flags)
      assert.match(await onDisk(), /run without `node --permission`/)
      assert.match(await onDisk('--allow-addons'), /sync API is disabled when Permission Model/)
    })
  })
})
