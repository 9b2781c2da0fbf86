/**
 * Divides the work among the schedulers of one name, which the queue lists in the order of their
 * arrival. The eldest plans, and one runs the job. The others step in if that takes too long.
 * Safety never depends on it.
 */
import { keyOfConsumer, type Queue } from '@quorate/peer/stateless'
import { Alarm } from '../queue/consumer/alarm.ts'
import type { ScheduleContext } from './context.ts'
import { readHistory } from './history.ts'

/** How long each scheduler leaves a free run to the one before it. */
const patienceMs = 500

function listedIn(queue: Queue | undefined) {
  return [...(queue?.consumers.values() ?? [])].filter(({ concurrency }) => concurrency > 0)
}

/** 0 for the eldest scheduler, and -1 if the one with this key is not listed. */
export function rankOf(queue: Queue | undefined, key: string): number {
  return listedIn(queue).map(keyOfConsumer).indexOf(key)
}

export class Roster {
  readonly #context: ScheduleContext
  readonly #patience: Alarm
  /** The schedulers that were listed when this one last had to step in. */
  #steppedInFor: string | undefined

  constructor(context: ScheduleContext, wake: () => void) {
    this.#context = context
    this.#patience = new Alarm(context.peer.jobs.time, wake)
  }

  /**
   * Whether the scheduler with this key may claim a run now. If not, `wake` is called in time. A peer
   * whose wall clock is wrong goes last, because the job itself may read that clock.
   */
  isTurnOf(queue: Queue, key: string): boolean {
    const { peer, keys, clock } = this.#context
    const listed = listedIn(queue)
    const all = listed.map(keyOfConsumer)
    const { length } = all
    // A peer numbers its schedulers in a row, so each peer gets about as many.
    const ahead = (all.indexOf(key) + length - ((listed[0]?.number ?? 0) % length)) % length
    if (length < 2 || (ahead === 0 && !clock.isOwnWrong)) return true
    if (queue.waiting === 0) {
      this.stop()
      return false
    }
    if (this.#steppedInFor === all.join()) {
      const { entries } = readHistory(peer.state.local, keys)
      if (entries.find(({ attempt }) => attempt > 0)?.peer === peer.name) return true
    }
    const offer = Array.from(queue.items.values(), (one) => [one.number, one.claim]).join()
    this.#patience.set(offer, patienceMs * (ahead + (clock.isOwnWrong ? length : 0)))
    const isLate = this.#patience.hasRung(offer)
    this.#steppedInFor = isLate ? all.join() : undefined
    return isLate
  }

  stop(): void {
    this.#patience.clear()
  }
}
