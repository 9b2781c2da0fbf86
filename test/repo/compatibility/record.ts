/**
 * Records what a release added to the public surface, from the code of its commit. Without a version,
 * it lists the names that this checkout adds, in `new-names.txt`.
 *
 *     node packages/tools/src/run.js test/repo/compatibility/record.ts [VERSION]
 */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { commits, isBefore, versions } from '@quorate/test-support/released'
import { command } from '@quorate/tools/command'
import { unpackRelease } from '@quorate/tools/releases/unpack'
import { root } from '@quorate/tools/root.js'
import { errorCodesIn } from './error-codes.ts'
import { ExportedNames } from './exported-names.ts'
import { newNames, newNamesPath } from './new-names.ts'
import { type Probed, probe } from './probe.ts'
import { type ReleaseRecord, recordOf, recordPath } from './records.ts'
import { writeShippedDeclarations } from './shipped-declarations.ts'

async function surfaceOf(checkout: string, folder: string): Promise<ReleaseRecord> {
  const entryPoints = [...(await writeShippedDeclarations(checkout, folder))]
  using exported = new ExportedNames(entryPoints.map(([, file]) => file))
  const names = Object.fromEntries(entryPoints.map(([name, file]) => [name, exported.list(file)]))
  return { names, errorCodes: errorCodesIn(checkout), ...(await probed(checkout)) }
}

async function probed(checkout: string): Promise<Probed> {
  // Up to 0.3.0, the dashboard was a folder of the package `quorate`.
  const protocol = ['dashboard/src', 'quorate/src/dashboard']
    .map((folder) => join(checkout, 'packages', folder, 'protocol.ts'))
    .find((file) => existsSync(file))
  // 0.1.0 has no dashboard and no command.
  if (protocol === undefined) return { command: [], routes: [] }
  using exported = new ExportedNames([protocol])
  const declared = (pattern: RegExp): string[] =>
    exported.list(protocol).flatMap((name) => pattern.exec(name)?.[1] ?? [])
  const routes = [
    'GET /',
    'HEAD /',
    ...declared(/^type Views\.([^.]+)$/).map((view) => `GET /?view=${view}`),
    ...declared(/^type Action\.type\.'(.+)'$/).map((type) => `POST / ${type}`),
  ]
  const result = await probe(checkout, routes)
  const silent = routes.filter((route) => !result.routes.includes(route))
  if (silent.length > 0) throw new Error(`the dashboard declares but does not answer ${silent}`)
  return result
}

function additions(surface: ReleaseRecord, earlier: readonly ReleaseRecord[]): ReleaseRecord {
  const added = (listOf: (record: ReleaseRecord) => readonly string[] | undefined): string[] => {
    const known = new Set(earlier.flatMap((record) => listOf(record) ?? []))
    return (listOf(surface) ?? []).filter((one) => !known.has(one))
  }
  const names = Object.keys(surface.names)
    .map((entry) => [entry, added(({ names }) => names[entry])] as const)
    .filter(([, list]) => list.length > 0)
  return {
    names: Object.fromEntries(names),
    errorCodes: added(({ errorCodes }) => errorCodes),
    command: added(({ command }) => command),
    routes: added(({ routes }) => routes),
  }
}

async function recordRelease(wanted: string, folder: string): Promise<void> {
  const version = versions.find((one) => one === wanted)
  if (version === undefined) {
    const fix = 'add a new release to packages/tools/src/releases/history.ts first'
    throw new Error(`the version must be one of ${versions}, got ${wanted}; ${fix}`)
  }
  const [checkout, declarations] = [join(folder, 'checkout'), join(folder, 'declarations')]
  for (const one of [checkout, declarations]) mkdirSync(one)
  unpackRelease(commits[version], checkout)
  const earlier = versions.filter((one) => isBefore(one, version)).map(recordOf)
  const record = additions(await surfaceOf(checkout, declarations), earlier)
  writeFileSync(recordPath(version), JSON.stringify(record, null, 2))
  execFileSync(...command('biome', ['format', '--write', recordPath(version)]))
}

async function recordNewNames(folder: string): Promise<void> {
  const shipped = await writeShippedDeclarations(root, folder)
  using exported = new ExportedNames([...shipped.values()])
  const lines = newNames(exported, shipped).map((line) => `${line}\n`)
  writeFileSync(newNamesPath, lines.join(''))
}

const version = process.argv[2]
const folder = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-record-')))
try {
  await (version === undefined ? recordNewNames(folder) : recordRelease(version, folder))
} finally {
  rmSync(folder, { recursive: true })
}
