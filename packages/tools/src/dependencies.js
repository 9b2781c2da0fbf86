/**
 * Installs the workspace's dependencies with pnpm.
 *
 * This also runs in a bare clone that has only Node.js and npm, so it is plain JavaScript that
 * Node.js 20 understands, and it uses no package.
 */
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './root.js'

export const pnpm = 'pnpm@12.21.0'

/** Whether this process was started by `installDependencies`: pnpm runs the root's `prepare` script. */
export const isInsideInstall = process.env.QUORATE_INSTALLING === root

/** The Node.js 24 that the install provides. */
export const pinnedNode = join(
  root,
  'node_modules/node/bin',
  process.platform === 'win32' ? 'node.exe' : 'node',
)

const stamp = join(root, 'node_modules/.installed')

/**
 * Does nothing if everything is already installed for the current manifests. Exits the process if
 * pnpm fails.
 *
 * @param {{ forTests: boolean }} options Without `forTests`, skips what only the tests need.
 */
export function installDependencies({ forTests }) {
  const fingerprint = fingerprintOfManifests()
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === fingerprint) return
  console.error('Installing dependencies …')
  installFromLockFile(root, forTests ? [] : ['--filter', '.', '--filter', './packages/*'])
  if (forTests) writeFileSync(stamp, fingerprint)
}

/**
 * Runs `pnpm install` in a workspace. Exits the process if pnpm fails.
 *
 * @param {string} folder
 * @param {readonly string[]} flags
 */
export function installFromLockFile(folder, flags) {
  const args = ['--yes', pnpm, 'install', '--frozen-lockfile', '--reporter', 'append-only']
  args.push(...flags)
  /** @type {import('node:child_process').SpawnSyncOptionsWithStringEncoding} */
  const options = {
    cwd: folder,
    env: { ...withoutInstallFlags(process.env), QUORATE_INSTALLING: root },
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
  }
  // On Windows, npx is a batch file, which only cmd.exe can start.
  const run =
    process.platform === 'win32'
      ? spawnSync(`npx ${args.join(' ')}`, { ...options, shell: true })
      : spawnSync('npx', args, options)
  if (run.status !== 0) {
    process.stderr.write(`${run.stdout ?? ''}${run.stderr ?? ''}${run.error ?? ''}\n`)
    process.exit(run.status ?? 1)
  }
}

/**
 * npm passes its flags to scripts in the environment. Flags such as `--omit=dev` or `--dry-run` are
 * meant for the application's install and would leave the build without its tools. Registry, proxy
 * and cache settings stay.
 *
 * @param {NodeJS.ProcessEnv} env
 */
function withoutInstallFlags(env) {
  const flag =
    /^(NODE_ENV|p?npm_config_(omit|include|production|only|optional|dry_run|global|location|package|call|json|workspaces?|package_lock_only))$/i
  return Object.fromEntries(Object.entries(env).filter(([name]) => !flag.test(name)))
}

/** Changes whenever an install could have another result. */
function fingerprintOfManifests() {
  const manifests = ['packages', 'examples']
    .flatMap((folder) => readdirSync(join(root, folder)).map((name) => `${folder}/${name}`))
    .map((folder) => `${folder}/package.json`)
  const files = ['pnpm-lock.yaml', 'pnpm-workspace.yaml', 'package.json', 'test/package.json']
  const hash = createHash('sha256').update(pnpm)
  for (const file of [...files, ...manifests.sort()]) {
    const path = join(root, file)
    if (existsSync(path)) hash.update(file).update(readFileSync(path))
  }
  return hash.digest('hex')
}
