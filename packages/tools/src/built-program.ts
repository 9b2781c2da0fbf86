/**
 * Lets a benchmark measure what an application runs: the published form of the packages, without a
 * type stripper in memory.
 */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { build } from './build.ts'
import { bundle } from './packaging/bundle.ts'
import { type BuildOptions, buildSinglePackage } from './packaging/single-package.ts'
import { installReleasedPackage } from './releases/released-package.ts'
import { root } from './root.js'
import { manifestIn, optionalLibrariesOf } from './workspace.ts'

/**
 * Builds the packages into a temporary directory and compiles `source` beside them, so that it
 * imports them as if they were installed. The directory is removed when this process exits.
 *
 * @returns The path of the compiled program.
 */
export function builtProgram(source: URL): Promise<string> {
  return compileBeside(build, source)
}

/** Like `builtProgram`, but with the single package, as the README installs it. */
export function installedProgram(source: URL): Promise<string> {
  return compileBeside((directory) => installSinglePackage(directory, { hasTypes: false }), source)
}

/** Like `installedProgram`, with the package that the release at this commit shipped. */
export function releasedProgram(source: URL, commit: string): Promise<string> {
  return compileBeside(async (directory) => installReleasedPackage(commit, directory), source)
}

/** Like `builtProgram`, for a program that imports none of the published packages. */
export function standaloneProgram(source: URL): Promise<string> {
  return compileBeside(async () => [], source)
}

/** `install` fills a directory's `node_modules`, and returns the names of the packages. */
async function compileBeside(
  install: (directory: string) => Promise<readonly string[]>,
  source: URL,
): Promise<string> {
  const output = mkdtempSync(join(tmpdir(), 'quorate-built-'))
  process.once('exit', () => rmSync(output, { recursive: true, force: true }))
  const path = fileURLToPath(source)
  const name = basename(path, '.ts')
  const external = await install(output)
  await bundle({ root, entryPoints: { [name]: path }, output, external })
  writeFileSync(join(output, 'package.json'), '{ "type": "module" }\n')
  return join(output, `${name}.js`)
}

/** Builds the single package in the directory's `node_modules`, and returns its name. */
export async function installSinglePackage(
  directory: string,
  options?: BuildOptions,
): Promise<readonly string[]> {
  const manifest = manifestIn(root)
  const { name } = manifest
  const modules = join(directory, 'node_modules')
  await buildSinglePackage(join(modules, name), options)
  cpSync(join(root, 'package.json'), join(modules, name, 'package.json'))
  for (const library of optionalLibrariesOf(manifest)) {
    const user = library === 'socket.io-adapter' ? 'socket-io' : 'runtime'
    const installed = realpathSync(join(root, 'packages', user, 'node_modules', library))
    mkdirSync(dirname(join(modules, library)), { recursive: true })
    symlinkSync(installed, join(modules, library), 'junction')
  }
  return [name]
}
