/**
 * Installs the libraries of a release from its own lock file, so that a cluster of mixed releases
 * also mixes versions of libp2p. Each install needs the registry once, and stays in `node_modules`.
 */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { installFromLockFile } from '../dependencies.js'
import { root } from '../root.js'
import { commits, extract, filesOf, hasCommit } from './history.ts'

const manifests = /(^|\/)package\.json$|^pnpm-(lock|workspace)\.yaml$/

/** Returns a folder with the commit's manifests, in which each package has its `node_modules`. */
export function installedLibraries(commit: string): string {
  const folder = join(root, 'node_modules/.releases', commit)
  const stamp = join(folder, '.installed')
  if (existsSync(stamp)) return folder
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  const files = filesOf(commit).filter((file) => manifests.test(file))
  extract(commit, files, folder)
  installFromLockFile(folder, ['--prod', '--ignore-scripts', '--filter', './packages/*'])
  writeFileSync(stamp, '')
  return folder
}

/** Whether the test file names one of the functions that need `installedLibraries`. */
export function needsReleasedLibraries(testFile: string): boolean {
  const text = readFileSync(join(root, testFile), 'utf8')
  return /\b(useRelease|builtRelease|unpackRelease|releasedProgram)\b/.test(text)
}

/** Installs ahead for test files that need it, because their own network may lead nowhere. */
export function installLibrariesFor(testFiles: readonly string[]): void {
  if (!testFiles.some(needsReleasedLibraries)) return
  for (const commit of Object.values(commits).filter(hasCommit)) installedLibraries(commit)
}
