/** Slow, and needs the registry: packs a fresh clone and installs the tarball. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { build } from '@quorate/tools/build'
import { root } from '@quorate/tools/root.js'
import { manifestIn } from '@quorate/tools/workspace'
import { Application } from '../application.ts'
import { describeInstall } from './installed-package.ts'
import { commitWorkingTree, npm, pnpmAdd } from './package-managers.ts'

const { version } = manifestIn(root)

const managers = {
  npm: (tarballs: readonly string[], cwd: string) => npm(['install', ...tarballs], { cwd }),
  pnpm: (tarballs: readonly string[], cwd: string) =>
    pnpmAdd([...tarballs, '--allow-build=classic-level'], { cwd }),
}

describe('Installing the tarball', function () {
  this.timeout(600_000)
  let folder: string
  const tarball = (name: string) => join(folder, `${name}-${version}.tgz`)

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-tarballs-'))
    const clone = join(folder, 'clone')
    await commitWorkingTree(clone)
    await npm(['pack', '--pack-destination', folder], { cwd: clone })
    await build(join(folder, 'built'))
    const parts = ['kernel', 'recipes'].map((name) => `./built/node_modules/@quorate/${name}`)
    await npm(['pack', ...parts], { cwd: folder })
  })

  after(() => rmSync(folder, { recursive: true, force: true }))

  for (const [name, install] of Object.entries(managers)) {
    describeInstall(`with ${name}`, (cwd) => install([tarball('quorate')], cwd))

    it(`with ${name} beside @quorate packages: errors are instances of the same classes`, async () => {
      const application = new Application()
      try {
        await install(
          ['quorate', 'quorate-kernel', 'quorate-recipes'].map(tarball),
          application.folder,
        )
        assert.equal(await application.run(process.execPath, errors), 'true true\n'.repeat(4))
      } finally {
        application.remove()
      }
    })
  }
})

const errors = `
import * as kernel from '@quorate/kernel'
import * as separate from '@quorate/recipes'
import { createPeer, QuorateError } from 'quorate'
import * as included from 'quorate/recipes'
const calls = [
  () => createPeer({}),
  () => separate.lock(undefined, ''),
  () => included.lock(undefined, ''),
  () => kernel.assert(false, 'a'),
]
for (const call of calls) {
  try {
    await call()
  } catch (error) {
    console.log(error instanceof QuorateError, error instanceof kernel.QuorateError)
  }
}
`
