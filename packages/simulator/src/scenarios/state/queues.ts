/** The promises of a queue (Q1 to Q8), each in a few actions, and random actions under crashes. */
import type {
  Claim,
  Ending,
  Put,
  QueueAction,
  QueueOutcome,
  Step,
  WorkAction,
} from '@quorate/replicated-state'
import type { SimulatedPeer } from '../../peer.ts'
import { dispatch } from '../../process-run.ts'
import { enableNewRules, hasQueues } from '../../workload/queue-actions.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

const path = '/recipes/queues/mails'

type Held = Pick<Ending, 'item' | 'claim'>

/** One peer's calls. Each waits for its result. */
class Client {
  readonly peer: SimulatedPeer
  readonly #script: Script

  constructor(script: Script, peer: SimulatedPeer) {
    this.#script = script
    this.peer = peer
  }

  /** Returns the put's code, or undefined if a step has failed. */
  put(options: Partial<Put> = {}, steps: (value: Uint8Array) => Step[] = () => []) {
    const plain = { id: undefined, group: undefined, priority: 0, time: 0, isDelayed: false }
    return this.submit((value) => ({
      type: 'put',
      puts: [{ ...plain, ifExists: 'replace-tried', value, ...options }],
      capacity: undefined,
      steps: steps(value),
    }))?.codes[0]
  }

  /** Checks that a claim gets this many items, and returns the first. It admits every crashed item. */
  claim(expected: number, options: Partial<Claim> = {}): Held {
    const queue = this.#script.of(this.peer).state.replica.queues.get(path)
    const admits = [...(queue?.items.keys() ?? [])]
    const limits = { attempts: 20, maxCrashes: 3 }
    const claim = { count: 5, limits, groupConcurrency: 1, rate: undefined, admits, ...options }
    const { claimed = [], revision = 0 } = this.work({ claim }) ?? {}
    this.#script.check(claimed.length === expected, `${expected} items are claimed: [${claimed}]`)
    return { item: claimed[0] ?? 0, claim: revision }
  }

  end(ending: Ending, expected = 'done'): void {
    const code = this.work({ endings: [ending] })?.codes[0]
    this.#script.check(code === expected, `${ending.type} gets ${expected}, not ${code}`)
  }

  /** Completes the item with a write that needs this version of its key. */
  complete(held: Held, ifVersion: number, expected: string): void {
    const stepsOf = (value: Uint8Array): Step[] => [{ type: 'set', path: '/a/1', value, ifVersion }]
    const code = this.submit((value) =>
      this.#workOf({ endings: [{ ...held, type: 'complete', steps: stepsOf(value) }] }),
    )?.codes[0]
    this.#script.check(code === expected, `the completion gets ${expected}, not ${code}`)
  }

  submit(make: (value: Uint8Array) => QueueAction) {
    const script = this.#script
    const write = script.write(this.peer, (value) => ({ type: 'queue', path, action: make(value) }))
    const { result } = script.done(write)
    return result?.ok ? { ...(result.queue as QueueOutcome), revision: result.revision } : undefined
  }

  work(parts: Partial<WorkAction>) {
    return this.submit(() => this.#workOf(parts))
  }

  #workOf(parts: Partial<WorkAction>): WorkAction {
    const listing = { about: '', concurrency: 5 }
    const time = { now: this.#script.now, isClockConfirmed: true, startedThrough: 0 }
    const nothing = { occurrences: [], endings: [], claim: undefined }
    return { type: 'work', consumer: 1, listing, ...time, ...nothing, ...parts }
  }
}

/** Returns the clients of the two followers. */
function clientsOf(script: Script): [Client, Client] {
  const { leader, others } = script.bootstrap()
  dispatch(script.runOf(leader), enableNewRules)
  const isEnabled = () => script.simulation.runs().every((run) => hasQueues(run, 'queues-2'))
  script.until('queues are enabled', isEnabled, 2_000)
  return [new Client(script, others[0]), new Client(script, others[1])]
}

export const putBesideActiveItem: Scenario = {
  name: 'a queue runs a put that arrives while the item with its id is active',
  run: (begin) => {
    const script = begin()
    const [worker, producer] = clientsOf(script)
    producer.put({ id: 'a' })
    script.check(producer.put({ id: 'a' }) === 'ignored', 'an untried item stays')
    const held = worker.claim(1)
    script.check(producer.put({ id: 'a' }) === 'done', 'the put is accepted')
    producer.claim(0)
    worker.end({ ...held, type: 'complete' })
    worker.end({ ...worker.claim(1), type: 'complete' })
    worker.claim(0)
    script.conclude()
  },
}

export const putBesideOccurrence: Scenario = {
  name: "a queue runs both a put and its id's occurrence, one after the other",
  run: (begin) => {
    const script = begin()
    const [worker, producer] = clientsOf(script)
    producer.put({ id: 'a' })
    const schedule = { id: 'a', group: undefined, priority: 0, rule: 'often', next: 0 }
    const set = producer.submit((value) => ({
      type: 'set-schedules',
      schedules: [{ ...schedule, value }],
    }))
    worker.work({
      occurrences: [{ id: 'a', revision: set?.revision ?? 0, at: 0, next: undefined }],
    })
    const held = worker.claim(1)
    producer.claim(0)
    worker.end({ ...held, type: 'complete' })
    worker.end({ ...worker.claim(1), type: 'complete' })
    worker.claim(0)
    script.conclude()
  },
}

export const lateEnding: Scenario = {
  name: "a queue moves a crashed worker's item, and ignores that worker's late ending",
  run: (begin) => {
    const script = begin()
    const [first, second] = clientsOf(script)
    first.put()
    const lost = first.claim(1)
    second.claim(0)
    script.crash(first.peer)
    first.peer.start()
    script.settle()
    const held = second.claim(1)
    first.end({ ...lost, type: 'release' }, 'missing')
    first.claim(0)
    second.end({ ...held, type: 'complete' })
    script.conclude()
  },
}

export const pausedQueue: Scenario = {
  name: 'a queue grants no claim from its pause until it resumes',
  run: (begin) => {
    const script = begin()
    const [worker, operator] = clientsOf(script)
    operator.put()
    operator.submit(() => ({ type: 'pause', isPaused: true }))
    worker.claim(0)
    operator.submit(() => ({ type: 'pause', isPaused: false }))
    worker.claim(1)
    script.conclude()
  },
}

export const groupInOrder: Scenario = {
  name: "a queue runs a group's items one at a time and in order, also through a backoff",
  run: (begin) => {
    const script = begin()
    const [first, second] = clientsOf(script)
    for (let i = 0; i < 3; i++) first.put({ group: 'g' })
    const held = first.claim(1)
    second.claim(0)
    first.end({ ...held, type: 'back-off', error: 'no', dueAt: script.now + 500 })
    second.claim(0)
    script.run(500)
    const again = second.claim(1)
    script.check(again.item === held.item, 'the first item runs again')
    second.end({ ...again, type: 'complete' })
    first.claim(1)
    script.conclude()
  },
}

export const rateOfEmptiedGroup: Scenario = {
  name: "a queue keeps a group's rate while the group is empty",
  run: (begin) => {
    const script = begin()
    const [first, second] = clientsOf(script)
    const rate = { count: 1, perMs: 1_000 }
    first.put({ group: 'g' })
    first.end({ ...first.claim(1, { rate }), type: 'complete' })
    second.put({ group: 'g' })
    second.claim(0, { rate })
    script.run(1_100)
    second.claim(1, { rate })
    script.conclude()
  },
}

export const putWithTransaction: Scenario = {
  name: 'a queue commits a put and its transaction together, or neither',
  run: (begin) => {
    const script = begin()
    const [producer, worker] = clientsOf(script)
    const put = (id: string, ifVersion: number) =>
      producer.put({ id }, (value) => [{ type: 'set', path: '/a/1', value, ifVersion }])
    script.check(put('a', 0) === 'done', 'both commit')
    script.check(put('b', 0) === undefined, 'the step fails')
    script.check(put('a', 1) === 'ignored', 'the put is ignored')
    script.check(put('c', 1) === 'done', 'the ignored put has left the key unchanged')
    worker.claim(2)
    script.conclude()
  },
}

export const completionWithSteps: Scenario = {
  name: 'a queue commits a completion and its transaction together, or neither',
  run: (begin) => {
    const script = begin()
    const [first, second] = clientsOf(script)
    first.put()
    const lost = first.claim(1)
    first.end({ ...lost, type: 'release' })
    const held = second.claim(1)
    first.complete(lost, 0, 'missing')
    second.complete(held, 5, 'refused')
    second.complete(held, 0, 'done')
    first.put({ id: 'a' })
    const cancelled = first.claim(1)
    second.submit(() => ({ type: 'cancel', ids: ['a'] }))
    first.complete(cancelled, 1, 'cancelled')
    script.conclude()
  },
}

export const cancelledItem: Scenario = {
  name: "a queue keeps a cancelled item's slot and id busy, and never starts it again",
  run: (begin) => {
    const script = begin()
    const [worker, other] = clientsOf(script)
    other.put({ id: 'a', group: 'g' })
    other.put({ group: 'g' })
    worker.claim(1)
    other.put({ id: 'a', group: 'g' })
    other.submit(() => ({ type: 'cancel', ids: ['a'] }))
    script.check(other.put({ id: 'a', ifExists: 'fail' }) === 'done', 'a later put is accepted')
    other.claim(0)
    script.crash(worker.peer)
    worker.peer.start()
    script.settle()
    other.claim(2)
    script.conclude()
  },
}

export const deadLetters: Scenario = {
  name: 'a queue moves an item that fails for good, also through crashes, in the same entry',
  run: (begin) => {
    const script = begin()
    const [worker] = clientsOf(script)
    const deadLetter = '/recipes/queues/failures'
    worker.put({ group: 'g' })
    worker.work({ deadLetter, endings: [{ ...worker.claim(1), type: 'fail', error: 'no' }] })
    worker.put()
    const { item } = worker.claim(1)
    script.crash(worker.peer)
    worker.peer.start()
    script.settle()
    const limits = { attempts: 1, maxCrashes: 1 }
    const claim = { count: 1, limits, groupConcurrency: 1, rate: undefined, admits: [item] }
    worker.work({ deadLetter, claim })
    const { waiting } = script.of(worker.peer).state.replica.queues.get(deadLetter) ?? {}
    script.check(waiting === 2, `both items have moved: ${waiting}`)
    script.conclude()
  },
}

export const letterOfReplacedValue: Scenario = {
  name: 'a queue moves a value that fails for good while its replacement waits',
  run: (begin) => {
    const script = begin()
    const [worker] = clientsOf(script)
    const deadLetter = '/recipes/queues/failures'
    const fail = (held: Held) =>
      worker.work({ deadLetter, endings: [{ ...held, type: 'fail', error: 'no' }] })
    worker.put({ id: 'a' })
    const held = worker.claim(1)
    worker.put({ id: 'a' })
    fail(held)
    fail(worker.claim(1))
    const { waiting } = script.of(worker.peer).state.replica.queues.get(deadLetter) ?? {}
    script.check(waiting === 2, `both values have moved: ${waiting}`)
    script.conclude()
  },
}

export const letterOfCrashedValue: Scenario = {
  name: 'a queue moves a value whose last attempt crashes while its replacement waits',
  run: (begin) => {
    const script = begin({ keepEntries: 10 })
    const [worker] = clientsOf(script)
    const deadLetter = '/recipes/queues/failures'
    const limits = { attempts: 1, maxCrashes: 1 }
    const claim = { count: 1, limits, groupConcurrency: 1, rate: undefined, admits: [] }
    worker.put({ id: 'a' })
    worker.work({ deadLetter, claim })
    worker.put({ id: 'a' })
    // The worker's peer restarts from a snapshot with the active item.
    for (let i = 0; i < 60; i++) script.checkWrite(worker.peer)
    script.crash(worker.peer)
    worker.peer.start()
    script.settle()
    worker.put({ id: 'b' })
    const { waiting } = script.of(worker.peer).state.replica.queues.get(deadLetter) ?? {}
    script.check(waiting === 1, `the old value has moved: ${waiting}`)
    script.conclude()
  },
}

export const postponedItem: Scenario = {
  name: "a queue lets a postponed item's replacement wait in its place",
  run: (begin) => {
    const script = begin()
    const [worker] = clientsOf(script)
    worker.put({ id: 'a', group: 'g' })
    worker.put({ group: 'g' })
    worker.end({ ...worker.claim(1), type: 'postpone', dueAt: script.now + 500 })
    script.run(500)
    const held = worker.claim(1)
    worker.put({ id: 'a', group: 'g', ifExists: 'replace' })
    worker.end({ ...held, type: 'postpone', dueAt: script.now + 500 })
    worker.claim(0)
    script.run(500)
    script.check(worker.claim(1).item === held.item, 'it is still first')
    script.conclude()
  },
}

export const totalLimits: Scenario = {
  name: 'a queue keeps its total concurrency and rate across groups and workers',
  run: (begin) => {
    const script = begin()
    const [first, second] = clientsOf(script)
    const total = { concurrency: 1, rate: { count: 2, perMs: 2_000 } }
    for (const group of ['g', 'h', undefined, 'i']) first.put({ group })
    const held = first.claim(1, { total })
    second.claim(0, { total })
    first.end({ ...held, type: 'complete' })
    second.end({ ...second.claim(1, { total }), type: 'complete' })
    first.claim(0, { total })
    script.run(2_100)
    first.claim(1, { total })
    script.conclude()
  },
}

export const fasterTotalRate: Scenario = {
  name: 'a queue takes over a faster total rate, and does not mix it with a slower one of a higher count',
  run: (begin) => {
    const script = begin()
    const [first, second] = clientsOf(script)
    const total = { rate: { count: 2, perMs: 60_000 } }
    for (let i = 0; i < 4; i++) first.put()
    const { claim } = first.claim(2, { total })
    first.work({ startedThrough: claim })
    script.run(1_100)
    second.claim(1, { total: { rate: { count: 1, perMs: 1_000 } } })
    first.claim(0, { total })
    script.conclude()
  },
}

export const randomQueueActions: readonly Scenario[] = [
  { where: 'a large store', setting: {} },
  { where: 'a store that fills', setting: { storeBytes: 20_000 } },
].map(({ where, setting }) => ({
  name: `a queue follows its model through random actions, crashes and snapshots in ${where}`,
  run: (begin) => {
    const script = begin({ ...setting, keepEntries: 10, operationEveryMs: 12, queueShare: 0.95 })
    // The workload enables the features by itself, so it begins under the former rules.
    script.bootstrap()
    script.workload.start()
    for (const peer of script.peers) {
      script.run(1_500)
      script.crash(peer)
      script.run(1_000)
      peer.start()
    }
    script.run(1_500)
    script.workload.stop()
    script.conclude()
    const marks = ['queue-claimed', 'queue-dropped', 'queue-missing', 'snapshot-installed']
    if ('storeBytes' in setting) marks.push('queue-store-full')
    for (const mark of marks) script.check(script.marks(mark) > 0, `the run has ${mark}`)
  },
}))
