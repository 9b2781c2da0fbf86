/** Puts the declarations that the compiler emitted into a built package. */
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, posix, relative, sep } from 'node:path'
import { root } from '../root.js'
import { entryPointsOf, type Package } from '../workspace.ts'

export interface TypesCopy {
  /** The `output` of `compile`. */
  readonly compiled: string
  readonly to: string
  /** The sources that were compiled. The default is this repository. */
  readonly checkout?: string
  /** The packages that are bundled into this one. */
  readonly inside: readonly Package[]
  /** Specifiers that the built package imports under another name. */
  readonly renamed?: Readonly<Record<string, string>>
}

/**
 * Writes a package's declarations to `to`, and those of each package inside it to `to/packages/NAME`.
 * Their imports of each other become relative paths. Returns the module of each entry point.
 */
export function copyTypes(main: Package, copy: TypesCopy): Map<string, string> {
  const { compiled, to, checkout = root, inside, renamed = {} } = copy
  const packages = [main, ...inside]
  const folderOf = (one: Package) => (one === main ? to : join(to, one.path))
  const modules = new Map(
    packages.flatMap((one) =>
      entryPointsOf(one).map(([specifier, entry]) => [
        specifier,
        join(folderOf(one), posix.relative('dist', entry.default)),
      ]),
    ),
  )
  const specifierIn = (file: string, specifier: string): string => {
    const module = modules.get(specifier)
    return renamed[specifier] ?? (module === undefined ? specifier : pathFrom(file, module))
  }
  for (const one of packages) {
    // The declarations of generated protobuf code are committed beside it.
    for (const from of [join(compiled, one.path, 'src'), join(checkout, one.path, 'src')]) {
      for (const name of globSync('**/*.d.ts', { cwd: from })) {
        const file = join(folderOf(one), name)
        const text = readFileSync(join(from, name), 'utf8')
        mkdirSync(dirname(file), { recursive: true })
        writeFileSync(
          file,
          withSpecifiers(text, (specifier) => specifierIn(file, specifier)),
        )
      }
    }
  }
  return modules
}

/** Imports in the examples of doc comments stay as users write them. */
function withSpecifiers(text: string, replace: (specifier: string) => string): string {
  const codeLines = /^(?!\s*\/?\*).*$/gm
  return text.replace(codeLines, (line) =>
    line.replace(/(?<=(?:from |import[ (])['"])[^'"]+/g, replace),
  )
}

function pathFrom(file: string, module: string): string {
  const path = relative(dirname(file), module).replaceAll(sep, '/')
  return path.startsWith('../') ? path : `./${path}`
}
