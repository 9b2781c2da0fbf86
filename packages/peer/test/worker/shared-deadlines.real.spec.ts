import assert from 'node:assert/strict'
import { Worker } from 'node:worker_threads'
import type { Holding } from '@quorate/cluster'
import { nothingHeld, SharedDeadlines } from '../../src/worker/shared-deadlines.ts'

const holding: Holding = {
  term: 7,
  leaseUntil: 1_234.5,
  session: 3,
  sessionUntil: 9_876.25,
  baseline: { lead: 1.7e12 + 0.5, at: 1_000.125 },
}

describe('the shared lease state', function () {
  this.timeout(60_000)

  it('shows the other thread the latest write, and holds nothing before the first', () => {
    const reader = new SharedDeadlines()
    const writer = new SharedDeadlines(reader.memory)
    assert.deepEqual(reader.read(), nothingHeld)
    writer.write(holding)
    assert.deepEqual(reader.read(), holding)
    const sole = { ...holding, leaseUntil: Number.POSITIVE_INFINITY }
    writer.write(sole)
    assert.deepEqual(reader.read(), sole)
  })

  it('holds nothing once closed, whatever is written', () => {
    const reader = new SharedDeadlines()
    const writer = new SharedDeadlines(reader.memory)
    writer.write(holding)
    writer.close()
    writer.write(holding)
    assert.deepEqual(reader.read(), nothingHeld)
  })

  it('never shows a mix of two writes', async () => {
    const reader = new SharedDeadlines()
    const program = new URL('./support/writing-thread.ts', import.meta.url)
    const worker = new Worker(program, { workerData: reader.memory, execArgv: [] })
    try {
      const seen = new Set<number>()
      while (seen.size < 1_000) {
        const { term, leaseUntil, session, sessionUntil, baseline } = reader.read()
        // The event loop must run until the thread has started.
        if (term === 0) await new Promise((resolve) => setImmediate(resolve))
        else {
          const numbers = [leaseUntil, session, sessionUntil, baseline.lead, baseline.at]
          assert.deepEqual(numbers, [term, term, term, term, term])
          seen.add(term)
        }
      }
    } finally {
      await worker.terminate()
    }
  })
})
