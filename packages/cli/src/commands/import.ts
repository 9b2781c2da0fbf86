/** `import zookeeper`. */
import { stat } from 'node:fs/promises'
import { defaultLimits, maxLongPathBytes } from '@quorate/replicated-state'
import { type Command, Option } from 'commander'
import { parseSubtree } from '../arguments.ts'
import { restoreNodes, savedNodeAt } from '../backup/nodes.ts'
import { limitsOf } from '../backup/restore.ts'
import { isWithin } from '../backup/scope.ts'
import type { CommandContext } from '../context.ts'
import { exitCodes, Failure, failureOf } from '../failure.ts'
import { examples } from '../help.ts'
import { type Copy, copyOf } from '../import/copy.ts'
import { readDirectory } from '../import/files/directory.ts'
import { parseEnsemble } from '../import/live/address.ts'
import { readCredentials } from '../import/live/credentials.ts'
import { readEnsemble } from '../import/live/ensemble.ts'
import { patientAsk } from '../import/patience.ts'
import { encodeReceipt, receiptOf } from '../import/receipt.ts'
import { type Reading, type Source, shownZxid } from '../import/source.ts'
import { ancestorWarnings, findDifference } from '../import/verify.ts'
import { counted } from '../terminal/text.ts'
import { verifySource } from './import-verify.ts'

interface ImportFlags {
  readonly authFile?: string
  readonly logDir?: string
  readonly snapshotOnly?: boolean
  readonly ignoreDigest?: boolean
  readonly replace?: boolean
  readonly check?: boolean
  readonly verify?: boolean
  readonly subtree?: string
}

/** The old ensemble may go on issuing zxids. This is enough for 256 more of its elections. */
const zxidMargin = 2n ** 40n

export function addImportCommand(program: Command, context: CommandContext): void {
  program
    .command('import')
    .description("copy another system's data into a running cluster")
    .addHelpText('after', examples('quorate import zookeeper zk1:2181,zk2:2181'))
    .command('zookeeper')
    .description('copy an ensemble with its ACLs, Stat and sequence counters, and verify the copy')
    .argument('<source...>', "a connection string, or a stopped server's dataDir")
    .option('--auth-file <file>', 'lines of NAME:PASSWORD, to read private nodes over the network')
    .option('--log-dir <directory>', "the server's dataLogDir, if it has one")
    .option('--snapshot-only', 'accept a snapshot without its transaction logs')
    .option('--ignore-digest', 'accept files that do not match the digest that ZooKeeper recorded')
    .option(
      '--subtree <path>',
      'check, copy and replace only this part, as a chroot does',
      parseSubtree,
    )
    .option('--replace', "replace the cluster's keys, or only those of the chroot or subtree")
    .option('--check', 'only read and check the source; needs no cluster')
    .addOption(
      new Option('--verify', 'only tell whether the source has changed since its import').conflicts(
        ['check', 'replace'],
      ),
    )
    .addHelpText(
      'after',
      examples(
        'quorate import zookeeper zk1:2181,zk2:2181,zk3:2181 --auth-file ./zk-users',
        'quorate import zookeeper /var/lib/zookeeper --log-dir /mnt/zookeeper-log --check',
        'quorate import zookeeper zk1:2181/kafka --verify',
      ),
    )
    // A list with spaces after its commas arrives as several arguments.
    .action((source: string[], flags: ImportFlags) => importFrom(context, source.join(' '), flags))
}

async function importFrom(
  context: CommandContext,
  from: string,
  flags: ImportFlags,
): Promise<void> {
  const { output, signal } = context
  const reading: Reading = { signal, progress: (...report) => output.progress(...report) }
  const source = await readSource(from, flags, { ...reading, timeoutMs: context.flags.timeout })
  if (flags.verify) return await verifySource(context, source)
  const copy = copyOf(source)
  const { nodes, ephemerals } = copy
  const [count, zxid] = [counted(nodes.length, 'node'), shownZxid(source.zxid)]
  const warnings: string[] = []
  const warn = (texts: readonly string[] = []) => {
    if (!output.isJson) for (const text of texts) output.note(`warning: ${text}`)
    warnings.push(...texts)
  }
  if (!output.isJson) {
    const leftOut = `Left out: ${counted(ephemerals, 'ephemeral node')}, and /zookeeper`
    output.note(`Read ${count} as of zxid ${zxid}. ${leftOut}`)
  }
  warn([...source.warnings, ...copy.warnings])
  const result = { nodes: nodes.length, ephemerals, zxid, warnings }
  if (flags.check) {
    // These are the limits of a cluster that `serve --zookeeper` bootstraps.
    const refused = source.requests?.warnings({ ...defaultLimits, pathBytes: maxLongPathBytes })
    warn(refused?.map((text) => `with the default limits, ${text}`))
    return await output.result(result, () => [`Intact: ${count}`])
  }
  await write(context, source, copy, { ...reading, warn, mayReplace: flags.replace === true })
  await requireUnchanged(source, signal)
  await output.result(result, () => [`Imported and verified ${count}`])
}

async function readSource(
  from: string,
  { authFile, logDir, snapshotOnly, ignoreDigest, subtree, verify = false }: ImportFlags,
  reading: Reading & { readonly timeoutMs: number },
): Promise<Source> {
  const usage = (text: string) => new Failure(exitCodes.usage, text)
  const found = await stat(from).catch(() => undefined)
  if (found?.isFile()) throw usage(`${from} is a file; name the dataDir of zoo.cfg`)
  if (found !== undefined || /^([./\\~]|[A-Za-z]:[/\\])/.test(from)) {
    if (authFile !== undefined) throw usage('a directory needs no --auth-file')
    const options = { logDir, mayLackLogs: snapshotOnly, ignoresDigest: ignoreDigest, subtree }
    const source = await readDirectory({ dataDir: from, ...options }, reading)
    return { ...source, subtree: subtree ?? '/' }
  }
  const ensemble = parseEnsemble(from)
  if (logDir !== undefined || snapshotOnly || ignoreDigest) {
    throw usage(
      `--log-dir, --snapshot-only and --ignore-digest need a directory, and ${from} is none`,
    )
  }
  const root = subtree ?? ensemble.root
  if (ensemble.root !== '/' && ensemble.root !== root) {
    throw usage(`the chroot ${ensemble.root} and --subtree ${root} differ; give only one`)
  }
  const credentials = authFile === undefined ? [] : await readCredentials(authFile)
  return await readEnsemble(
    { ...ensemble, root },
    { ...reading, credentials, mayBeChanging: verify },
  )
}

async function write(
  context: CommandContext,
  source: Source,
  { nodes, id }: Copy,
  options: Reading & { readonly mayReplace: boolean; readonly warn: (texts?: string[]) => void },
): Promise<void> {
  const receipt = receiptOf(source)
  const { subtree } = receipt
  const peer = await context.connect()
  const ask = patientAsk(context, peer)
  options.warn(source.requests?.warnings(await limitsOf({ peer, ask })))
  await restoreNodes({
    peer,
    nodes,
    id,
    subtree,
    receipt: encodeReceipt(receipt),
    aboveZxid: source.zxid + zxidMargin,
    mayReplace: options.mayReplace,
    signal: options.signal,
    ask,
    announce: (text) => context.output.note(text),
    progress: (what, done, total) => options.progress(what, done, total, 'nodes'),
  })
  await ask((request) => peer.state.sync(request))
  const nodeAt = (path: string) => savedNodeAt(peer, path)
  const own = nodes.filter(({ path }) => isWithin(path, subtree))
  const difference = await findDifference(own, nodeAt, options)
  if (difference === undefined) return options.warn(ancestorWarnings(nodes, subtree, nodeAt))
  const text = `the copy does not match the source: ${difference}. Stop the clients that use ${subtree} in the cluster, and run the command again with --replace`
  throw new Failure(exitCodes.failed, text)
}

/** A write to the source during the import would otherwise be lost without a trace. */
async function requireUnchanged(source: Source, signal: AbortSignal): Promise<void> {
  const again = 'run the command again with --replace'
  const changed = await source.findChange().catch((error) => {
    signal.throwIfAborted()
    const text = `the nodes are copied, but the source could not be checked for later changes: ${failureOf(error).message}. Fix that, and ${again}`
    throw new Failure(exitCodes.failed, text)
  })
  if (changed === undefined) return
  const text = `the copy is out of date, because ${changed} changed during the import. Stop the source's clients, and ${again}`
  throw new Failure(exitCodes.failed, text)
}
