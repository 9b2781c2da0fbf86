/** Watches the elections of all schedules, and tells this peer's leaders when to hand over. */
import { peerTables } from '../../peer/peer-cache.ts'
import { untilSlice } from '../../waiting/time-slices.ts'
import { candidatesOf, type ScheduleCandidate } from '../candidates.ts'
import type { ScheduleContext } from '../context.ts'
import { keysOf, readHandover, visitActive } from '../keys.ts'
import { planMoves, type ScheduleElection } from './plan.ts'

/** Receives the path of the candidate that should lead, or undefined if the schedule stays. */
export type OnPlan = (target: string | undefined) => void

/** Lets a replica start all its schedulers, so that one plan covers them. */
const planDelayMs = 500

const watchedFolders = ['/recipes/elections/schedules', '/recipes/escaped/elections']

const balancers = peerTables<Balancer>('schedule-balancer')

/** Registers a leader with its peer's balancer. Returns the function that removes it. */
export function joinBalancer(context: ScheduleContext, onPlan: OnPlan): () => void {
  const table = balancers(context.peer.state)
  const balancer = table.get('') ?? new Balancer(context)
  table.set('', balancer)
  return balancer.join(context.name, onPlan)
}

class Balancer {
  readonly #state: ScheduleContext['peer']['state']
  readonly #clock: ScheduleContext['clock']
  readonly #time: ScheduleContext['jobs']['time']
  /** The name of each leader's schedule. */
  readonly #leaders = new Map<OnPlan, string>()
  #known = new Map<string, ScheduleCandidate>()
  /** Exists while this peer leads at least two schedules. With fewer, it has none to spare. */
  #watching: AbortController | undefined
  #plannedFor: AbortSignal | undefined
  /** Whether an election has changed since the latest plan began to read. */
  #hasChanged = false

  constructor({ peer, clock, jobs }: ScheduleContext) {
    this.#state = peer.state
    this.#clock = clock
    this.#time = jobs.time
  }

  join(name: string, onPlan: OnPlan): () => void {
    this.#leaders.set(onPlan, name)
    if (this.#leaders.size >= 2) void this.#planSoon(this.#watch())
    return () => {
      this.#leaders.delete(onPlan)
      if (this.#leaders.size >= 2) return
      this.#watching?.abort()
      this.#watching = undefined
      this.#known = new Map()
      for (const remaining of this.#leaders.keys()) remaining(undefined)
    }
  }

  #watch(): AbortSignal {
    if (this.#watching !== undefined) return this.#watching.signal
    this.#watching = new AbortController()
    const { signal } = this.#watching
    const follow = async (folder: string) => {
      for await (const _ of this.#state.watch(folder, { recursive: true, signal })) {
        void this.#planSoon(signal)
      }
    }
    // A watch rejects only when the signal ends it.
    for (const folder of watchedFolders) follow(folder).catch(() => {})
    return signal
  }

  async #planSoon(signal: AbortSignal): Promise<void> {
    this.#hasChanged = true
    if (this.#plannedFor === signal) return
    this.#plannedFor = signal
    await this.#clock.wait(planDelayMs, signal)
    if (signal.aborted) return
    this.#hasChanged = false
    const elections = await this.#readAll(signal)
    if (signal.aborted) return
    this.#plannedFor = undefined
    const candidates = elections.flatMap((election) => election.candidates)
    this.#known = new Map(candidates.map((one) => [one.path, one]))
    const moves = planMoves(elections)
    for (const [onPlan, name] of this.#leaders) onPlan(moves.get(name))
    if (this.#hasChanged) void this.#planSoon(signal)
  }

  /** Reads in time slices, because thousands of elections take longer than a lease on a busy machine. */
  async #readAll(signal: AbortSignal): Promise<ScheduleElection[]> {
    const elections = new Map<string, ScheduleElection>()
    const reads: Promise<void>[] = []
    const inSlice = async (task: () => void) => {
      await untilSlice(this.#time)
      if (!signal.aborted) task()
    }
    const visit = (name: string) => elections.set(name, this.#read(name))
    visitActive(this.#state.local, visit, (task) => reads.push(inSlice(task)))
    // The read of a folder appends those of its subfolders.
    for (const read of reads) await read
    return [...elections.values()].sort((a, b) => (a.name < b.name ? -1 : 1))
  }

  #read(name: string): ScheduleElection {
    const { local } = this.#state
    const keys = keysOf(name)
    const candidates = candidatesOf(local, keys, this.#known)
    const to = candidates.length > 1 ? readHandover(local, keys)?.to : undefined
    return { name, candidates, movingTo: candidates.slice(1).find(({ path }) => path === to) }
  }
}
