/** `queues`: the counts of all queues, the workers and items of one, and the flags that change it. */

import {
  firstActive,
  itemsOf,
  type QueueFacts,
  type QueueItemStatus,
  type ReplicaView,
  recipeScope,
  retryFailedItems,
} from '@quorate/inspect'
import type { Peer } from '@quorate/peer'
import { queue, queueNames } from '@quorate/recipes'
import { type Command, InvalidArgumentError, Option } from 'commander'
import { parseInteger } from '../arguments.ts'
import { type Keys, type StaleFlag, showKeys, staleOption } from '../connection/read.ts'
import type { CommandContext } from '../context.ts'
import { exitCodes, Failure } from '../failure.ts'
import { examples } from '../help.ts'
import { isFailing, warningLines, warningsOf, watchQueues } from '../stuck-queues.ts'
import type { CommandLine } from '../terminal/command-line.ts'
import { failingFirst, table } from '../terminal/table.ts'
import { counted, encodeValue, shortened, shownDuration, shownValue } from '../terminal/text.ts'

interface Flags extends StaleFlag {
  readonly limit: number
  readonly retry?: string
  readonly retryAll?: boolean
  readonly remove?: string
  readonly pause?: boolean
  readonly resume?: boolean
}

const changes = ['retry', 'retryAll', 'remove', 'pause', 'resume'] as const
const othersThan = (own?: string) => changes.filter((one) => one !== own)

export function addQueuesCommand(program: Command, context: CommandContext): void {
  program
    .command('queues')
    .description('list the queues; with a name, show it, pause it, or retry its failed items')
    .argument('[name]', 'only this queue, with its workers and its active and failed items')
    .option('--limit <count>', 'show this many active and newest failed items', parseLimit, 20)
    .addOption(new Option('--retry <id>', 'put a failed item back').conflicts('retryAll'))
    .addOption(new Option('--retry-all', 'put every failed item back').conflicts('remove'))
    .addOption(
      new Option('--remove <id>', 'delete an item, unless it is running').conflicts('retry'),
    )
    .addOption(new Option('--pause', 'start no more items').conflicts(othersThan('pause')))
    .addOption(new Option('--resume', 'start items again').conflicts(othersThan('resume')))
    .addOption(staleOption().conflicts(othersThan()))
    .addHelpText(
      'after',
      examples('quorate queues', 'quorate queues mail', 'quorate queues mail --retry order-17'),
    )
    .action((name: string | undefined, flags: Flags) => run(context, name, flags))
}

function parseLimit(text: string): number {
  const limit = parseInteger(text)
  if (limit < 1) throw new InvalidArgumentError('Use a whole number from 1.')
  return limit
}

async function run(context: CommandContext, name: string | undefined, flags: Flags): Promise<void> {
  const { retry, remove, pause, resume, limit } = flags
  if (changes.every((one) => flags[one] === undefined)) {
    return await showKeys(context, { ...flags, scope: recipeScope(['queues'], name) }, (keys) =>
      name === undefined ? list(context, keys) : show(context, keys, name, limit),
    )
  }
  if (name === undefined) {
    throw new Failure(exitCodes.usage, 'name the queue, as in `quorate queues mail --retry ID`')
  }
  const peer = await context.connectSynced()
  requireQueue(peer, name)
  if (retry !== undefined) return await change(context, peer, { name, id: retry, verb: 'retry' })
  if (remove !== undefined) return await change(context, peer, { name, id: remove, verb: 'remove' })
  if (!pause && !resume) return await retryFailed(context, peer, name)
  await context.ask(peer, (options) => queue(peer, name)[pause ? 'pause' : 'resume'](options))
  await context.output.result({ name, isPaused: !resume }, () => [
    pause ? `Paused ${name}; items that have started run to their end` : `Resumed ${name}`,
  ])
}

function requireQueue(peer: Peer | ReplicaView, name: string): void {
  if (queueNames(peer).includes(name)) return
  throw new Failure(exitCodes.notFound, `there is no queue ${name}; see \`quorate queues\``)
}

function countsTable(queues: readonly QueueFacts[]): string[] {
  return table([
    ['NAME', 'WAITING', 'DELAYED', 'ACTIVE', 'FAILED'],
    ...queues.map(({ name, waiting, delayed, active, failed, isPaused }) =>
      [name, waiting, delayed, active, failed].concat(isPaused ? ['paused'] : []),
    ),
  ])
}

/** The JSON of a queue has `isPaused`, `lacksWorker` and `overdue` only while they apply. */
function summaryOf(facts: QueueFacts) {
  const { name, waiting, delayed, active, failed, isPaused, lacksWorker, overdue } = facts
  const hung = overdue.map(activeJson)
  const faults = { ...(lacksWorker && { lacksWorker }), ...(hung.length > 0 && { overdue: hung }) }
  return { name, waiting, delayed, active, failed, ...(isPaused && { isPaused }), ...faults }
}

function activeJson({ id, holder, startedAt, timeoutMs }: QueueItemStatus) {
  return { id: id ?? null, holder: holder ?? null, startedAt: timeOf(startedAt), timeoutMs }
}

function timeOf(ms: number | undefined): string | null {
  return new Date(ms ?? Number.NaN).toJSON()
}

function faultLines(view: ReplicaView, queues: readonly QueueFacts[], line: CommandLine): string[] {
  return warningLines(queues.flatMap((one) => warningsOf(one, view.jobs.time.dateNow(), line)))
}

async function list({ output, signal, commandLine }: CommandContext, keys: Keys): Promise<void> {
  const { view, marked, refresh } = keys
  const queues = await watchQueues(view, queueNames(view), signal, refresh)
  const shown = failingFirst(queues, isFailing)
  await output.result(queues.map(summaryOf).map(marked), () => [
    ...countsTable(shown),
    ...faultLines(view, shown, commandLine),
  ])
}

async function show(
  { output, signal, commandLine }: CommandContext,
  { view, marked, refresh }: Keys,
  name: string,
  limit: number,
): Promise<void> {
  requireQueue(view, name)
  const [facts] = await watchQueues(view, [name], signal, refresh)
  if (facts === undefined) throw new Failure(exitCodes.usage, `${name} is too long for a queue`)
  const items = itemsOf(view, name, { state: 'failed', limit })
  const failedItems = items.map(({ id, error, attempts, failedAt, value }) => ({
    id,
    error,
    attempts,
    failedAt: timeOf(failedAt),
    ...encodeValue(value),
  }))
  const workers = facts.workers.map(({ id, name, concurrency }) => ({ id, name, concurrency }))
  const workerRows = workers.map((one) => [one.name, one.concurrency])
  const active = firstActive(view, facts, limit)
  const activeItems = active.map(activeJson)
  const more = (n: number) => (n > 0 ? [`and ${n} more; raise --limit to see them`] : [])
  await output.result(marked({ ...summaryOf(facts), workers, activeItems, failedItems }), () => [
    ...countsTable([facts]),
    ...(workers.length > 0 ? ['', ...table([['WORKER', 'CONCURRENCY'], ...workerRows])] : []),
    ...(active.length > 0 ? ['', ...activeTable(view, active)] : []),
    ...more(facts.active - active.length),
    ...(items.length > 0 ? ['', ...failuresTable(items)] : []),
    ...more(facts.failed - items.length),
    ...faultLines(view, [facts], commandLine),
  ])
}

function activeTable(view: ReplicaView, items: readonly QueueItemStatus[]): string[] {
  return table([
    ['ACTIVE ITEM', 'ATTEMPT', 'VALUE', 'HOLDER', 'FOR'],
    ...items.map(({ id, attempts, value, holder, startedAt }) => [
      id,
      attempts,
      shortened(shownValue(value), 40),
      holder && `${holder.name}${view.isDead(holder.id) ? ' (dead)' : ''}`,
      startedAt && shownDuration(view.jobs.time.dateNow() - startedAt),
    ]),
  ])
}

function failuresTable(items: readonly QueueItemStatus[]): string[] {
  return table([
    ['FAILED ITEM', 'ATTEMPTS', 'VALUE', 'FAILED AT', 'ERROR'],
    ...items.map((one) => [
      one.id,
      one.attempts,
      shortened(shownValue(one.value), 40),
      timeOf(one.failedAt)?.replace(/\.\d+/, ''),
      one.error,
    ]),
  ])
}

interface Change {
  readonly name: string
  readonly id: string
  readonly verb: 'retry' | 'remove'
}

async function change(
  context: CommandContext,
  peer: Peer,
  { name, id, verb }: Change,
): Promise<void> {
  if (!(await context.ask(peer, (options) => queue(peer, name)[verb](id, options)))) {
    const problem =
      verb === 'retry' ? 'has no failed item' : 'has no waiting, delayed or failed item'
    throw new Failure(exitCodes.notFound, `${name} ${problem} ${id}; nothing has changed`)
  }
  const [json, line] =
    verb === 'retry'
      ? [{ name, retried: [id] }, `Put ${id} back in ${name}`]
      : [{ name, removed: [id] }, `Removed ${id} from ${name}`]
  await context.output.result(json, () => [line])
}

/** `--timeout` limits each write, so that a long list does not run out of time. */
async function retryFailed(context: CommandContext, peer: Peer, name: string): Promise<void> {
  const retried = await retryFailedItems(peer, name, {}, (request) => context.ask(peer, request))
  await context.output.result({ name, retried }, () => [
    `Put ${counted(retried.length, 'item')} back in ${name}`,
  ])
}
