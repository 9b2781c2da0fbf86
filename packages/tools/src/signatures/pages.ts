/** Writes the signatures of the entry points of `quorate`, with their doc comments, as Markdown. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { compile } from '../packaging/compile.ts'
import { entryPointsOf, shippedPackages } from '../workspace.ts'
import { type Declaration, Declarations } from './declarations.ts'

export const signaturesFolder = 'docs/reference/signatures'

/** Their types lead into the protocols' internals, which no application needs to read. */
const lowLevel = new Set(['quorate/cluster', 'onPorts', 'Ports', 'PeerSettings', 'ClusterNotice'])

/** The READMEs of their packages describe these entry points. */
const withoutPage = /^quorate\/(membership|election|replicated-state|kernel)$/

/** The entry points that have a page, such as `quorate/recipes`. */
export function specifiersWithPage(): string[] {
  return shippedPackages()
    .filter(({ manifest }) => manifest.name === 'quorate')
    .flatMap((one) => entryPointsOf(one).map(([specifier]) => specifier))
    .filter((specifier) => !withoutPage.test(specifier))
}

type Exports = ReadonlyMap<string, Declaration>

/** The path of every page, with its text. */
export async function signaturePages(): Promise<Map<string, string>> {
  const packages = shippedPackages()
  const compiled = mkdtempSync(join(tmpdir(), 'quorate-signatures-'))
  try {
    await compile(
      compiled,
      packages.map(({ path }) => join(path, 'src')),
    )
    const declarations = new Declarations(compiled, packages)
    return new Map(
      specifiersWithPage().map((specifier) => [
        join(signaturesFolder, `${basename(specifier)}.md`),
        pageOf(specifier, declarations),
      ]),
    )
  } finally {
    rmSync(compiled, { recursive: true })
  }
}

function pageOf(specifier: string, declarations: Declarations): string {
  const exports = declarations.exportsOf(specifier)
  const entries = [...exports]
  const isType = ({ text, isTypeOnly }: Declaration) =>
    isTypeOnly || !/^(abstract )?(class|const|function) /m.test(text)
  const sections = {
    'Functions, classes and constants': entries.filter(([, one]) => !isType(one)),
    Types: entries.filter(([, one]) => isType(one)),
    'Types that are not exported': lowLevel.has(specifier)
      ? []
      : supportingTypes(exports, declarations).map((one) => [one.name, one] as const),
  }
  const main = specifier === 'quorate' ? '' : ' Other types are in [`quorate`](quorate.md).'
  return [
    '<!-- Generated from the sources by `npm run generate`. Do not edit. -->',
    `# Signatures of \`${specifier}\``,
    `Everything that \`${specifier}\` exports. The [API reference](../api.md#entry-points) has examples.${main}`,
    ...Object.entries(sections).flatMap(([heading, list]) => sectionOf(heading, list)),
  ]
    .join('\n\n')
    .concat('\n')
}

function sectionOf(heading: string, list: readonly (readonly [string, Declaration])[]): string[] {
  if (list.length === 0) return []
  const sorted = list.toSorted(([a], [b]) => a.localeCompare(b, 'en'))
  // The fence is not `ts`, because the tests compile and run those blocks.
  const blocks = sorted.map(([name, one]) => {
    const renamed = name === one.name ? '' : `Exported as \`${name}\`.\n\n`
    return `### ${name}\n\n${renamed}\`\`\`typescript\n${publicText(one)}\`\`\``
  })
  return [`## ${heading}`, ...blocks]
}

/** The declarations that the exports refer to, directly or not, and that `quorate` does not export. */
function supportingTypes(exports: Exports, declarations: Declarations): Declaration[] {
  const keyOf = ({ path, name }: Declaration) => `${path}#${name}`
  const seen = new Set(
    [...exports.values(), ...declarations.exportsOf('quorate').values()].map(keyOf),
  )
  const queue = [...exports.values()].filter(({ name }) => !lowLevel.has(name))
  const exportCount = queue.length
  for (const { path, text } of queue) {
    for (const name of namesIn(text)) {
      const found = declarations.inScope(path, name)
      if (found === undefined || lowLevel.has(name) || seen.has(keyOf(found))) continue
      seen.add(keyOf(found))
      queue.push({ ...found, isTypeOnly: true })
    }
  }
  return queue.slice(exportCount)
}

/** The names of the types that a declaration uses outside its comments and its constructor. */
function namesIn(text: string): string[] {
  const code = withoutConstructor(text).replaceAll(/\/\*[\s\S]*?\*\//g, '')
  return code.match(/\b[A-Z]\w*|(?<=typeof )\w+/g) ?? []
}

function publicText({ text, isTypeOnly }: Declaration): string {
  return (isTypeOnly ? withoutConstructor(text) : text)
    .replaceAll(/ +$/gm, '')
    .replaceAll(/^ +(#private;|private .*)\n/gm, '')
    .replaceAll(/^(?: {4})+/gm, (indent) => indent.slice(indent.length / 2))
}

function withoutConstructor(text: string): string {
  return text.replace(/^( {4}\/\*\*(?:(?!\*\/)[\s\S])*\*\/\n)?^ {4}constructor\([\s\S]*?\);\n/m, '')
}
