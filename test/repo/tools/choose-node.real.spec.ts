/**
 * The scripts where the pinned Node cannot run. A clone here has only the tools' own files, and a
 * stand-in for pnpm leaves what the `node` package leaves on such a machine.
 */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { cpSync, globSync, lstatSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'

const tools = 'packages/tools/src'

/** Like a program for glibc on Alpine, this one fails with ENOENT, because its loader is missing. */
const withoutLoader = `
  mkdir -p node_modules/node/bin node_modules/.bin
  echo '#!/lib/no-such-loader' > node_modules/node/bin/node
  chmod +x node_modules/node/bin/node
  ln -sf ../node/bin/node node_modules/.bin/node`
const failingScripts = 'case "$*" in *--ignore-scripts) ;; *) exit 1 ;; esac'

describe('where the pinned Node cannot run', () => {
  let clone: string

  beforeEach(() => {
    clone = mkdtempSync(join(tmpdir(), 'quorate-clone-'))
    for (const file of globSync(`${tools}/{,preload/}*.js`)) cpSync(file, join(clone, file))
    mkdirSync(join(clone, 'examples'))
    write('pnpm-workspace.yaml', '')
    write('package.json', '{ "type": "module" }')
    write(`${tools}/packaging/single-package.ts`, 'console.log(process.execPath as string)')
  })

  afterEach(() => rmSync(clone, { recursive: true }))

  function write(file, text) {
    mkdirSync(dirname(join(clone, file)), { recursive: true })
    writeFileSync(join(clone, file), text, { mode: 0o755 })
  }

  function run(script, install, { env = {} } = {}) {
    write('bin/npx', `#!/bin/sh\n${install}`)
    const args = [join(tools, script), join(tools, 'packaging/single-package.ts')]
    const PATH = `${join(clone, 'bin')}${delimiter}${process.env.PATH}`
    return spawnSync(process.execPath, args, {
      cwd: clone,
      env: { PATH, ...env },
      encoding: 'utf8',
    })
  }

  for (const script of ['run.js', 'prepare.js']) {
    it(`${script} uses the user's Node, and removes the link that would hide it`, () => {
      const { stdout, stderr } = run(script, withoutLoader)
      assert.equal(stdout.trim(), process.execPath, stderr)
      assert.throws(() => lstatSync(join(clone, 'node_modules/.bin/node')), { code: 'ENOENT' })
    })

    it(`${script} uses the Node in QUORATE_NODE`, () => {
      write('other-node', '#!/bin/sh\necho other')
      const env = { QUORATE_NODE: join(clone, 'other-node') }
      const { stdout, stderr } = run(script, withoutLoader, { env })
      assert.equal(stdout.trim(), 'other', stderr)
    })
  }

  it('installs again without scripts if they fail', () => {
    const { stdout, stderr } = run('run.js', `mkdir -p node_modules; ${failingScripts}`)
    assert.equal(stdout.trim(), process.execPath, stderr)
  })

  it("says what to install if the user's Node cannot run TypeScript", () => {
    write('old-node', '#!/bin/sh\nexit 1')
    const NODE_OPTIONS = `--import=data:text/javascript,process.execPath='${clone}/old-node'`
    const { status, stderr } = run('run.js', withoutLoader, { env: { NODE_OPTIONS } })
    assert.equal(status, 1)
    assert.match(stderr, /does not run on this machine.* Install Node\.js 26 or newer.*\n$/)
  })

  it('names a QUORATE_NODE that does not start', () => {
    const { status, stderr } = run('run.js', withoutLoader, { env: { QUORATE_NODE: '/missing' } })
    assert.equal(status, 1)
    assert.match(stderr, /QUORATE_NODE names \/missing, .*\n$/)
  })

  it('recommends a tarball on 32-bit ARM, where pnpm does not start', () => {
    const NODE_OPTIONS = `--import=data:text/javascript,Object.defineProperty(process,'arch',{value:'arm'})`
    const { status, stderr } = run('prepare.js', 'echo no binary; exit 3', {
      env: { NODE_OPTIONS },
    })
    assert.equal(status, 3)
    assert.match(stderr, /no binary\n[^$]*npm pack/)
  })
})
