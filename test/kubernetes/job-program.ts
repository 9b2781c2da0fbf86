/** What every pod runs: the example's service, and a job that needs a lock. SIGWINCH blocks both for 2 s. */
import { setTimeout as delay } from 'node:timers/promises'
import type { Peer } from 'quorate'
import { lock } from 'quorate/recipes'
import type { Hold } from './pod.ts'

/** The test support's clock, which the image does not contain. */
const monotonicMs = () => Number(process.hrtime.bigint()) / 1e6

const { peer } = (await import(process.argv[2] ?? '')) as { peer: Peer }

console.log(`the session timeout is ${peer.inspect().settings.timing.sessionTimeoutMs} ms`)

process.on('SIGWINCH', () => {
  console.log('the main thread blocks')
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2_000)
  console.log('the main thread runs again')
})

for (; ; await delay(50)) {
  const held = await lock(peer, 'job')
    .acquire()
    .catch(() => undefined)
  const from = monotonicMs()
  for (let to = from; held?.isHeld === true; to = monotonicMs()) {
    process.send?.({ from, to, token: held.fencingToken } satisfies Hold)
    await delay(50)
  }
}
