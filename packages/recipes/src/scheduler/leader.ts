/**
 * One leadership of a schedule: decides what runs next, and when to hand the schedule over.
 *
 * Due times follow the majority's clock and never precede the last recorded run. A clock that was
 * set back waits until it reaches the record. A majority that was once far ahead would therefore
 * stall the schedule for all peers. The leader then warns, and resumes once the record is deleted.
 */
import { onAbort } from '@quorate/peer'
import type { Held } from '../ephemeral/held.ts'
import { recordIn } from '../keys/json.ts'
import { nextOfRule } from '../queue/schedules/rule.ts'
import { isFromUnsetClock } from '../queue/schedules/unset-clock.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { eitherSignal } from '../waiting/either-signal.ts'
import { untilSlice } from '../waiting/time-slices.ts'
import { candidatesOf } from './candidates.ts'
import { overdue } from './catch-up.ts'
import { maxWaitMs, type ScheduleContext } from './context.ts'
import { isInstant } from './keys.ts'
import { encodeRecord, type Recorded, readRecord } from './record.ts'
import { OccurrenceRunner } from './runs/runner.ts'
import { Skips } from './runs/skips.ts'
import { ScheduleStore } from './runs/store.ts'
import { joinBalancer } from './spread/balancer.ts'
import { handedOverAt, handOver, isPassingThrough } from './spread/handover.ts'
import { shouldGiveWay } from './wrong-clock.ts'

/** How long a new leader may take to work off what fell due during the handover. */
const maxBacklogMs = 5_000

/** `finished` means that the schedule has no further occurrence. */
export type LeadershipEnd = 'resigned' | 'finished'

export class ScheduleLeader {
  readonly #context: ScheduleContext
  readonly #held: Held
  readonly #candidate: string
  readonly #signal: AbortSignal
  readonly #releaseSignal: () => void
  readonly #store: ScheduleStore
  readonly #skips: Skips
  readonly #runner: OccurrenceRunner
  /**
   * Since when the schedule has been free to run. An earlier occurrence is missed, and `catchUp`
   * decides about it. The first later one runs, even if the leader's own writes make it late.
   */
  #freeSince: number | undefined
  #backlogUntil = Number.NEGATIVE_INFINITY
  #missReason = 'no peer could run it at that time'
  /** The candidate that the balancer has chosen to lead instead. */
  #target: string | undefined
  /** False after a failed handover, as in a full store, until the next occurrence has run. */
  #mayGiveWay = true
  #wait: AbortController | undefined

  /** Must be called in the event-loop iteration of the grant. */
  constructor(context: ScheduleContext, held: Held) {
    const { signal, release } = eitherSignal(context.leaving, held.signal)
    const candidate = candidatesOf(context.peer.state.local, context.keys)[0]?.path ?? ''
    const store = new ScheduleStore(context, held.signal)
    const skips = new Skips(context, store)
    this.#context = context
    this.#held = held
    this.#candidate = candidate
    this.#signal = signal
    this.#releaseSignal = release
    this.#store = store
    this.#skips = skips
    this.#runner = new OccurrenceRunner(context, { held, candidate, signal, store, skips })
  }

  /** `onWorking` is called whenever the leader has got as far as waiting for an occurrence. */
  async lead(onWorking: () => void): Promise<LeadershipEnd> {
    const context = this.#context
    const { state } = context.peer
    const cleanups = [this.#releaseSignal, onAbort(this.#signal, this.#wake)]
    try {
      // The grant shows that this replica has every write of the previous leader.
      if (isPassingThrough(context, this.#candidate)) return 'resigned'
      const confirming = context.dueClock.confirm()
      if (confirming !== undefined) await unlessAborted(confirming, this.#signal)
      this.#freeSince = handedOverAt(context, this.#store, this.#candidate)
      if (this.#freeSince !== undefined) this.#backlogUntil = context.clock.now() + maxBacklogMs
      await state.sync({ signal: this.#held.signal })
      await untilSlice(context.jobs.time)
      const triggers = state.watch(context.keys.trigger)
      cleanups.push(() => void triggers.return?.(), joinBalancer(context, this.#onPlan))
      void this.#follow(triggers)
      while (!this.#signal.aborted) {
        const end = await this.#step(onWorking)
        if (end !== undefined) return end
      }
      if (this.#held.isHeld) await this.#handOver(undefined)
      return 'resigned'
    } finally {
      for (const cleanup of cleanups) cleanup()
    }
  }

  async #step(onWorking: () => void): Promise<LeadershipEnd | undefined> {
    const { rule, clock, dueClock } = this.#context
    const confirming = dueClock.confirm()
    if (confirming !== undefined) await this.#untilCompared(confirming)
    if (this.#signal.aborted) return undefined
    if (this.#givesWay) {
      if (await this.#handOver(undefined)) return 'resigned'
      this.#mayGiveWay = false
    }
    this.#freeSince = (await this.#runner.resume()) ?? this.#freeSince ?? clock.now()
    if (isFromUnsetClock(rule, this.#freeSince, clock.now())) this.#freeSince = clock.now()
    if (this.#signal.aborted) return undefined
    // An occurrence that the history counts as skipped must not run, even if another leader counted it.
    const { skippedUntil = this.#freeSince } = this.#store.readHistory()
    const now = Math.max(this.#freeSince, Math.min(skippedUntil, clock.now()))
    let record = readRecord(this.#context)
    // A new schedule has missed nothing, but its date may have passed during the election.
    const { last = 'once' in rule ? Math.min(now, rule.once - 1) : now } = record
    // More occurrences may have been missed during those runs, and a run may have changed the keys.
    const hasRun = await this.#catchUp(record, last, now)
    const wasTriggered = await this.#runTriggered()
    if (await this.#moves()) return 'resigned'
    if (hasRun || wasTriggered || this.#signal.aborted) return undefined
    const next = nextOfRule(rule, Math.max(last, now))
    if (next === undefined) return await this.#finish(last, now)
    if (record.inForce !== rule || !record.hasRule) {
      record = await this.#recordRule(record, Math.max(last, now))
    }
    onWorking()
    if (last - clock.now() > maxWaitMs) this.#warnAhead(last)
    if (await this.#isDue(next, record)) await this.#runOccurrence(next, record, last)
    return undefined
  }

  /** Runs or skips the occurrences after `last` and up to `now`. Returns whether any was to run. */
  async #catchUp(read: Recorded, last: number, now: number): Promise<boolean> {
    const { rule, catchUp, clock, startedAt } = this.#context
    const gap = { last, now, catchUp, inForce: read.inForce, startedAt: startedAt() }
    const due = await overdue(rule, gap, () => clock.wait(0, this.#signal))
    if (read.inForce === rule && !('once' in rule)) {
      const advice =
        catchUp === 'none'
          ? 'to run missed ones late, set catchUp'
          : `catchUp: '${catchUp}' runs only the latest`
      await this.#skips.record(last, (due[0] ?? now + 1) - 1, `${this.#missReason}; ${advice}`)
    }
    let record: Recorded | undefined = read
    for (const at of due) record &&= await this.#runOccurrence(at, record, last)
    return due.length > 0
  }

  /** Returns the new record, or undefined if the scheduler is leaving and did not start the job. */
  async #runOccurrence(at: number, read: Recorded, last: number): Promise<Recorded | undefined> {
    const { rule, keys } = this.#context
    // A changed rule is recorded only after the catch-up, which still needs the previous one.
    const inForce = 'once' in rule ? rule : read.inForce
    const claim = {
      path: keys.record,
      revision: read.revision,
      value: encodeRecord(at, inForce),
      undo: encodeRecord(read.last ?? last, read.inForce),
    }
    const ran = await this.#runner.run({ at, isTriggered: false, last: at }, claim)
    if (ran === undefined) return undefined
    this.#mayGiveWay = true
    // After a handover, an occurrence is not missed merely because the one before it ran late.
    const isShort = at + ran.endedAt - ran.startedAt < (nextOfRule(rule, at) ?? at)
    const isBacklog = isShort && ran.endedAt < this.#backlogUntil
    this.#freeSince = isBacklog ? Math.max(at, this.#freeSince ?? at) : ran.endedAt
    this.#missReason = 'the previous run ended too late'
    return { last: at, inForce, hasRule: inForce !== undefined, revision: ran.revision }
  }

  /** A requested run leaves `#freeSince` alone, so the next occurrence waits for it. */
  async #runTriggered(): Promise<boolean> {
    const { peer, keys, clock } = this.#context
    const key = peer.state.local.get(keys.trigger)
    if (key === undefined) return false
    const { at } = recordIn(key.value) ?? {}
    const { last } = readRecord(this.#context)
    const claim = { path: keys.trigger, revision: key.revision, value: undefined, undo: key.value }
    await this.#runner.run({ at: isInstant(at) ? at : clock.now(), isTriggered: true, last }, claim)
    return true
  }

  async #recordRule({ last: previous, revision }: Recorded, last: number): Promise<Recorded> {
    const { rule, keys, catchUp, reporter } = this.#context
    const change = { path: keys.record, revision, value: encodeRecord(last, rule) }
    const written = await this.#store.commit([change])
    if (previous === undefined && catchUp !== 'none') reporter.catchUpWithoutRecord()
    return { last, inForce: rule, hasRule: true, revision: written }
  }

  /** Ends a schedule whose date is past. */
  async #finish(last: number, now: number): Promise<LeadershipEnd> {
    const { rule, reporter } = this.#context
    if ('once' in rule && last !== rule.once) {
      const date = new Date(rule.once).toISOString()
      reporter.warn(` does not run, because its date ${date} has passed`)
      await this.#skips.record(last, now, 'its date has passed')
    }
    return 'finished'
  }

  /** Waits until `at`. Returns false if there is something else to do first. */
  async #isDue(at: number, { revision }: Recorded): Promise<boolean> {
    const { rule, clock, dueClock, keys } = this.#context
    while (!this.#signal.aborted) {
      if (this.#store.revisionOf(keys.record) !== revision) {
        // An operator has fixed or deleted the record, so the schedule starts again from now.
        this.#freeSince = undefined
        return false
      }
      const ms = at - clock.now()
      // A long wait compares too, because the voters' clocks may have been corrected meanwhile.
      const comparing = dueClock.confirm()
      if (comparing !== undefined) {
        await this.#untilCompared(comparing)
        continue
      }
      if (this.#givesWay || isFromUnsetClock(rule, at - 1, clock.now())) return false
      if (ms <= 0) return true
      this.#backlogUntil = Number.NEGATIVE_INFINITY
      if (this.#target !== undefined || this.#store.revisionOf(keys.trigger) !== 0) return false
      this.#wait = new AbortController()
      await clock.wait(Math.min(ms, maxWaitMs), this.#wait.signal)
    }
    return false
  }

  get #givesWay(): boolean {
    return this.#mayGiveWay && shouldGiveWay(this.#context)
  }

  /** Ends early if the leadership does, or if the scheduler is leaving. */
  async #untilCompared(comparing: Promise<void>): Promise<void> {
    await unlessAborted(comparing, this.#signal).catch(() => {})
    await untilSlice(this.#context.jobs.time)
  }

  async #moves(): Promise<boolean> {
    const to = this.#target
    this.#target = undefined
    return to !== undefined && !this.#signal.aborted && (await this.#handOver(to))
  }

  async #handOver(to: string | undefined): Promise<boolean> {
    const { rule, clock } = this.#context
    const now = clock.now()
    const next = nextOfRule(rule, this.#freeSince ?? now) ?? Number.POSITIVE_INFINITY
    return await handOver(this.#context, this.#store, { since: Math.min(now, next - 1), to })
  }

  #warnAhead(last: number): void {
    const { reporter, keys } = this.#context
    const until = ` does not run before ${new Date(last).toISOString()}`
    const why = 'its last run is recorded for then, which is ahead of this clock'
    const repair = `if the clock of that leader was wrong, delete the key ${keys.record}`
    reporter.warn(`${until}: ${why}; ${repair}, and it restarts within a minute`)
  }

  async #follow(watch: AsyncIterable<unknown>): Promise<void> {
    for await (const _ of watch) this.#wake()
  }

  readonly #onPlan = (target: string | undefined): void => {
    this.#target = target
    if (target !== undefined) this.#wake()
  }

  readonly #wake = (): void => this.#wait?.abort(null)
}
