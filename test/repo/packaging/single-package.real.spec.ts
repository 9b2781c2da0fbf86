/** The single package, laid out as an install would. `install/` has the slow tests that really install it. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { cpSync, globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '@quorate/tools/root.js'
import { copySinglePackage } from '@quorate/tools/testing/shared-build'
import { build as bundle } from 'esbuild'
import { Application } from './application.ts'
import { assertRunsProtocolSamples } from './protocol-samples.ts'

interface Sbom {
  readonly bomFormat: string
  readonly metadata: { readonly component: { readonly name: string } }
  readonly components: readonly { name: string; version: string; purl: string }[]
}

describe('The single package, without its optional dependencies', function () {
  this.timeout(120_000)
  let application: Application
  let installed: string
  const read = (file: string) => readFileSync(join(installed, file), 'utf8')
  const code = () => globSync('dist/**/*.js', { cwd: installed }).map(read).join('\n')

  before(async () => {
    application = new Application()
    installed = join(application.folder, 'node_modules/quorate')
    cpSync(join(root, 'package.json'), join(installed, 'package.json'))
    await copySinglePackage(installed)
  })

  after(() => application.remove())

  it('has types for every entry point', () => application.assertHasTypes())

  it("runs the samples of the protocols' READMEs", () =>
    assertRunsProtocolSamples(application.folder))

  it('lists every bundled library in its SBOM and in its licence file', () => {
    const sbom = JSON.parse(read('sbom.cdx.json')) as Sbom
    assert.equal(sbom.bomFormat, 'CycloneDX')
    assert.equal(sbom.metadata.component.name, 'quorate')
    const listed = new Set(sbom.components.map(({ name }) => name))
    const origins = code().matchAll(/^\/\/ .*node_modules\/((?:@[^/]+\/)?[^/]+)/gm)
    const bundled = new Set([...origins].map(([, name = '']) => name))
    assert(bundled.has('libp2p'))
    assert.deepEqual([...bundled.difference(listed)], [])
    const licences = read('THIRD-PARTY-LICENSES')
    for (const { name, version, purl } of sbom.components) {
      assert.equal(decodeURIComponent(purl), `pkg:npm/${name}@${version}`)
      assert(licences.includes(`${name} ${version} (`), name)
    }
  })

  describe('loads only what is needed', () => {
    const tools = 'recipes inspect cli dashboard metrics testing gateway zookeeper'.split(' ')
    const optional = {
      network: /node_modules\/libp2p\//,
      pubsub: /node_modules\/@libp2p\/gossipsub\//,
      mdns: /node_modules\/multicast-dns\//,
      storage: /^packages\/runtime\/src\/storage\/open-disk/,
      tools: new RegExp(`^packages/(${tools.join('|')})/`),
      builtIns: /^NativeModule (https?|tls|zlib)$/,
    }
    async function partsLoadedBy(options?: object): Promise<string[]> {
      const output = await application.run(process.execPath, loadedModules(options))
      const modules: string[] = JSON.parse(output)
      assert(modules.includes('packages/peer/src/create-peer.ts'))
      return Object.entries(optional)
        .filter(([, pattern]) => modules.some((name) => pattern.test(name)))
        .map(([part]) => part)
    }

    it('no tool and no network stack for the import of `quorate`', async () => {
      assert.deepEqual(await partsLoadedBy(), [])
    })

    it('few files for the import of `quorate`, however many entry points share its code', async () => {
      const { metafile } = await bundle({
        absWorkingDir: installed,
        entryPoints: ['dist/single/index.js'],
        bundle: true,
        packages: 'external',
        format: 'esm',
        platform: 'node',
        metafile: true,
        write: false,
      })
      const files = new Set(['dist/single/index.js'])
      for (const file of files) {
        for (const { path, kind, external } of metafile.inputs[file]?.imports ?? []) {
          if (kind === 'import-statement' && !external) files.add(path)
        }
      }
      assert(files.size > 1 && files.size <= 10, [...files].join('\n'))
    })

    it('no network stack in the main thread of a peer with a worker', async () => {
      assert.deepEqual(await partsLoadedBy({ worker: true }), [])
    })

    it('no storage and no HTTP for a default peer', async () => {
      assert.deepEqual(await partsLoadedBy({}), ['network', 'pubsub', 'mdns'])
    })

    it('no pubsub and no multicast DNS if they are turned off', async () => {
      const options = { gossip: false, discovery: { lan: false } }
      assert.deepEqual(await partsLoadedBy(options), ['network'])
    })

    it('and storage if it is asked for', async () => {
      const parts = await partsLoadedBy({ storage: { directory: 'loaded' } })
      assert(parts.includes('storage'))
    })
  })

  it('refuses a first peer without file descriptors, and starts one when some are free', function () {
    if (process.platform !== 'linux') return this.skip()
    const program = application.write('descriptors.js', withoutDescriptors)
    const args = ['-c', 'ulimit -n 64; exec "$0" "$@"', process.execPath, program]
    assert.equal(
      execFileSync('bash', args, { encoding: 'utf8', timeout: 50_000 }),
      'ERR_QUORATE_ADDRESS_UNAVAILABLE EMFILE\nready\n',
    )
  })

  it('runs when it is converted to CommonJS and `import()` is refused, as under Jest', async () => {
    assert.equal(await application.run(process.execPath, withoutImport), 'ready\n')
  })

  it('loads every entry point, by import and by require', async () => {
    assert.equal(await application.run(process.execPath, entryPoints), 'quorate true function\n')
  })

  it('has the quorate command', () => {
    const { bin, version } = JSON.parse(read('package.json'))
    const command = join(installed, bin.quorate)
    assert.match(read(bin.quorate), /^#!\/usr\/bin\/env node\n/)
    assert.equal(
      execFileSync(process.execPath, [command, '--version'], { encoding: 'utf8' }),
      `${version}\n`,
    )
  })

  it('runs in memory, in a worker thread too', async () => {
    for (const worker of [false, true]) {
      assert.equal(await application.run(process.execPath, inMemory(worker)), 'held\n')
    }
  })

  it("leaves V8's fast promises on in a job", async () => {
    const job = withLock('await lock(peer, "a").run(async () => {})')
    const output = await application.run(process.execPath, job, ['--trace-protector-invalidation'])
    assert.doesNotMatch(output, /protector cell Promise/)
  })

  it('names the missing package when storage is asked for', async () => {
    assert.match(
      await application.run(process.execPath, withStorage),
      /^ERR_QUORATE_STORAGE .*classic-level/,
    )
  })

  for (const [format, minify] of [
    ['esm', false],
    ['cjs', false],
    ['cjs', true],
  ] as const) {
    it(`runs in an application that esbuild bundles as ${format}${minify ? ', minified' : ''}`, async () => {
      // The bundle runs in another folder, where no package is installed.
      const elsewhere = new Application()
      try {
        const outfile = join(elsewhere.folder, format === 'esm' ? 'out.mjs' : 'out.cjs')
        const entryPoints = [application.write('main.js', inMemory(false))]
        const options = { bundle: true, platform: 'node', format, minify } as const
        const { warnings } = await bundle({ entryPoints, outfile, ...options })
        assert.deepEqual(warnings, [])
        assert.equal(
          execFileSync(process.execPath, [outfile], { encoding: 'utf8', timeout: 50_000 }),
          'held\n',
        )
      } finally {
        elsewhere.remove()
      }
    })
  }
})

/**
 * Prints the source files of the main thread's code, which the bundle names in comments, and Node's
 * modules. With `options`, it runs a peer first.
 */
const loadedModules = (options?: object) => `
import { registerHooks } from 'node:module'
const names = []
registerHooks({
  load(url, context, next) {
    const loaded = next(url, context)
    for (const [, name] of String(loaded.source).matchAll(/^[/][/] ([^ ]+[.][jt]s)$/gm)) names.push(name)
    return loaded
  },
})
const builtIns = process.moduleLoadList.length
const { createPeer } = await import('quorate')
const options = ${JSON.stringify(options)}
if (options !== undefined) {
  const cluster = 'loaded-' + crypto.randomUUID()
  const peer = await createPeer({ cluster, bootstrap: { expect: 1 }, ...options }).catch((error) => {
    // This installation lacks the database.
    if (error.code !== 'ERR_QUORATE_STORAGE') throw error
  })
  await peer?.ready()
  await peer?.stop()
}
const modules = [...names, ...process.moduleLoadList.slice(builtIns)]
console.log(JSON.stringify(modules))
`

/** Loads the package as Jest does with the manual's transform. Code from `compileFunction` cannot import. */
const withoutImport = `
import { readFileSync } from 'node:fs'
import { createRequire, isBuiltin } from 'node:module'
import { compileFunction } from 'node:vm'
import { transformSync } from ${JSON.stringify(import.meta.resolve('esbuild'))}
const modules = new Map()
const requireFrom = (parent) => (specifier) => {
  if (isBuiltin(specifier)) return process.getBuiltinModule(specifier)
  const path = createRequire(parent).resolve(specifier)
  if (!modules.has(path)) {
    const module = { exports: {}, require: requireFrom(path) }
    modules.set(path, module)
    const { code } = transformSync(readFileSync(path, 'utf8'), { format: 'cjs' })
    compileFunction(code, ['module', 'exports', 'require'])(module, module.exports, module.require)
  }
  return modules.get(path).exports
}
const { createPeer } = requireFrom(process.cwd() + '/')('quorate')
const peer = await createPeer({ cluster: 'converted-' + crypto.randomUUID(), bootstrap: { expect: 1 } })
await peer.ready()
await peer.stop()
console.log('ready')
`

const entryPoints = `
import { createRequire } from 'node:module'
import { Cluster } from 'quorate/cluster'
import { lock } from 'quorate/recipes'
const require = createRequire(import.meta.url)
const { name } = require('quorate/package.json')
console.log(name, require('quorate/recipes').lock === lock, typeof Cluster)
`

const inMemory = (worker: boolean) => `
import { createPeer } from 'quorate'
import { lock } from 'quorate/recipes'
async function main() {
  const cluster = 'single-' + crypto.randomUUID()
  const options = { cluster, bootstrap: { expect: 2 }, worker: ${worker} }
  const peers = await Promise.all([createPeer(options), createPeer(options)])
  await Promise.all(peers.map((peer) => peer.ready()))
  const held = await lock(peers[0], 'a').acquire()
  if (held.isHeld) console.log('held')
  await Promise.all(peers.map((peer) => peer.stop()))
}
void main()
`

const withLock = (body: string) => `
import { createPeer } from 'quorate'
import { lock } from 'quorate/recipes'
const options = { cluster: 'promises-' + crypto.randomUUID(), bootstrap: { expect: 1 } }
const peer = await createPeer(options)
await peer.ready()
${body}
await peer.stop()
`

const withoutDescriptors = `
import { closeSync, openSync } from 'node:fs'
import { createPeer } from 'quorate'
const options = { cluster: 'descriptors-' + crypto.randomUUID(), bootstrap: { expect: 1 } }
const held = []
try {
  for (;;) held.push(openSync('/dev/null', 'r'))
} catch {}
const refusal = await createPeer(options).catch((error) => error)
for (const descriptor of held) closeSync(descriptor)
console.log(refusal.code, refusal.data?.reason)
const peer = await createPeer(options)
await peer.ready()
await peer.stop()
console.log('ready')
`

const withStorage = `
import { createPeer } from 'quorate'
const options = { cluster: 'single', discovery: { lan: false }, storage: { directory: 'data' } }
await createPeer(options).catch(({ code, message }) => console.log(code, message))
`
