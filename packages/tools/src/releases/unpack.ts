/** Takes the sources of a release from the git history, and gives them the libraries that it shipped with. */
import { existsSync, mkdirSync, readdirSync, realpathSync, symlinkSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { root } from '../root.js'
import { shippedPackages } from '../workspace.ts'
import { extract } from './history.ts'
import { installedLibraries } from './libraries.ts'

/** Libraries that no release ships or installs, each with the package of this checkout that has it. */
const borrowed = {
  '@chainsafe/libp2p-quic': 'runtime',
  esbuild: 'dashboard',
  'socket.io-adapter': 'socket-io',
}

/** Writes the commit's shipped packages to `folder/packages`, where Node can run them. */
export function unpackRelease(commit: string, folder: string): void {
  // The release may lack some of them.
  const packages = shippedPackages().map(({ path }) => basename(path))
  const paths = packages.flatMap((name) => [
    `packages/${name}/src`,
    `packages/${name}/package.json`,
  ])
  extract(commit, paths, folder)
  linkLibraries(packages, installedLibraries(commit), folder)
}

/** Links the released packages, and every library that one of them has in the folder `libraries`. */
function linkLibraries(packages: readonly string[], libraries: string, folder: string): void {
  const link = (name: string, target: string) => {
    const path = join(folder, 'node_modules', name)
    if (existsSync(path)) return
    mkdirSync(dirname(path), { recursive: true })
    symlinkSync(realpathSync(target), path, 'junction')
  }
  for (const name of packages) {
    const released = join(folder, 'packages', name)
    if (existsSync(released)) link(name === 'quorate' ? name : `@quorate/${name}`, released)
  }
  for (const name of packages) {
    const installed = join(libraries, 'packages', name, 'node_modules')
    for (const library of librariesIn(installed)) link(library, join(installed, library))
  }
  for (const [library, name] of Object.entries(borrowed)) {
    link(library, join(root, 'packages', name, 'node_modules', library))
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
