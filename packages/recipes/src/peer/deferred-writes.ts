/**
 * Keeps a lock's release behind the calls that send their write later, such as a queue's `put`. The
 * next holder would otherwise miss a write that the former one did not await.
 */
import { peerTables } from './peer-cache.ts'

/** The calls that began between two releases. */
class Batch implements Disposable {
  open = 0
  /** Set once a release waits for this batch and the earlier ones. */
  ended: PromiseWithResolvers<void> | undefined
  readonly #onClosed: () => void

  constructor(onClosed: () => void) {
    this.#onClosed = onClosed
  }

  [Symbol.dispose](): void {
    if (--this.open === 0) this.#onClosed()
  }
}

/** Calls that may wait for each other, and so stall together. */
interface Line {
  readonly batches: Batch[]
  stalls: number
}

const linesOf = peerTables<Line>('deferred-writes')

/** Makes this peer's later releases wait until the result is disposed. Dispose of it only once, because calls share it. A call that may stall names its line. */
export function deferWrite(state: object, name = ''): Disposable {
  const lines = linesOf(state)
  const line = lines.get(name) ?? { batches: [], stalls: 0 }
  const { batches } = line
  if (batches.length === 0) lines.set(name, line)
  if (batches.length === 0 || batches.at(-1)?.ended) {
    const onClosed = () => {
      while (batches[0]?.open === 0) batches.shift()?.ended?.resolve()
      if (batches.length === 0) lines.delete(name)
    }
    batches.push(new Batch(onClosed))
  }
  const batch = batches.at(-1) as Batch
  batch.open++
  return batch
}

/** Lets releases pass the line until the result is disposed, because its calls may be waiting for one. */
export function stallWrites(state: object, name: string): Disposable {
  const line = linesOf(state).get(name) ?? { batches: [], stalls: 0 }
  line.stalls++
  for (const batch of line.batches) {
    batch.ended?.resolve()
    batch.ended = undefined
  }
  return { [Symbol.dispose]: () => void line.stalls-- }
}

/** Resolves when the calls so far have ended or stalled. Undefined if there is none to wait for. */
export function deferredWrites(state: object): Promise<unknown> | undefined {
  const waits: Promise<void>[] = []
  for (const { batches, stalls } of linesOf(state).values()) {
    if (stalls > 0) continue
    const last = batches.at(-1) as Batch
    last.ended ??= Promise.withResolvers()
    waits.push(last.ended.promise)
  }
  return waits.length > 0 ? Promise.all(waits) : undefined
}
