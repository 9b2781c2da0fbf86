/**
 * Asks the compiler what the public packages export. A name is `type Peer` or `value createPeer`.
 * Dots lead to its members and to the strings that it allows: `type PeerOptions.bootstrap.'auto'`.
 */
import assert from 'node:assert/strict'
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, posix } from 'node:path'
import { root } from '@quorate/tools/root.js'
import { ModifierFlags, type Node, SyntaxKind } from 'typescript/unstable/ast'
import {
  API,
  type Project,
  SymbolFlags,
  type Type,
  TypeFlags,
  type Symbol as TypeSymbol,
} from 'typescript/unstable/sync'

/** The types of the members, by name. A member of a union can have several. */
type Members = Map<string, Type[]>

/** How many levels of members `list` follows. */
const maxDepth = 3

/** The source file of each published entry point, by a specifier such as `quorate/recipes`. */
export function entryPointsIn(checkout: string): Map<string, string> {
  const manifests = globSync('packages/*/package.json', { cwd: checkout }).sort()
  return new Map(
    manifests.flatMap((path) => {
      const manifest = JSON.parse(readFileSync(join(checkout, path), 'utf8'))
      return Object.keys(manifest.private ? {} : manifest.publishConfig.exports)
        .filter((subpath) => subpath !== './package.json')
        .map((subpath): [string, string] => [
          posix.join(manifest.name, subpath),
          join(checkout, dirname(path), manifest.exports[subpath]),
        ])
    }),
  )
}

export class ExportedNames implements Disposable {
  readonly #folder = mkdtempSync(join(tmpdir(), 'quorate-names-'))
  readonly #api = new API({ cwd: this.#folder })
  readonly #project: Project
  readonly #exports = new Map<string, Members>()
  readonly #members = new Map<Type, Members>()

  /** Compiles these source files. */
  constructor(files: readonly string[]) {
    const path = join(this.#folder, 'tsconfig.json')
    const compilerOptions = { types: ['node'], typeRoots: [join(root, 'node_modules/@types')] }
    const config = { extends: join(root, 'tsconfig.base.json'), compilerOptions, files }
    writeFileSync(path, JSON.stringify(config))
    const [project] = this.#api.updateSnapshot({ openProjects: [path] }).getProjects()
    assert.ok(project, `the compiler did not open ${path}`)
    this.#project = project
  }

  [Symbol.dispose](): void {
    this.#api.close()
    rmSync(this.#folder, { recursive: true })
  }

  /** Whether the file exports the name. */
  has(file: string, name: string): boolean {
    const [first = '', ...steps] = name.match(/'[^']*'|[^.]+/g) ?? []
    let types = this.#exportsOf(file).get(first)
    for (const step of steps) types = types && this.#membersOfAll(types).get(step)
    return types !== undefined
  }

  /** The file's names. The members of a type that it exports are listed only under that type. */
  list(file: string): string[] {
    const exports = this.#exportsOf(file)
    const named = new Set([...exports].flatMap(([name, one]) => (/^type /.test(name) ? one : [])))
    const isUnnamed = (type: Type) => !named.has(type.isTypeReference() ? type.getTarget() : type)
    const below = (name: string, types: readonly Type[], depth: number): string[] => {
      const parts = depth === 0 ? types : types.flatMap((type) => this.#partsOf(type, isUnnamed))
      const members = depth === maxDepth ? [] : [...this.#membersOfAll(parts)]
      return [name, ...members.flatMap(([step, next]) => below(`${name}.${step}`, next, depth + 1))]
    }
    return [...exports].flatMap(([name, types]) => below(name, types, 0)).sort()
  }

  #exportsOf(file: string): Members {
    const known = this.#exports.get(file)
    if (known !== undefined) return known
    const { checker, program } = this.#project
    const source = program.getSourceFile(file)
    const module = source && checker.getSymbolAtLocation(source)
    assert.ok(module, `${file} is not a module`)
    const values = this.#valuesOf(module)
    const exports: Members = new Map()
    for (const exported of checker.getExportsOfModule(module)) {
      const { name, flags } = exported
      const symbol = flags & SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported
      // An `export { name } from` stays in a `.d.ts` file even if its target was left out.
      if (symbol.declarations.length === 0) continue
      if (symbol.flags & SymbolFlags.Type) {
        exports.set(`type ${name}`, [checker.getDeclaredTypeOfSymbol(symbol)])
      }
      const type =
        values.has(name) && !this.#isTypeOnly(exported) && checker.getTypeOfSymbol(symbol)
      if (type) exports.set(`value ${name}`, [type])
    }
    this.#exports.set(file, exports)
    return exports
  }

  #valuesOf(module: TypeSymbol): Set<string> {
    const { checker } = this.#project
    const type = checker.getTypeOfSymbol(module)
    return new Set(type ? checker.getPropertiesOfType(type).map(({ name }) => name) : [])
  }

  /** Whether an export on the way to the declaration has `type`, so that there is no value. */
  #isTypeOnly(symbol: TypeSymbol | undefined): boolean {
    if (symbol === undefined || !(symbol.flags & SymbolFlags.Alias)) return false
    const node = symbol.declarations[0]?.resolve()
    const hasType = (one: Node | undefined) => one && 'isTypeOnly' in one && one.isTypeOnly === true
    if (node?.kind === SyntaxKind.ExportSpecifier && [node, node.parent.parent].some(hasType)) {
      return true
    }
    return this.#isTypeOnly(this.#project.checker.getImmediateAliasedSymbol(symbol))
  }

  /** Splits unions, and replaces arrays and tuples by their elements. */
  #partsOf(type: Type, isWanted: (type: Type) => boolean = () => true): Type[] {
    const { checker } = this.#project
    if (!isWanted(type)) return []
    if (type.isUnionType()) return type.getTypes().flatMap((one) => this.#partsOf(one, isWanted))
    const isList =
      type.isTypeReference() && (checker.isArrayType(type) || checker.isTupleType(type))
    if (!isList) return [type]
    // `Json` is an array of itself.
    const others = (one: Type) => one !== type && isWanted(one)
    return checker.getTypeArguments(type).flatMap((one) => this.#partsOf(one, others))
  }

  #membersOfAll(types: readonly Type[]): Members {
    const all: Members = new Map()
    for (const part of new Set(types.flatMap((type) => this.#partsOf(type)))) {
      const members = this.#members.get(part) ?? this.#membersOf(part)
      this.#members.set(part, members)
      for (const [name, next] of members) all.set(name, [...(all.get(name) ?? []), ...next])
    }
    return all
  }

  #membersOf(type: Type): Members {
    if (type.isStringLiteralType()) return new Map([[`'${type.value}'`, []]])
    if (!(type.flags & (TypeFlags.Object | TypeFlags.Intersection))) return new Map()
    const { checker } = this.#project
    const properties = checker.getPropertiesOfType(type).filter(isPublicMember)
    const types = properties.length === 0 ? [] : checker.getTypeOfSymbol(properties)
    return new Map(
      properties.map(({ name }, i) => [
        name.replace(/^__@(\w+)@\d+$/, '[$1]'),
        types[i] === undefined ? [] : [types[i]],
      ]),
    )
  }
}

/** Leaves out private members, and those of the language, Node and libraries, except for `using` and `for await`. */
function isPublicMember({ name, declarations: [declaration] }: TypeSymbol): boolean {
  if (name.startsWith('__@')) return /^__@(asyncDispose|dispose|asyncIterator)@/.test(name)
  if (name === 'prototype' || name.includes('#')) return false
  if (declaration === undefined) return true
  // `GuardedEmitter.emit` is a released name, whose signature is inherited from Node.
  if (/\/node_modules\/|^bundled:/.test(declaration.path)) return name === 'emit'
  const node = declaration.resolve()
  const flags = node && 'modifierFlags' in node ? Number(node.modifierFlags) : 0
  return !(flags & ModifierFlags.Private)
}
