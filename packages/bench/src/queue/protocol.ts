/** What the queue benchmark asks of a process, whichever system it runs. */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { report } from '@quorate/test-support/processes/parent'

/** `key` is a write of a key in place of the put. */
export type PutKind = 'plain' | 'signal' | 'capacity' | 'key'

export type Request =
  | { type: 'fill'; queue: string; count: number; delayMs: number; groups?: number }
  | { type: 'block'; queue: string; groups: number }
  | { type: 'overfill'; queue: string }
  | { type: 'work'; queue: string; concurrency: number; forMs: number }
  | { type: 'produce'; queue: string; kind: PutKind; callers: number; count: number }
  | { type: 'hold'; queue: string }
  | { type: 'role' }

export type Message =
  | { type: 'ready' }
  | { type: 'filled' }
  | { type: 'overfilled'; count: number }
  /** `ms` runs from the worker's start to the start of its last job. */
  | { type: 'worked'; count: number; ms: number }
  | { type: 'produced'; ms: number }
  | { type: 'holding' }
  | { type: 'started'; at: number }
  | { type: 'role'; isLeader: boolean }

export interface Driver {
  /** Adds this many jobs at once. Only Quorate has `groups`, over which it spreads them evenly. */
  readonly put: (queue: string, count: number, delayMs: number, groups?: number) => Promise<unknown>
  /** Adds groups whose first item is in a long backoff, with another one behind it. Only Quorate has it. */
  readonly block?: (queue: string, groups: number) => Promise<unknown>
  /** Adds items of 500 bytes with a UUID until the store is full, and counts them. Only Quorate has it. */
  readonly overfill?: (queue: string) => Promise<number>
  /** Adds one job, as a request handler would. Only Quorate has it. */
  readonly putOne?: (queue: string, kind: PutKind) => Promise<unknown>
  /** Starts a worker, and returns the function that stops it. */
  readonly work: (
    queue: string,
    concurrency: number,
    handler: () => Promise<void>,
  ) => Promise<() => Promise<void>>
  readonly isLeader: () => boolean
}

export const payload = { to: 'someone@example.com', template: 'welcome' }

const jobsPerPut = 1_000

export function serve(driver: Driver): void {
  process.on('message', async (request: Request) => report(await answer(driver, request)))
  report<Message>({ type: 'ready' })
}

async function answer(driver: Driver, request: Request): Promise<Message> {
  switch (request.type) {
    case 'fill':
      for (let left = request.count; left > 0; left -= jobsPerPut)
        await driver.put(request.queue, Math.min(left, jobsPerPut), request.delayMs, request.groups)
      return { type: 'filled' }
    case 'block':
      await driver.block?.(request.queue, request.groups)
      return { type: 'filled' }
    case 'overfill':
      return { type: 'overfilled', count: (await driver.overfill?.(request.queue)) ?? 0 }
    case 'work': {
      let [count, last] = [0, 0]
      const stop = await driver.work(request.queue, request.concurrency, async () => {
        count++
        last = performance.now()
      })
      const [start, before] = [performance.now(), count]
      await sleep(request.forMs)
      await stop()
      return { type: 'worked', count, ms: ((last - start) * count) / Math.max(1, count - before) }
    }
    case 'produce': {
      const { putOne = () => assert.fail('this system has no single puts') } = driver
      let left = request.count
      const caller = async () => {
        while (left-- > 0) await putOne(request.queue, request.kind)
      }
      const start = performance.now()
      await Promise.all(Array.from({ length: request.callers }, caller))
      return { type: 'produced', ms: performance.now() - start }
    }
    case 'hold':
      await driver.work(request.queue, 1, () => {
        report<Message>({ type: 'started', at: monotonicMs() })
        return new Promise(() => {})
      })
      return { type: 'holding' }
    case 'role':
      return { type: 'role', isLeader: driver.isLeader() }
  }
}
