/** Installs an application beside the packed `quorate`, outside the repository. Needs the registry. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { root } from '@quorate/tools/root.js'
import { copySinglePackage } from '@quorate/tools/testing/shared-build'
import { manifestIn } from '@quorate/tools/workspace'
import { npm } from '../repo/packaging/install/package-managers.ts'

const tarball = `quorate-${manifestIn(root).version}.tgz`

export const withoutTelemetry = { NEXT_TELEMETRY_DISABLED: '1', DO_NOT_TRACK: '1' }

/** Unsets the test runner's own variables, of which `runAs` would warn. */
export const withoutRunner = Object.fromEntries(
  Object.keys(process.env)
    .filter((name) => name.startsWith('QUORATE_'))
    .map((name) => [name, undefined]),
)

/** Has the tarball and `examples`, as the repository's root does after `npm pack`. */
let packing: Promise<string> | undefined

async function pack(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-frameworks-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  const source = join(folder, 'package')
  await copySinglePackage(source)
  const { scripts: _, ...manifest } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
  writeFileSync(join(source, 'package.json'), JSON.stringify(manifest))
  await npm(['pack', '--pack-destination', folder], { cwd: source })
  return folder
}

async function folderOf(name: string): Promise<string> {
  packing ??= pack()
  const folder = join(await packing, 'examples', name)
  mkdirSync(folder, { recursive: true })
  return folder
}

/** Runs npm in a project. */
export function run(cwd: string, ...args: string[]): Promise<void> {
  return npm(args, {
    cwd,
    node: process.execPath,
    env: { ...withoutTelemetry, NODE_ENV: undefined },
  })
}

/** Installs and builds a copy of an example, as its README says. Returns the folder. */
export async function buildExample(name: string): Promise<string> {
  const folder = await installExample(name, name)
  await run(folder, 'run', 'build')
  return folder
}

/** Installs a copy of an example in a folder of the name `copy`. Returns the folder. */
export async function installExample(name: string, copy: string): Promise<string> {
  const folder = await folderOf(copy)
  const generated = ['node_modules', '.next', 'dist', 'package-lock.json']
  const filter = (path: string) => !generated.includes(basename(path))
  cpSync(join(root, 'examples', name), folder, { recursive: true, filter })
  await run(folder, 'install', '--no-audit', '--no-fund', '--prefer-offline')
  return folder
}

/** Makes a project with `quorate` and these packages, such as `vite@8.4.6`. Returns the folder. */
export async function installBeside(library: string, ...others: string[]): Promise<string> {
  const folder = await folderOf(basename(library))
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }')
  const flags = ['--no-audit', '--no-fund', '--prefer-offline']
  await run(folder, 'install', ...flags, `../../${tarball}`, library, ...others)
  return folder
}
