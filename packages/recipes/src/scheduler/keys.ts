/**
 * The keys of a schedule, and how to read them from this replica. Any peer may have written them,
 * so a damaged value counts as missing.
 */
import type { Json } from '@quorate/peer'
import type { RecipeState } from '../arguments.ts'
import { recordIn } from '../keys/json.ts'
import { isRefusal } from '../keys/outcomes.ts'
import { nameOfSegment, segmentOf } from '../names/escaping.ts'
import { longestKey, recipePath } from '../names/recipe-keys.ts'
import { latest } from '../queue/schedules/rule.ts'

export type Local = RecipeState['local']

export interface ScheduleKeys {
  /** The last occurrence that a leader has claimed, and the rule. */
  readonly record: string
  /** The folder of the candidates. */
  readonly election: string
  /** Exists while a run is in progress or waits for its next attempt. */
  readonly run: string
  readonly history: string
  /** Exists while a requested run has not started. */
  readonly trigger: string
  /** What the last leader that resigned has left for the next one. */
  readonly handover: string
}

export function keysOf(name: string): ScheduleKeys {
  const record = recipePath('schedules', name)
  const folder = `/recipes/schedule-runs/${segmentOf(name)}`
  return {
    record,
    election: recipePath('elections', `schedules/${name}`),
    run: `${folder}/run`,
    history: `${folder}/history`,
    trigger: `${folder}/trigger`,
    handover: `${folder}/handover`,
  }
}

/** The subtrees that hold all keys of this schedule, or of every schedule. */
export function scheduleFolders(name: string | undefined): string[] {
  if (name) return Object.values(keysOf(name))
  const plain = ['/recipes/schedules', '/recipes/schedule-runs', '/recipes/elections/schedules']
  return [...plain, '/recipes/escaped/schedules', '/recipes/escaped/elections']
}

/** @throws QuorateError ERR_QUORATE_PATH: a key of the schedule exceeds `limits.pathBytes` */
export function checkKeys(local: Local, keys: ScheduleKeys): void {
  for (const path of [longestKey('elections', keys.election), keys.record, keys.handover]) {
    local.get(path)
  }
}

/**
 * Lists the names that have a record or a candidate. It omits a name that its key has cut short, and
 * one that no scheduler could use.
 */
export function storedNames(local: Local): string[] {
  const plain = keysBelow(local, '/recipes/schedules')
  const escaped = escapedNames(local, '/recipes/escaped/schedules')
  const names = new Set([...plain, ...escaped].filter((name) => isUsable(local, name)))
  visitActive(local, (name) => names.add(name))
  return [...names].sort()
}

/**
 * Visits the `storedNames` that have a candidate. Each past `Date` leaves a record behind.
 * `run` gets one task for each folder, and may delay it.
 */
export function visitActive(
  local: Local,
  visit: (name: string) => void,
  run = (task: () => void): void => task(),
): void {
  const offer = (election: string) => {
    const name = /^schedules\/(.+)$/s.exec(election)?.[1]
    if (name !== undefined && isUsable(local, name)) visit(name)
  }
  const namesIn = (election: string) => local.children(`/recipes/elections/${election}`).names
  const search = (election: string) => {
    const below = namesIn(election).map((name) => `${election}/${name}`)
    const folders = below.filter(
      (one) => !/\/candidate-\d{16}$/.test(one) || namesIn(one).length > 0,
    )
    if (folders.length < below.length) offer(election)
    for (const folder of folders) run(() => search(folder))
  }
  search('schedules')
  for (const name of escapedNames(local, '/recipes/escaped/elections')) run(() => offer(name))
}

function escapedNames(local: Local, folder: string): string[] {
  const all = local.children(folder).names.map(nameOfSegment)
  return all.filter(({ isTruncated }) => !isTruncated).map(({ name }) => name)
}

function isUsable(local: Local, name: string): boolean {
  try {
    checkKeys(local, keysOf(name))
    return true
  } catch (error) {
    if (isRefusal(error, 'ERR_QUORATE_PATH')) return false
    throw error
  }
}

/** Yields the keys at any depth below the folder, relative to it. */
function* keysBelow(local: Local, folder: string): Generator<string, void, undefined> {
  for (const name of local.children(folder).names) {
    const path = `${folder}/${name}`
    if (local.get(path) !== undefined) yield name
    for (const below of keysBelow(local, path)) yield `${name}/${below}`
  }
}

export function isInstant(value: Json | undefined): value is number {
  return typeof value === 'number' && Math.abs(value) <= latest
}

/** An attempt that is in progress, or has ended and is to be repeated. */
export type StoredRun = {
  readonly at: number
  readonly attempt: number
  readonly isTriggered: boolean
  readonly startedAt: number
  readonly peer: string
  /** The key of the leader that started it. Once that key is gone, the attempt is cut off. */
  readonly candidate: string
  /** The record's `last` at that time. If that differs, later occurrences have run. */
  readonly last: number | undefined
  /** Set once the attempt has ended: when the next one is due. */
  readonly retryAt?: number | undefined
}

export function readRun(local: Local, keys: ScheduleKeys): StoredRun | undefined {
  const { at, attempt, isTriggered, startedAt, peer, candidate, last, retryAt } =
    recordIn(local.get(keys.run)?.value) ?? {}
  if (!isInstant(at) || !isInstant(startedAt) || typeof attempt !== 'number') return undefined
  if (typeof peer !== 'string' || typeof candidate !== 'string') return undefined
  return {
    at,
    attempt,
    isTriggered: isTriggered === true,
    startedAt,
    peer,
    candidate,
    last: isInstant(last) ? last : undefined,
    retryAt: isInstant(retryAt) ? retryAt : undefined,
  }
}

export type Handover = {
  /** The leader that resigned has dealt with every occurrence up to this time. */
  readonly since: number
  /** The key of the candidate that is to lead. Those ahead of it pass the schedule on. */
  readonly to: string | undefined
}

export function readHandover(local: Local, keys: ScheduleKeys): Handover | undefined {
  const { since, to } = recordIn(local.get(keys.handover)?.value) ?? {}
  return isInstant(since) ? { since, to: typeof to === 'string' ? to : undefined } : undefined
}
