/**
 * Answers the requests that need only the local copy, and sets their watches. A request whose
 * work grows with the tree or with its own size takes what it needs at once, and is encoded in slices.
 */
import {
  type Acl,
  type Identity,
  type NodeEvent,
  permits,
  rights,
  type Sliced,
  type StateCopy,
} from '@quorate/replicated-state'
import type { Subtrees } from '../access/subtrees.ts'
import type { Excess, Refusal } from '../contract.ts'
import { maxShortReplyItems, maxUnsentBytes } from '../limits.ts'
import { costOfBytes, costs } from '../turns/budget.ts'
import { errors, opcodes } from '../wire/codes.ts'
import { JuteWriter } from '../wire/jute.ts'
import {
  type Answer,
  writeEndOfSteps,
  writeFailedStep,
  writeStat,
  writeStep,
} from '../wire/replies.ts'
import type { NodeRead, Query, SetWatches } from '../wire/requests.ts'
import { shownAcl, userOf } from './acls.ts'
import { ancestorAt, maskedStat } from './ancestors.ts'
import { childrenAt, countBelow, type Node, nodeAt } from './node-view.ts'
import { watchKinds } from './watches.ts'

/** The connection that asks. */
export interface Asker {
  readonly identities: readonly Identity[]
  readonly subtrees: Subtrees
  readonly lease: number
  mayRead: (acl: Acl) => boolean
  watch: (path: string, kind: number) => void
  /** Returns the kinds of this connection's watches on the path. */
  watching: (path: string) => number
  unwatch: (path: string, kinds: number) => void
  /** Tells the operator of a refused request. The connection goes on. */
  warn: (refusal: Refusal, excess?: Excess) => void
  /** Sends an event ahead of the answer. */
  notify: (type: NodeEvent['type'], path: string) => void
}

/** By ZooKeeper's `WatcherType`, which counts from 1, and its `AddWatchMode`. */
const { data, children, persistent, recursive, all } = watchKinds
const removedKinds = [undefined, children, data, all, persistent, recursive]
const addedKinds = [persistent, recursive]

/** The reads of a multiRead fail once its reply has this size. */
const maxMultiReadBytes = maxUnsentBytes / 2
/** The least that a node's data and a child's name add to a reply. */
const leastBytes = { data: 81, name: 5 }
const namesPerSlice = 32

/** An answer, or the work that makes it. The first slice must run before the copy changes. */
export type Answering = Answer | Sliced<Answer>

/** Whether the reply has more than `maxShortReplyItems` items. */
export function isLong(query: Query, asker: Asker, { tree, leases }: StateCopy): boolean {
  let items = query.type === 'getEphemerals' ? (leases.get(asker.lease)?.keys.size ?? 0) : 0
  for (const each of query.type === 'multiRead' ? query.reads : [query]) {
    const isListing = each.type === 'getChildren' || each.type === 'getChildren2'
    items += isListing ? tree.countChildren(each.path) : 1
    if (items > maxShortReplyItems) return true
  }
  return false
}

export function setsWatches(query: Query): boolean {
  if (query.type === 'multiRead') return query.reads.some(({ watch }) => watch)
  return 'watch' in query ? query.watch : query.type === 'setWatches' || query.type === 'addWatch'
}

export function answerQuery(query: Query, asker: Asker, copy: StateCopy): Answering {
  switch (query.type) {
    case 'multiRead':
      return readAll(query.reads, asker, copy)
    case 'getAcl':
      return readAcl(query.path, asker, copy)
    case 'getAllChildrenNumber': {
      const node = readable(query.path, asker, copy)
      return typeof node === 'number' ? node : (writer) => writer.int(countBelow(copy, query.path))
    }
    case 'getEphemerals':
      return listEphemerals([...(copy.leases.get(asker.lease)?.keys ?? [])], query.path.trim())
    case 'whoAmI':
      return (writer) =>
        writer.list(asker.identities, (id) => writer.text(id.scheme).text(userOf(id)))
    case 'setWatches':
      return restoreWatches(query, asker, copy)
    case 'addWatch': {
      const kind = addedKinds[query.mode]
      if (kind === undefined) return errors.badArguments
      if (!asker.subtrees.contains(query.path)) return errors.noPermission
      asker.watch(query.path, kind)
      return (writer) => writer.int(errors.ok)
    }
    case 'checkWatches':
    case 'removeWatches': {
      const kinds = removedKinds[query.mode] ?? 0
      if ((asker.watching(query.path) & kinds) === 0) return errors.noWatcher
      if (query.type === 'removeWatches') asker.unwatch(query.path, kinds)
      return errors.ok
    }
    default:
      return read(query, asker, copy)
  }
}

/** `tally` gets the least size of the answer. */
function read(request: NodeRead, asker: Asker, copy: StateCopy, tally = { bytes: 0 }): Answering {
  const { type, path, watch } = request
  if (!asker.subtrees.contains(path)) return readAncestor(request, asker, copy)
  const node = readable(path, asker, copy)
  const isOfData = type === 'exists' || type === 'getData'
  // Only exists leaves a watch on a missing node.
  if (watch && (typeof node !== 'number' || (type === 'exists' && node === errors.noNode))) {
    asker.watch(path, isOfData ? data : children)
  }
  if (typeof node === 'number') return node
  const { stat } = node
  tally.bytes += isOfData ? leastBytes.data + stat.dataBytes : leastBytes.name * stat.children
  const writeEnd = (writer: JuteWriter) => {
    if (type === 'getData') writer.buffer(node.data)
    if (type !== 'getChildren') writeStat(writer, stat, copy.records)
  }
  return isOfData ? writeEnd : list(stat.children, childrenAt(copy, path), writeEnd)
}

function* list(
  count: number,
  names: Iterable<string>,
  writeEnd?: (writer: JuteWriter) => void,
): Sliced<Answer> {
  const body = new JuteWriter().int(count)
  let [written, paidBytes] = [0, 0]
  for (const name of names) {
    body.text(name)
    if (++written % namesPerSlice !== 0) continue
    yield namesPerSlice * costs.item + costOfBytes(body.length - paidBytes)
    paidBytes = body.length
  }
  writeEnd?.(body)
  return (writer) => writer.raw(body.take())
}

function* listEphemerals(owned: readonly string[], prefix: string): Sliced<Answer> {
  const paths: string[] = []
  for (let at = 0; at < owned.length; at += namesPerSlice) {
    paths.push(...owned.slice(at, at + namesPerSlice).filter((path) => path.startsWith(prefix)))
    yield namesPerSlice * costs.item + costOfBytes(prefix.length)
  }
  return yield* list(paths.length, paths)
}

/** Outside its subtrees, a client can only find and list their ancestors, and cannot watch. */
function readAncestor({ type, path, watch }: NodeRead, asker: Asker, copy: StateCopy): Answer {
  const names = asker.subtrees.namesBelow(path)
  if (names === undefined || watch || type === 'getData') return errors.noPermission
  const acl = nodeAt(copy, path)?.acl
  if (acl === undefined) return errors.noNode
  if (!asker.mayRead(acl)) return errors.noPermission
  const { stat, children } = ancestorAt(copy, path, names)
  return (writer) => {
    if (type !== 'exists') writer.list(children, (name) => writer.text(name))
    if (type !== 'getChildren') writeStat(writer, stat, copy.records)
  }
}

/** Each read fails by itself. Those that would make the reply too large fail too. */
function* readAll(reads: readonly NodeRead[], asker: Asker, copy: StateCopy): Sliced<Answer> {
  const tally = { bytes: 0 }
  // All reads see one revision, so there is no pause between them.
  const taken = reads.map((each) =>
    tally.bytes > maxMultiReadBytes ? errors.system : read(each, asker, copy, tally),
  )
  yield reads.length * costs.item
  const body = new JuteWriter()
  for (const [i, { type }] of reads.entries()) {
    const { length } = body
    const answering = length > maxMultiReadBytes ? errors.system : (taken[i] as Answering)
    const answer = typeof answering === 'object' ? yield* answering : answering
    if (answer === errors.system && i === reads.length - 1) asker.warn('reply-too-large')
    if (typeof answer === 'number') writeFailedStep(body, answer)
    else answer(writeStep(body, opcodes[type]))
    yield costs.item + costOfBytes(body.length - length)
  }
  writeEndOfSteps(body)
  return (writer) => writer.raw(body.take())
}

function readAcl(path: string, asker: Asker, copy: StateCopy): Answer {
  const masked = maskedStat(copy, asker.subtrees, path)
  if (masked === undefined && !asker.subtrees.contains(path)) return errors.noPermission
  const node = nodeAt(copy, path)
  if (node === undefined) return errors.noNode
  if (!permits(node.acl, rights.read | rights.admin, asker.identities)) return errors.noPermission
  return (writer) => {
    const acl = shownAcl(node.acl, asker.identities)
    writer.list(acl, (entry) => writer.int(entry.rights).text(entry.scheme).text(entry.id))
    writeStat(writer, masked ?? node.stat, copy.records)
  }
}

function readable(path: string, asker: Asker, copy: StateCopy): Node | number {
  if (!asker.subtrees.contains(path)) return errors.noPermission
  const node = nodeAt(copy, path)
  if (node === undefined) return errors.noNode
  return asker.mayRead(node.acl) ? node : errors.noPermission
}

/**
 * Fires each one-shot watch whose node has changed since the client's zxid, and sets the others.
 * Unlike in ZooKeeper, a node that the client may not read fires nothing, or its zxids would show.
 */
function* restoreWatches(request: SetWatches, asker: Asker, copy: StateCopy): Sliced<Answer> {
  const isNew = (revision: number) => copy.records.zxidOf(revision) > request.zxid
  for (const path of request.data) {
    const node = readable(path, asker, copy)
    if (node === errors.noNode) asker.notify('deleted', path)
    else if (typeof node !== 'number' && isNew(node.stat.changed)) asker.notify('changed', path)
    else asker.watch(path, data)
    yield costs.node
  }
  for (const path of request.exists) {
    if (typeof readable(path, asker, copy) === 'number') asker.watch(path, data)
    else asker.notify('created', path)
    yield costs.node
  }
  for (const path of request.children) {
    const node = readable(path, asker, copy)
    if (node === errors.noNode) asker.notify('deleted', path)
    else if (typeof node !== 'number' && isNew(node.stat.childrenChanged))
      asker.notify('children-changed', path)
    else asker.watch(path, children)
    yield costs.node
  }
  for (const kind of ['persistent', 'recursive'] as const) {
    for (const path of request[kind]) {
      asker.watch(path, watchKinds[kind])
      yield costs.node
    }
  }
  return errors.ok
}
