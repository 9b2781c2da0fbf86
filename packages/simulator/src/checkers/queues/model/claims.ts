/** The model's rules for a claim. It looks at every item to choose the next one. */
import type { Claim, Item } from '@quorate/replicated-state'
import { asFailed, type Caller } from './endings.ts'
import type { ModelGroup, ModelQueue } from './queue.ts'

export function grant(
  queue: ModelQueue,
  claim: Claim,
  caller: Caller,
): { claimed: number[]; dropped: number[] } {
  const claimed: number[] = []
  const dropped: number[] = []
  const mayStart = () => claimed.length < claim.count && !isAtTotal(queue, claim)
  const offer = (item: Item) => {
    const reason = reasonToFail(item, claim)
    if (reason !== undefined) {
      dropped.push(item.number)
      queue.swap(item, asFailed(queue, item, reason, caller.now))
    } else if (mayStart()) {
      claimed.push(item.number)
      begin(queue, item, claim, caller)
    }
  }
  for (const number of claim.admits) {
    const item = queue.withNumber(number)
    if (
      item &&
      waitsAfterCrash(item) &&
      hasSlot(queue, item.group, claim) &&
      !queue.isOvertaken(item)
    )
      offer(item)
  }
  while (mayStart()) {
    const item = nextItem(queue, claim)
    if (item === undefined) break
    if (item.suspicion > 0) queue.swap(item, { ...item, keepsPlace: true })
    else if (queue.isOvertaken(item)) queue.swap(item, { ...item, isParked: true })
    else offer(item)
  }
  return { claimed, dropped }
}

function waitsAfterCrash({ state, keepsPlace, suspicion }: Item): boolean {
  return suspicion > 0 && keepsPlace && state === 'waiting'
}

function isAtTotal(queue: ModelQueue, { total }: Claim): boolean {
  const active = queue.items.filter(({ state }) => state === 'active')
  if (active.length >= (total?.concurrency ?? Number.POSITIVE_INFINITY)) return true
  const rate = queue.groups.get(undefined)?.rate
  return rate !== undefined && queue.startsOf(undefined) >= rate.count
}

function hasSlot(queue: ModelQueue, name: string | undefined, claim: Claim): boolean {
  const active = queue.inGroup(name).filter(({ state }) => state === 'active')
  const allowed = queue.groups.get(name)?.rate?.count ?? Number.POSITIVE_INFINITY
  return (
    (name === undefined || active.length < claim.groupConcurrency) && queue.startsOf(name) < allowed
  )
}

function nextItem(queue: ModelQueue, claim: Claim): Item | undefined {
  const firsts = [...queue.groups].flatMap(([name, { turn }]) => {
    const items = queue.inGroup(name)
    const isHeldUp = items.some(
      (item) =>
        item.isParked || waitsAfterCrash(item) || (item.state === 'delayed' && item.keepsPlace),
    )
    const isInOrder = name !== undefined && claim.groupConcurrency === 1
    if ((isInOrder && isHeldUp) || !hasSlot(queue, name, claim)) return []
    const line = items
      .filter((one) => one.state === 'waiting' && !one.isParked && !waitsAfterCrash(one))
      .sort((a, b) => a.position - b.position)
      .sort((a, b) => b.priority - a.priority)
      .sort((a, b) => Number(b.keepsPlace) - Number(a.keepsPlace))
    const priority = Math.max(...line.map((one) => one.priority))
    return line.slice(0, 1).map((item) => ({ item, turn, priority }))
  })
  return firsts.sort((a, b) => b.priority - a.priority || a.turn - b.turn)[0]?.item
}

/** The texts take space in the store, so they are part of the model. */
function reasonToFail(item: Item, { limits }: Claim): string | undefined {
  if (item.isFresh) return undefined
  if (limits && item.attempts >= limits.attempts)
    return item.error ?? `attempt ${item.attempts} failed on a worker that allows more attempts`
  if (!limits || item.crashes < limits.maxCrashes) return undefined
  const cause = item.error === undefined ? '' : `${item.error}; `
  return `${cause}the item has reached maxCrashes: ${limits.maxCrashes}`
}

function begin(
  queue: ModelQueue,
  item: Item,
  { limits, rate, total }: Claim,
  caller: Caller,
): void {
  const group = queue.groups.get(item.group) as ModelGroup
  group.turn = queue.draw()
  const isStarting = rate !== undefined && item.group !== undefined
  if (isStarting) group.rate = rate
  const isStartingInTotal = total?.rate !== undefined
  if (isStartingInTotal) queue.group(undefined).rate = total?.rate
  const used = limits
    ? {
        attempts: Math.min(item.attempts, limits.attempts - 1) + 1,
        crashes: Math.min(item.crashes, limits.maxCrashes - 1),
        isCounted: true,
        deadLetter:
          Math.min(limits.attempts - item.attempts, limits.maxCrashes - item.crashes) > 1
            ? undefined
            : caller.deadLetter,
        isFresh: false,
      }
    : { takes: item.takes + 1 }
  const hold = { holder: caller.consumer, claim: caller.revision, time: caller.now }
  const flags = { keepsPlace: true, isTried: true, isStarting, isStartingInTotal }
  queue.swap(item, { ...item, ...used, ...hold, ...flags, state: 'active' })
}
