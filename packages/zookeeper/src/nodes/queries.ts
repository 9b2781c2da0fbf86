/** Answers the requests that need only the local replica, and sets their watches. */
import {
  type Identity,
  type NodeEvent,
  permits,
  type Replica,
  rights,
} from '@quorate/replicated-state'
import type { Subtrees } from '../access/subtrees.ts'
import { maxUnsentBytes } from '../limits.ts'
import { errors, opcodes } from '../wire/codes.ts'
import {
  type Answer,
  writeEndOfSteps,
  writeFailedStep,
  writeStat,
  writeStep,
} from '../wire/replies.ts'
import type { NodeRead, Query, SetWatches } from '../wire/requests.ts'
import { shownAcl, userOf } from './acls.ts'
import { ancestorAt, childrenAt, countBelow, type Node, nodeAt } from './node-view.ts'
import { watchKinds } from './watches.ts'

/** The connection that asks. */
export interface Asker {
  readonly identities: readonly Identity[]
  readonly subtrees: Subtrees
  readonly lease: number
  watch: (path: string, kind: number) => void
  /** Returns the kinds of this connection's watches on the path. */
  watching: (path: string) => number
  unwatch: (path: string, kinds: number) => void
  /** Sends an event ahead of the answer. */
  notify: (type: NodeEvent['type'], path: string) => void
}

/** By ZooKeeper's `WatcherType`, which counts from 1, and its `AddWatchMode`. */
const { data, children, persistent, recursive, all } = watchKinds
const removedKinds = [undefined, children, data, all, persistent, recursive]
const addedKinds = [persistent, recursive]

export function answerQuery(query: Query, asker: Asker, replica: Replica): Answer {
  switch (query.type) {
    case 'multiRead':
      return readAll(query.reads, asker, replica)
    case 'getAcl':
      return readAcl(query.path, asker, replica)
    case 'getAllChildrenNumber': {
      const node = permitted(query.path, rights.read, asker, replica)
      return typeof node === 'number'
        ? node
        : (writer) => writer.int(countBelow(replica, query.path))
    }
    case 'getEphemerals': {
      const owned = [...(replica.leases.get(asker.lease)?.keys ?? [])]
      const paths = owned.filter((path) => path.startsWith(query.path.trim()))
      return (writer) => writer.list(paths, (path) => writer.text(path))
    }
    case 'whoAmI':
      return (writer) =>
        writer.list(asker.identities, (id) => writer.text(id.scheme).text(userOf(id)))
    case 'setWatches':
      restoreWatches(query, asker, replica)
      return errors.ok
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
      return read(query, asker, replica)
  }
}

function read(request: NodeRead, asker: Asker, replica: Replica): Answer {
  const { type, path, watch } = request
  if (!asker.subtrees.contains(path)) return readAncestor(request, asker, replica)
  const node = permitted(path, rights.read, asker, replica)
  const isOfData = type === 'exists' || type === 'getData'
  // Only exists leaves a watch on a missing node.
  if (watch && (typeof node !== 'number' || (type === 'exists' && node === errors.noNode))) {
    asker.watch(path, isOfData ? data : children)
  }
  if (typeof node === 'number') return node
  return (writer) => {
    if (type === 'getData') writer.buffer(node.data)
    if (!isOfData) writer.list(childrenAt(replica, path), (name) => writer.text(name))
    if (type !== 'getChildren') writeStat(writer, node.stat, replica.records)
  }
}

/** Outside its subtrees, a client can only find and list their ancestors, and cannot watch. */
function readAncestor({ type, path, watch }: NodeRead, asker: Asker, replica: Replica): Answer {
  const names = asker.subtrees.namesBelow(path)
  if (names === undefined || watch || type === 'getData') return errors.noPermission
  const acl = nodeAt(replica, path)?.acl
  if (acl === undefined) return errors.noNode
  if (!permits(acl, rights.read, asker.identities)) return errors.noPermission
  const { stat, children } = ancestorAt(replica, path, names)
  return (writer) => {
    if (type !== 'exists') writer.list(children, (name) => writer.text(name))
    if (type !== 'getChildren') writeStat(writer, stat, replica.records)
  }
}

/** Each read fails by itself. Those that would make the reply too large fail too. */
function readAll(reads: readonly NodeRead[], asker: Asker, replica: Replica): Answer {
  return (writer) => {
    for (const each of reads) {
      const answer = writer.length > maxUnsentBytes / 2 ? errors.system : read(each, asker, replica)
      if (typeof answer === 'number') writeFailedStep(writer, answer)
      else answer(writeStep(writer, opcodes[each.type]))
    }
    writeEndOfSteps(writer)
  }
}

function readAcl(path: string, asker: Asker, replica: Replica): Answer {
  const node = permitted(path, rights.read | rights.admin, asker, replica)
  if (typeof node === 'number') return node
  return (writer) => {
    const acl = shownAcl(node.acl, asker.identities)
    writer.list(acl, (entry) => writer.int(entry.rights).text(entry.scheme).text(entry.id))
    writeStat(writer, node.stat, replica.records)
  }
}

function permitted(path: string, wanted: number, asker: Asker, replica: Replica): Node | number {
  if (!asker.subtrees.contains(path)) return errors.noPermission
  const node = nodeAt(replica, path)
  if (node === undefined) return errors.noNode
  return permits(node.acl, wanted, asker.identities) ? node : errors.noPermission
}

/**
 * Fires each one-shot watch whose node has changed since the client's zxid, and sets the others.
 * Unlike in ZooKeeper, a node that the client may not read fires nothing, or its zxids would show.
 */
function restoreWatches(request: SetWatches, asker: Asker, replica: Replica): void {
  const isNew = (revision: number) => replica.records.zxidOf(revision) > request.zxid
  const readable = (path: string) => permitted(path, rights.read, asker, replica)
  for (const path of request.data) {
    const node = readable(path)
    if (node === errors.noNode) asker.notify('deleted', path)
    else if (typeof node !== 'number' && isNew(node.stat.changed)) asker.notify('changed', path)
    else asker.watch(path, data)
  }
  for (const path of request.exists) {
    if (typeof readable(path) === 'number') asker.watch(path, data)
    else asker.notify('created', path)
  }
  for (const path of request.children) {
    const node = readable(path)
    if (node === errors.noNode) asker.notify('deleted', path)
    else if (typeof node !== 'number' && isNew(node.stat.childrenChanged))
      asker.notify('children-changed', path)
    else asker.watch(path, children)
  }
  for (const path of request.persistent) asker.watch(path, persistent)
  for (const path of request.recursive) asker.watch(path, recursive)
}
