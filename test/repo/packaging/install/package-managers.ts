/** Runs npm, pnpm and git as a user would: outside the repository, with none of its tools in `PATH`. */
import { execFile } from 'node:child_process'
import { cpSync, existsSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { pnpm } from '@quorate/tools/dependencies.js'
import { root } from '@quorate/tools/root.js'

const run = promisify(execFile)

export interface Invocation {
  readonly cwd: string
  /** The Node.js that runs the package manager; by default the machine's own. */
  readonly node?: string | undefined
  readonly env?: NodeJS.ProcessEnv
}

/** Runs a line of the manual in a POSIX shell, with this major version of npm. */
export function withNpm(major: number, line: string, invocation: Invocation): Promise<void> {
  // `npm exec` passes its own flags on in the environment.
  const call = `unset npm_config_package npm_config_call npm_config_yes npm_config_local_prefix; npm --version | grep '^${major}\\.' && ${line}`
  const env = { npm_config_audit: 'false', npm_config_prefer_offline: 'true', ...invocation.env }
  return npm(['exec', '--yes', `--package=npm@${major}`, '--call', call], { ...invocation, env })
}

export async function npm(args: readonly string[], { cwd, node, env }: Invocation): Promise<void> {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(path|init_cwd|npm_(package|lifecycle)_.*|npm_config_local_prefix)$/i.test(name),
  )
  const folders = (process.env.PATH ?? '').split(delimiter).filter((one) => !one.startsWith(root))
  const PATH = [...(node === undefined ? [] : [dirname(node)]), ...folders].join(delimiter)
  const options = { cwd, env: { ...Object.fromEntries(inherited), ...env, PATH } }
  // On Windows, npm is a batch file, which only cmd.exe can start.
  const running =
    process.platform === 'win32'
      ? run(`npm ${args.map((arg) => `"${arg}"`).join(' ')}`, { ...options, shell: true })
      : run('npm', args, options)
  await running.catch(({ message, stdout }) => {
    throw new Error(`${message}\n${stdout}`)
  })
}

export function pnpmAdd(args: readonly string[], invocation: Invocation): Promise<void> {
  return npm(['exec', '--yes', '--', pnpm, 'add', ...args], invocation)
}

/** Makes `folder` a git repository with the working tree's files, so that uncommitted changes count. */
export async function commitWorkingTree(folder: string): Promise<void> {
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard']
  const { stdout } = await run('git', list, { cwd: root })
  for (const file of stdout.split('\0')) {
    if (file !== '' && existsSync(join(root, file))) cpSync(join(root, file), join(folder, file))
  }
  const settings = ['user.name=test', 'user.email=test@example.invalid', 'commit.gpgsign=false']
  for (const args of [['init'], ['add', '--all'], ['commit', '--quiet', '--message', 'Test']]) {
    await run('git', [...settings.flatMap((one) => ['-c', one]), ...args], { cwd: folder })
  }
}
