/**
 * Writes a checked backup to a running cluster. The store can be far larger than a transaction, so
 * a restore is not atomic. Instead every step can be repeated, and a marker key shows until the
 * last step that the restore is unfinished.
 *
 * The application runs meanwhile. Without `mayReplace`, no key that it writes is overwritten.
 */
import { tokenOf } from '@quorate/kernel'
import { type Cursor, realTime } from '@quorate/peer'
import {
  highestZxid,
  type Limits,
  rootPath,
  type Sliced,
  wholeNodeProblem,
} from '@quorate/replicated-state'
import { exitCodes, Failure, failureOf, hasCode } from '../failure.ts'
import { readSubtree } from '../subtree.ts'
import { counted } from '../terminal/text.ts'
import { createAncestors, raiseAncestorCounters } from './ancestors.ts'
import { asWholeNode } from './batches.ts'
import type { Contents } from './contents.ts'
import type { Header } from './format.ts'
import { lossOfKeysOnly, oldBackupWarning } from './losses.ts'
import { markerValue, restoreMarker, restoreOwner } from './markers.ts'
import { isPause, neededBytes, planRestore, refusal, replacementOf, type Target } from './plan.ts'
import { besideNewItems, isOfRunningRecipe, isUnlabelledItem, queueKeysOf } from './queues.ts'
import { safeCounters } from './safe-counters.ts'
import { confine, isWithin, splitAncestors } from './scope.ts'
import { countersFor } from './tokens.ts'
import { filtered, inTurns } from './turns.ts'
import {
  accessTo,
  deleteKeys,
  type OnKept,
  operate,
  raiseCounters,
  type Writer,
  writeKeys,
  writeNodes,
} from './writing.ts'

export interface Restoring extends Writer {
  /** An import has no header. */
  readonly backup: Contents & { readonly header?: Header; readonly sha256: string }
  readonly mayReplace: boolean
  /** Whether to write only keys and values, instead of whole nodes. */
  readonly isKeysOnly: boolean
  /** A fencing token that all later ones must exceed. */
  readonly aboveToken: bigint | undefined
  /** The only part to check and replace. `backup` must have no other keys but its ancestors. @default '/' */
  readonly subtree?: string | undefined
}

/** Whole nodes; keys and then safe counters, for a backup without versions; or only keys. */
type Method = 'nodes' | 'counters' | 'keys'

interface Plan {
  readonly method: Method
  readonly obsolete: readonly string[]
  /** Why the method is `keys`, if the backup needs more. */
  readonly reason?: string | undefined
}

/** The cluster's keys, as far as they do not depend on the method. */
type Found = Required<Pick<Target, 'keys' | 'subtree' | 'keptBytes'>>

/** How many sessions one restore may use. A stall of the cluster or of this process can end one. */
const maxSessions = 3

/** Returns a warning if the cluster has not got everything that its clients could see before. */
export async function restore(restoring: Restoring): Promise<string | undefined> {
  await requireFit(restoring)
  const kept = new Set<string>()
  const onKept = restoring.mayReplace ? undefined : noteKept(restoring, kept)
  const warning = await inSessions(restoring, onKept)
  if (kept.size === 0) return warning
  const [first] = kept
  const problem = `the application wrote ${counted(kept.size, 'key')} of the backup meanwhile, such as ${first}`
  const advice = `to overwrite one with its saved value, pass --subtree PATH --replace`
  throw new Failure(exitCodes.failed, `${problem}; all other keys are restored; ${advice}`)
}

function noteKept({ backup }: Restoring, kept: Set<string>): OnKept {
  return (path) => {
    // Applications may run during a restore, but not during the import of their nodes.
    if (backup.header === undefined) {
      throw new Failure(
        exitCodes.failed,
        `a client has written ${path} meanwhile; stop that client`,
      )
    }
    if (!isOfRunningRecipe(path) || isUnlabelledItem(path)) kept.add(path)
  }
}

async function inSessions(restoring: Restoring, onKept?: OnKept): Promise<string | undefined> {
  let hasWritten = false
  for (let sessions = 1; ; sessions++) {
    let session: AbortSignal | undefined
    try {
      session = await excludeOthers(restoring)
      const { confined, plan } = await begin(restoring, session)
      hasWritten = true
      await write(whileHeld(confined, session), plan, onKept)
      return warningOf(restoring.backup, plan)
    } catch (error) {
      const mayResume = session?.aborted && sessions < maxSessions && !restoring.signal?.aborted
      if (!mayResume) throw hasWritten ? unfinished(error) : error
      restoring.announce?.("The command's session has ended; going on with a new one")
    }
  }
}

/** Returns the signal of the session that keeps other restores out. */
async function excludeOthers({ peer: { state }, ask }: Restoring): Promise<AbortSignal> {
  await ask((options) =>
    state.create(restoreOwner, new Uint8Array(), { ...options, ephemeral: true }),
  ).catch((error) => {
    throw hasCode(error, 'ERR_QUORATE_KEY_EXISTS') ? refusal('another restore is running') : error
  })
  return state.session.signal
}

/** Without its session this restore no longer excludes another. */
function whileHeld(restoring: Restoring, session: AbortSignal): Restoring {
  const { ask } = restoring
  return {
    ...restoring,
    ask: (request) => ask(({ signal }) => request({ signal: AbortSignal.any([signal, session]) })),
  }
}

/** Takes the steps that change no key. `confined` has only the nodes that are to be written. */
async function begin(
  restoring: Restoring,
  session: AbortSignal,
): Promise<{ confined: Restoring; plan: Plan }> {
  const { peer, backup, ask, signal, mayReplace, subtree = rootPath } = restoring
  await ask((options) => peer.state.sync(options))
  // Listing a large replica takes longer than a request may.
  const listing = AbortSignal.any([session, signal ?? session])
  const { keys, cursor } = await readSubtree(peer, '/', { signal: listing })
  const { records } = accessTo(peer).view.state.replica
  const { contents, keptBytes } = await inTurns(confine(backup, subtree, { keys, records }), signal)
  const confined = { ...restoring, backup: { ...backup, ...contents } }
  const found = { keys, subtree, keptBytes }
  const plan = await prepare(confined, found)
  const loss = mayReplace ? await inTurns(replacementOf(contents, found), signal) : undefined
  if (loss !== undefined) restoring.announce?.(`--replace is about to ${loss}`)
  if (!mayReplace) await ask((options) => peer.features.enable('restore-keeps-keys', options))
  // Tokens rise first, so that no holder ever sees restored data with a token from before.
  await raiseTokens(confined, cursor)
  return { confined, plan }
}

function unfinished(error: unknown): Failure {
  const { exitCode, message } = failureOf(error)
  const text = `the restore is unfinished: ${message}. Run the same command again to finish it`
  return new Failure(exitCode || exitCodes.failed, text)
}

function merges({ backup, mayReplace }: Restoring): boolean {
  return !mayReplace && backup.header !== undefined
}

function isOld({ header }: Restoring['backup']): boolean {
  return header !== undefined && header.hasVersions !== true
}

/** Checks the restore against the cluster's keys, and chooses the method. */
async function prepare(restoring: Restoring, found: Found): Promise<Plan> {
  const { peer, backup, mayReplace, signal } = restoring
  const { view } = accessTo(peer)
  const targetFor = (method: Method) => ({
    ...found,
    mayReplace,
    merges: merges(restoring),
    maxStoreBytes: view.settings.limits.storeBytes,
    hasRecords:
      view.state.replica.records.areKept ||
      method === 'counters' ||
      (method === 'nodes' && backup.parents !== undefined),
  })
  const planFor = async (method: Method, reason?: string): Promise<Plan> => {
    const obsolete = await inTurns(planRestore(backup, targetFor(method)), signal)
    return { method, obsolete, reason }
  }
  if (restoring.isKeysOnly) return planFor('keys', '--keys-only was given')
  if (!isOld(backup)) return planFor('nodes')
  const target = targetFor('counters')
  const fits = (await inTurns(neededBytes(backup, target), signal)) <= target.maxStoreBytes
  if (fits) return planFor('counters')
  const reason = 'the store has no space for the counters; raise storeBytes and restore again'
  return planFor('keys', reason)
}

async function requireFit(restoring: Restoring): Promise<void> {
  const { backup, signal } = restoring
  const problem = await inTurns(limitProblem(backup, await limitsOf(restoring)), signal)
  if (problem !== undefined) throw refusal(`${problem}; see \`quorate reconfigure --limits\``)
}

/** The limits under which the nodes will be written. The baseline features may raise them. */
export async function limitsOf({ peer, ask }: Pick<Writer, 'peer' | 'ask'>): Promise<Limits> {
  await ask((options) => peer.features.enable('zookeeper-2', options))
  return accessTo(peer).view.settings.limits
}

function* limitProblem(
  { keys, parents = [] }: Contents,
  limits: Limits,
): Sliced<string | undefined> {
  for (const key of [parents, keys].flat()) {
    const problem = wholeNodeProblem(asWholeNode(key), limits)
    if (problem !== undefined) return `${key.path}: ${problem}`
    yield 1
  }
  return undefined
}

async function raiseTokens(restoring: Restoring, cursor: Cursor): Promise<void> {
  const { peer, backup, ask, subtree = rootPath } = restoring
  const target = { ...cursor, sequence: peer.inspect().log.sequence }
  const { header = { clusterId: cursor.cluster, epoch: 1, revision: 0, sequence: 0 } } = backup
  let { aboveToken } = restoring
  const reached = tokenOf(cursor.epoch, cursor.revision)
  // A backup's header is above its zxids, but an import has only the nodes.
  for (const { record } of backup.header ? [] : [backup.parents ?? [], backup.keys].flat()) {
    const zxid = record === undefined ? 0n : highestZxid(record)
    if (zxid > (aboveToken ?? reached)) aboveToken = zxid
  }
  const isPartial = subtree !== rootPath
  const keepsEpoch = isPartial && backup.header === undefined
  const nowMs = realTime.dateNow()
  const counters = countersFor({ header, target, aboveToken, nowMs, keepsEpoch })
  if (counters === undefined) return
  const { size } = accessTo(peer).view.state.replica.leases
  if (isPartial && size > 0 && (counters.epoch ?? 0) > cursor.epoch) {
    restoring.announce?.(
      `Raising the fencing tokens needs a new epoch, which ends every lease and ZooKeeper session, also outside ${subtree} (now ${counted(size, 'session')})`,
    )
  }
  await ask((options) => peer.advance({ ...counters, ...options }))
}

async function write(
  restoring: Restoring,
  { method, obsolete }: Plan,
  onKept?: OnKept,
): Promise<void> {
  const { peer, backup, ask, subtree = rootPath } = restoring
  const marker = Buffer.from(markerValue(backup.sha256, subtree))
  const isResumed = marker.equals(peer.state.local.get(restoreMarker)?.value ?? Buffer.alloc(0))
  await ask((options) => peer.state.set(restoreMarker, marker, options))
  const pauses = await inTurns(filtered(obsolete, isPause), restoring.signal)
  const others = filtered(obsolete, (path) => !isPause(path))
  await deleteKeys(restoring, await inTurns(others, restoring.signal))
  const { ancestors, own } = await inTurns(splitAncestors(backup, subtree), restoring.signal)
  const contents = async () => (merges(restoring) ? await merged(restoring, own, isResumed) : own)
  if (method === 'nodes') {
    await createAncestors(restoring, ancestors)
    await writeNodes(restoring, await contents(), onKept)
    await raiseAncestorCounters(restoring, ancestors)
    // An ordinary deletion would change the restored Stat of the root.
    for (const path of pauses) await operate(restoring, { deleted: [path] })
    return await operate(restoring, { deleted: [restoreMarker, restoreOwner] })
  }
  const keysAbove = ancestors.filter(({ version }) => version !== 0)
  await createAncestors(
    restoring,
    keysAbove.map(({ record: _record, ...key }) => key),
  )
  await writeKeys(restoring, (await contents()).keys, onKept)
  if (method === 'counters') {
    const counters = safeCounters(backup.keys, backup.header?.revision ?? 0)
    const all = await inTurns(counters, restoring.signal)
    await raiseCounters(
      restoring,
      all.filter(({ path }) => isWithin(path, subtree)),
    )
  }
  await deleteKeys(restoring, pauses)
  await ask((options) => peer.state.delete(restoreMarker, options))
}

/** Reserves the numbers of the saved items, and then gives way to the items that were put before. */
async function merged(restoring: Restoring, own: Contents, isResumed: boolean): Promise<Contents> {
  const { peer, backup, signal } = restoring
  const queues = await inTurns(queueKeysOf(own.keys), signal)
  if (queues.size === 0) return own
  const keys = [...queues.values()].map(({ record: _record, ...key }) => key)
  await writeNodes({ ...restoring, progress: () => {} }, { keys }, () => {})
  const { tree } = accessTo(peer).view.state
  return await inTurns(
    besideNewItems(own, { tree, queues, sha256: backup.sha256, isResumed }),
    signal,
  )
}

function warningOf(backup: Restoring['backup'], { method, reason }: Plan): string | undefined {
  if (method === 'nodes') return undefined
  const loss = isOld(backup) ? oldBackupWarning(method === 'counters') : lossOfKeysOnly(backup)
  return loss === undefined || reason === undefined ? loss : `${loss} (${reason})`
}
