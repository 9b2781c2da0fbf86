/** Builds the single package of a release with that release's own tools and lock file. */
import { execFileSync } from 'node:child_process'
import { cpSync, existsSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { root } from '../root.js'
import { extract } from './history.ts'
import { installedLibraries } from './libraries.ts'

/** Puts the package and its optional libraries into the directory's `node_modules`, and returns the package's name. */
export function installReleasedPackage(commit: string, directory: string): readonly string[] {
  const modules = join(directory, 'node_modules')
  cpSync(releasedPackage(commit), join(modules, 'quorate'), { recursive: true })
  const level = join(installedLibraries(commit), 'packages/runtime/node_modules/classic-level')
  symlinkSync(realpathSync(level), join(modules, 'classic-level'), 'junction')
  const adapter = join(root, 'packages/socket-io/node_modules/socket.io-adapter')
  symlinkSync(realpathSync(adapter), join(modules, 'socket.io-adapter'), 'junction')
  return ['quorate']
}

/** Returns the package's folder. The first call for a commit needs the registry. */
export function releasedPackage(commit: string): string {
  const folder = join(installedLibraries(commit), 'single-package')
  if (existsSync(join(folder, 'package.json'))) return folder
  // Node.js runs no TypeScript below `node_modules`, so the build happens elsewhere.
  const sources = mkdtempSync(join(tmpdir(), 'quorate-release-'))
  try {
    extract(commit, [], sources)
    const prepare = 'packages/tools/src/prepare.js'
    execFileSync(process.execPath, [prepare], { cwd: sources, stdio: 'inherit' })
    // The manifest comes last, because it marks the folder as complete.
    for (const path of ['dist/single', 'package.json']) {
      cpSync(join(sources, path), join(folder, path), { recursive: true })
    }
  } finally {
    rmSync(sources, { recursive: true, force: true })
  }
  return folder
}
