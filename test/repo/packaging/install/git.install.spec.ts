/** Slow, and needs the registry: each install builds the package in a fresh clone. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describeInstall } from './installed-package.ts'
import { commitWorkingTree, pnpmAdd, withNpm } from './package-managers.ts'

describe('Installing from a git URL', function () {
  this.timeout(600_000)
  let repository: string
  let url: string

  before(async () => {
    repository = mkdtempSync(join(tmpdir(), 'quorate-repository-'))
    url = `git+${pathToFileURL(repository)}`
    await commitWorkingTree(repository)
  })

  after(() => rmSync(repository, { recursive: true, force: true }))

  describeInstall('with npm 12, for production', (cwd) =>
    withNpm(12, `npm install --omit=dev ${url} --allow-git=root`, {
      cwd,
      node: process.execPath,
      env: { NODE_ENV: 'production' },
    }),
  )

  describeInstall('with pnpm', (cwd) =>
    pnpmAdd([url, `--allow-build=quorate@${url}`, '--allow-build=classic-level'], {
      cwd,
      node: process.execPath,
    }),
  )
})
