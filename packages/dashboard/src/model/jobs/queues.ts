/** The views of queues, and of one queue's workers and items. */

import {
  firstActive,
  itemsOf,
  type QueueFacts,
  type QueueItemStatus,
  queueFacts,
  type Reading,
  type ReplicaView,
} from '@quorate/inspect'
import { queueNames } from '@quorate/recipes'
import type {
  ItemRow,
  Listing,
  Problem,
  QueueContents,
  QueueDetails,
  QueueRow,
} from '../../protocol.ts'
import { cut } from '../cut.ts'
import { excerptOf } from '../keys.ts'
import { listRows, requireName } from './rows.ts'

const failedPerPage = 50
const maxOtherItems = 20
const maxWorkers = 64
const maxValueBytes = 1_024
const maxErrorLength = 2_000

export function listQueues(reading: Reading, filter: string): Promise<Listing<QueueRow>> {
  const { peer } = reading
  return listRows(reading, { names: queueNames(peer), filter }, (name) => queueRow(peer, name))
}

export function queueRow(peer: ReplicaView, name: string): QueueRow {
  const facts = queueFacts(peer, name)
  const { waiting, delayed, active, failed, isPaused, lacksWorker } = facts
  const counts = { waiting, delayed, active, failed, workers: facts.workers.length }
  const faults = { ...(isPaused && { isPaused }), lacksWorker, overdue: facts.overdue.length }
  return { name, problem: problemOf(facts), ...counts, ...faults }
}

function problemOf({ failed, isPaused, lacksWorker, overdue }: QueueFacts): Problem | undefined {
  const counted = (count: number, noun: string) =>
    `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`
  const texts = [
    ...(isPaused ? ['paused'] : []),
    ...(lacksWorker ? ['no worker'] : []),
    ...(overdue.length > 0 ? [counted(overdue.length, 'hung handler')] : []),
    ...(failed > 0 ? [counted(failed, 'failed item')] : []),
  ]
  if (texts.length === 0) return undefined
  return { tone: failed + overdue.length > 0 ? 'bad' : 'warning', text: texts.join(', ') }
}

/** A `wanted` page that does not exist gives the nearest one, because retries shorten the list. */
export function queueDetails({ peer }: Reading, name: string, wanted: number): QueueDetails {
  requireName('queue', name, queueNames(peer))
  const row = queueRow(peer, name)
  const pages = Math.ceil(row.failed / failedPerPage)
  const page = Math.max(0, Math.min(Math.trunc(wanted) || 0, pages - 1))
  const limit = (page + 1) * failedPerPage
  const items = itemsOf(peer, name, { state: 'failed', limit }).slice(page * failedPerPage)
  const failedItems = items.map(({ id = '', value, error = '', attempts, failedAt }) => ({
    id,
    value: excerptOf(value, maxValueBytes),
    error: cut(error, maxErrorLength),
    attempts,
    failedAt,
  }))
  return { ...row, failedItems, page, pages }
}

export function queueContents({ peer }: Reading, name: string): QueueContents {
  const facts = queueFacts(peer, name)
  const first = (state: 'waiting' | 'delayed') =>
    itemsOf(peer, name, { state, limit: maxOtherItems })
  return {
    workers: facts.workers
      .slice(0, maxWorkers)
      .map(({ id, name, concurrency }) => ({ peer: name, isDead: peer.isDead(id), concurrency })),
    active: firstActive(peer, facts, maxOtherItems).map(itemRow),
    waiting: first('waiting').map(itemRow),
    delayed: first('delayed').map(itemRow),
  }
}

function itemRow(item: QueueItemStatus): ItemRow {
  const { id, attempts, dueAt, startedAt, timeoutMs, isOverdue } = item
  const value = excerptOf(item.value, maxValueBytes)
  return { id, value, attempts, dueAt, holder: item.holder?.name, startedAt, timeoutMs, isOverdue }
}
