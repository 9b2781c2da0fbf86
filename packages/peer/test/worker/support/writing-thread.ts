/** Keeps writing lease states whose fields all have the same number, until it is terminated. */
import { workerData } from 'node:worker_threads'
import { SharedDeadlines } from '../../../src/worker/shared-deadlines.ts'

const holding = new SharedDeadlines(workerData as SharedArrayBuffer)
for (let n = 1; ; n++) {
  const baseline = { lead: n, at: n }
  holding.write({ term: n, leaseUntil: n, session: n, sessionUntil: n, baseline })
}
