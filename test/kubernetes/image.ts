/** What the example's Dockerfile puts in `/app`: the package as it is published, and the service. */
import { execFile } from 'node:child_process'
import { cpSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { promisify } from 'node:util'
import { root } from '@quorate/tools/root.js'
import { copySinglePackage } from '@quorate/tools/testing/shared-build'
import { imageEnv, imageProgram } from '../examples/service-manifests.ts'

/** The supervisor gives each run its own temporary folder. */
const folder = join(tmpdir(), 'app')

export const image = {
  folder,
  /** The arguments of Node for a container: the service, inside a program that adds a job. */
  args: ['job-program.ts', `./${relative('examples/service', imageProgram())}`],
  env: { ...imageEnv(), PATH: process.env.PATH, NODE_COMPILE_CACHE: join(folder, 'compiled') },
} as const

export async function buildImage(): Promise<void> {
  const installed = join(folder, 'node_modules/quorate')
  cpSync(join(root, 'package.json'), join(installed, 'package.json'))
  await copySinglePackage(installed)
  const storage = 'node_modules/classic-level'
  symlinkSync(realpathSync(join(root, storage)), join(folder, storage))
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }')
  cpSync(join(root, 'examples/service/src'), join(folder, 'src'), { recursive: true })
  cpSync(new URL('job-program.ts', import.meta.url), join(folder, 'job-program.ts'))
  // Dozens of pods start on a few cores. Only a process that exits by itself fills the cache.
  const imports = ['quorate', 'quorate/metrics', 'quorate/recipes'].map(
    (name) => `--import=${name}`,
  )
  const withWorker = `const { createPeer } = await import('quorate')
    const discovery = { lan: false }
    const peer = await createPeer({ cluster: 'image', bootstrap: { expect: 1 }, discovery, worker: true })
    await peer.ready()
    await peer.stop()`
  await promisify(execFile)(process.execPath, [...imports, '--eval', withWorker], {
    cwd: folder,
    // With the image's `NODE_ENV`, this peer would count as deployed.
    env: { ...image.env, NODE_ENV: 'development' },
  })
}
