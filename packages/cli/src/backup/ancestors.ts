/**
 * Creates the missing nodes above a subtree. Other applications share them, and may create one at any
 * moment. The operation that restores whole nodes has no condition, so these nodes get conditional
 * writes instead. They keep their data, ACL, kind and sequence counter, but not the rest of their Stat.
 */
import { randomUUID } from 'node:crypto'
import { realTime } from '@quorate/peer'
import {
  type LeaseAction,
  type LeaseRefusal,
  rootPath,
  type SavedRecord,
  type StrictStep,
  superUser,
} from '@quorate/replicated-state'
import { exitCodes, Failure, hasCode } from '../failure.ts'
import type { SavedKey } from './contents.ts'
import { ancestorsOf } from './selection.ts'
import { accessTo, raiseCounters, type Writer } from './writing.ts'

/** The lease is never renewed, so it must outlast a slow request. */
const leaseTimeoutMs = 600_000

/** The refusals which mean that another application was first. */
const lostRaces: readonly LeaseRefusal[] = ['node-exists', 'bad-version']

export async function createAncestors(writer: Writer, nodes: readonly SavedKey[]): Promise<void> {
  for (const node of nodes.toSorted((a, b) => a.path.length - b.path.length)) {
    const { path, record, version } = node
    if (path === rootPath) await writeStrictly(writer, rootSteps(node))
    // An implicit parent appears with the first key below it.
    else if (version === 0) continue
    else if (record === undefined || isPlain(record)) await createKey(writer, node)
    else await createNode(writer, node, record)
  }
}

/** Call it once the subtree exists, because an implicit parent has no counter before that. */
export function raiseAncestorCounters(writer: Writer, nodes: readonly SavedKey[]): Promise<void> {
  const counters = nodes.flatMap(({ path, record }) =>
    record === undefined ? [] : { path, counter: record.childrenCreated },
  )
  return raiseCounters({ ...writer, progress: () => {} }, counters)
}

function isPlain({ acl, isNull, lingers }: SavedRecord): boolean {
  return acl.length === 0 && !isNull && lingers === undefined
}

async function createKey({ peer, ask }: Writer, key: SavedKey): Promise<void> {
  const { path, value, isContainer: container, ttlMs } = key
  await ask((options) => peer.state.create(path, value, { ...options, container, ttlMs })).catch(
    (error) => {
      if (!hasCode(error, 'ERR_QUORATE_KEY_EXISTS')) throw error
    },
  )
}

async function createNode(writer: Writer, node: SavedKey, record: SavedRecord): Promise<void> {
  const empty = { value: new Uint8Array(), isContainer: false, ttlMs: undefined }
  // ZooKeeper's rules create no implicit parent.
  for (const path of [...ancestorsOf(node.path)].reverse()) {
    const { records } = accessTo(writer.peer).view.state.replica
    if (!records.exists(path)) await createKey(writer, { path, ...empty })
  }
  const { path, value, ttlMs = 0 } = node
  const { acl, isNull } = record
  const container = record.lingers === 'container'
  const kind = { ephemeral: false, sequential: false, container, ttlMs: container ? 0 : ttlMs }
  await writeStrictly(writer, [{ type: 'create', path, value, isNull, acl, ...kind }])
}

/** The root always exists, so the condition is that it has never been changed. */
function rootSteps({ path, value, record }: SavedKey): StrictStep[] {
  const steps: StrictStep[] = []
  if (value.length > 0) steps.push({ type: 'set-root', path, value, isNull: false, version: 0 })
  if (record?.acl.length) steps.push({ type: 'set-acl', path, acl: record.acl, version: 0 })
  return steps
}

/** Writes as a gateway does, which gives a node its data and its ACL in one conditional step. */
async function writeStrictly({ peer, ask }: Writer, steps: readonly StrictStep[]): Promise<void> {
  const path = steps.find((step) => step.type !== 'refuse')?.path
  if (path === undefined) return
  const perform = async (action: LeaseAction) =>
    (await ask(({ signal }) => accessTo(peer).restore({ type: 'lease', action }, signal))).lease
  const failed = (why: string | undefined) =>
    new Failure(exitCodes.failed, `the cluster refused to write ${path} (${why})`)
  const wallMs = realTime.dateNow()
  const secret = randomUUID()
  const opened = await perform({ type: 'open', secret, timeoutMs: leaseTimeoutMs, wallMs })
  if (opened?.granted === undefined) throw failed(opened?.refusal)
  const { timeoutMs: _timeoutMs, ...by } = opened.granted
  const identities = [superUser]
  const written = await perform({ type: 'write', by, serial: 1, wallMs, identities, steps })
  await perform({ type: 'close', by })
  const refusal = written?.refusal
  if (refusal !== undefined && !lostRaces.includes(refusal)) throw failed(refusal)
}
