/**
 * The keys of a schedule, and how to read them from this peer's copy. Any peer may have written them,
 * so a damaged value counts as missing.
 */
import type { Json } from '@quorate/peer'
import type { RecipeState } from '../arguments.ts'
import { recordIn } from '../keys/json.ts'
import { isRefusal } from '../keys/outcomes.ts'
import { nameOfSegment, segmentOf } from '../names/escaping.ts'
import { recipePath } from '../names/recipe-keys.ts'
import { latest } from '../queue/schedules/rule.ts'

export type Local = RecipeState['local']

export interface ScheduleKeys {
  /** The last occurrence that was started or skipped, and the rule. It also names the native queue. */
  readonly record: string
  /** The parent of the next three keys. */
  readonly folder: string
  /** Exists from just before the job is called until its end is recorded. */
  readonly run: string
  readonly history: string
  /** Exists while a requested run is not in the queue yet. */
  readonly trigger: string
  /** The folder of the election that schedulers of the previous release hold. */
  readonly election: string
}

export function keysOf(name: string): ScheduleKeys {
  const record = recipePath('schedules', name)
  const folder = `/recipes/schedule-runs/${segmentOf(name)}`
  return {
    record,
    folder,
    run: `${folder}/run`,
    history: `${folder}/history`,
    trigger: `${folder}/trigger`,
    election: recipePath('elections', `schedules/${name}`),
  }
}

/** The subtrees that hold all keys of this schedule, or of every schedule. */
export function scheduleFolders(name: string | undefined): string[] {
  if (name) {
    const { record, folder, election } = keysOf(name)
    return [record, folder, election]
  }
  const plain = ['/recipes/schedules', '/recipes/schedule-runs', '/recipes/elections/schedules']
  return [...plain, '/recipes/escaped/schedules', '/recipes/escaped/elections']
}

/** @throws QuorateError ERR_QUORATE_PATH: a key of the schedule exceeds `limits.pathBytes` */
export function checkKeys(local: Local, keys: ScheduleKeys): void {
  for (const path of [keys.record, keys.history, keys.election]) local.get(path)
}

/**
 * Lists the names that have a record. It omits a name that its key has cut short, and one that no
 * scheduler could use.
 */
export function storedNames(local: Local): string[] {
  const escaped = local.children('/recipes/escaped/schedules').names.map(nameOfSegment)
  const whole = escaped.filter(({ isTruncated }) => !isTruncated).map(({ name }) => name)
  return [...keysBelow(local, '/recipes/schedules'), ...whole].filter((one) => isUsable(local, one))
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

/** An attempt whose end is not in the history yet. */
export type StoredRun = {
  readonly at: number
  readonly attempt: number
  readonly isTriggered: boolean
  readonly startedAt: number
  readonly peer: string
  readonly timeoutMs: number | undefined
  /** The number of its item, and its claim. Both are undefined if the previous release stored it. */
  readonly item: number | undefined
  readonly claim: number | undefined
}

export function readRun(local: Local, keys: ScheduleKeys): StoredRun | undefined {
  const { at, attempt, isTriggered, startedAt, peer, timeoutMs, item, claim } =
    recordIn(local.get(keys.run)?.value) ?? {}
  if (!isInstant(at) || !isInstant(startedAt)) return undefined
  if (typeof attempt !== 'number' || typeof peer !== 'string') return undefined
  const numbers = { timeoutMs: numberIn(timeoutMs), item: numberIn(item), claim: numberIn(claim) }
  return { at, attempt, isTriggered: isTriggered === true, startedAt, peer, ...numbers }
}

export function numberIn(value: Json | undefined): number | undefined {
  return typeof value === 'number' ? value : undefined
}
