/**
 * Provides the first release from git history, for tests of upgrades. Node runs its sources
 * directly, with this checkout's third-party libraries.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  symlinkSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

export const releasedCommit = '2020659'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const packages = [
  'kernel',
  'membership',
  'election',
  'replicated-state',
  'runtime',
  'quorate',
  'recipes',
]

export interface Released {
  /** The URLs of its entry points, for `import()`. */
  readonly quorate: string
  readonly recipes: string
  /** The `program` of a `PeerProcess` that runs this release. */
  readonly program: URL
  /** Deletes the temporary folder. */
  readonly remove: () => void
}

/** Why the release cannot be built here, as a reason to skip a test; undefined if it can. */
export function whyNoRelease(): string | undefined {
  const { status } = spawnSync('git', ['cat-file', '-e', `${releasedCommit}^{commit}`], {
    cwd: root,
  })
  if (status === 0) return undefined
  return `commit ${releasedCommit} is not in this checkout's git history; fetch the full history`
}

/** Builds the release in a temporary folder. */
export function buildRelease(): Released {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-released-')))
  const remove = () => rmSync(folder, { recursive: true, force: true })
  try {
    extract(folder)
    linkLibraries(folder)
  } catch (error) {
    remove()
    throw error
  }
  const url = (path: string) => pathToFileURL(join(folder, 'packages', path))
  return {
    quorate: url('quorate/src/index.ts').href,
    recipes: url('recipes/src/index.ts').href,
    program: url('test-support/src/processes/peer-program.ts'),
    remove,
  }
}

function extract(folder: string): void {
  const paths = packages.flatMap((name) => [
    `packages/${name}/src`,
    `packages/${name}/package.json`,
  ])
  const archive = join(folder, 'release.tar')
  execFileSync('git', ['archive', '-o', archive, releasedCommit, ...paths], { cwd: root })
  execFileSync('tar', ['-xf', 'release.tar'], { cwd: folder })
  // This checkout's peer program then imports the released `quorate`.
  for (const path of ['src', 'package.json']) {
    const from = join('packages', 'test-support', path)
    cpSync(join(root, from), join(folder, from), { recursive: true })
  }
}

/** Links the released packages, and every library that one of their successors has installed. */
function linkLibraries(folder: string): void {
  const link = (name: string, target: string) => {
    const path = join(folder, 'node_modules', name)
    if (existsSync(path)) return
    mkdirSync(dirname(path), { recursive: true })
    symlinkSync(realpathSync(target), path, 'junction')
  }
  for (const name of packages) {
    link(name === 'quorate' ? name : `@quorate/${name}`, join(folder, 'packages', name))
  }
  for (const name of [...packages, 'cluster']) {
    const installed = join(root, 'packages', name, 'node_modules')
    for (const library of librariesIn(installed)) link(library, join(installed, library))
  }
}

function librariesIn(directory: string): string[] {
  if (!existsSync(directory)) return []
  return readdirSync(directory)
    .filter((name) => !name.startsWith('.') && name !== '@quorate')
    .flatMap((name) =>
      name.startsWith('@')
        ? readdirSync(join(directory, name)).map((one) => `${name}/${one}`)
        : [name],
    )
}
