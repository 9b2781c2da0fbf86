/** The views of queues, and of one queue's workers and items. */

import {
  type CopyView,
  firstActive,
  firstDelayed,
  itemsOf,
  type QueueFacts,
  type QueueItemStatus,
  queueFacts,
  queueSchedules,
  type Reading,
  waitingGroups,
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

export function queueRow(peer: CopyView, name: string): QueueRow {
  const facts = queueFacts(peer, name)
  const { waiting, delayed, active, failed, isPaused, lacksWorker, schedules } = facts
  const counts = { waiting, delayed, active, failed, schedules, workers: facts.workers.length }
  const faults = { ...(isPaused && { isPaused }), lacksWorker, overdue: facts.overdue.length }
  return { name, problem: problemOf(facts), ...counts, ...faults }
}

function problemOf(facts: QueueFacts): Problem | undefined {
  const { failed, isPaused, lacksWorker, overdue, lateSchedules } = facts
  const counted = (count: number, noun: string) =>
    `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`
  const texts = [
    ...(isPaused ? ['paused'] : []),
    ...(lacksWorker ? ['no worker'] : []),
    ...(lateSchedules > 0 ? [counted(lateSchedules, 'late schedule')] : []),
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
  const filter = { state: 'failed', limit: failedPerPage, offset: page * failedPerPage } as const
  return { ...row, failedItems: itemsOf(peer, name, filter).map(itemRow), page, pages }
}

export function queueContents({ peer }: Reading, name: string): QueueContents {
  const facts = queueFacts(peer, name)
  return {
    workers: facts.workers
      .slice(0, maxWorkers)
      .map(({ id, name, concurrency }) => ({ peer: name, isDead: peer.isDead(id), concurrency })),
    active: firstActive(peer, facts, maxOtherItems).map(itemRow),
    waiting: itemsOf(peer, name, { state: 'waiting', limit: maxOtherItems }).map(itemRow),
    delayed: firstDelayed(peer, name, maxOtherItems).map(itemRow),
    groups: waitingGroups(peer, name, maxOtherItems),
    schedules: queueSchedules(peer, name, maxOtherItems).map(({ next, revision, ...one }) => ({
      ...one,
      value: excerptOf(one.value, maxValueBytes),
      dueAt: next,
    })),
  }
}

function itemRow({ value, error, holder, state, ...item }: QueueItemStatus): ItemRow {
  const texts = {
    value: excerptOf(value, maxValueBytes),
    error: error && cut(error, maxErrorLength),
  }
  return { ...item, ...texts, holder: holder?.name }
}
