/**
 * A tour of Quorate on one machine: five peer processes crash, join, pause and leave. Every printed
 * line reports an observation. The tour fails if an expected event never occurs.
 *
 * Exit code: 0 every step was observed · 1 a step was not · 2 bad arguments · 130, 143 interrupted.
 */
import { randomBytes } from 'node:crypto'
import { bundledProgram } from '@quorate/tools/bundled-program'
import { monotonicMs } from './monotonic.ts'
import { parseArguments, usage } from './tour/arguments.ts'
import { Fleet } from './tour/fleet.ts'
import { keep } from './tour/keep.ts'
import { NotObserved } from './tour/not-observed.ts'
import { Screen } from './tour/screen.ts'
import { Tour } from './tour/tour.ts'

/** Ends a tour that hangs. It is far more than a slow, busy machine needs. */
const tourMs = 600_000

/** An idle machine bundles in a third of this time. A slower one stalls processes for longer than a default lease. */
const slowBundleMs = 5_000

const screen = new Screen()
const wanted = parseArguments(process.argv.slice(2))
if (typeof wanted === 'string') {
  console.error(`${wanted}\n\n${usage}`)
  process.exit(2)
}

const exitCodes = [
  ['SIGINT', 130],
  ['SIGTERM', 143],
] as const

// Only an exit, and not a signal's default action, removes the bundle.
for (const [signal, code] of exitCodes) process.on(signal, () => process.exit(code))
screen.line('Bundling the program of the peers …')
const bundlingSince = monotonicMs()
const program = await bundledProgram(new URL('worker.ts', import.meta.url))
if (monotonicMs() - bundlingSince > slowBundleMs) {
  screen.line(
    "This machine is slow or busy, so the peers use the longer timeouts of timing: 'wan'.",
  )
  process.env.SLOW_MACHINE = '1'
}

const end = new AbortController()
const interrupted = Promise.withResolvers<void>()
const limit = setTimeout(
  () => end.abort(new NotObserved(`the tour finishes within ${tourMs / 1000} s`)),
  tourMs,
)
let exitCode = 0

// Each run has its own cluster name, so concurrent tours stay separate.
const fleet = new Fleet({
  program,
  cluster: `tour-${process.pid}-${randomBytes(3).toString('hex')}`,
  signal: end.signal,
})
const tour = new Tour({ fleet, screen, ...wanted })

for (const [signal, code] of exitCodes) {
  process.removeAllListeners(signal)
  process.on(signal, () => {
    // A second signal skips the graceful shutdown.
    if (exitCode === code) fleet.kill()
    exitCode = code
    interrupted.resolve()
    end.abort(new Error(`interrupted by ${signal}`))
  })
}
// However this process exits, no worker may outlive it.
process.prependOnceListener('exit', () => fleet.kill())

const since = monotonicMs()
screen.title(`Quorate: five peer processes and no server. Cluster ${fleet.cluster}.`)
try {
  await tour.run()
  clearTimeout(limit)
  const seconds = ((monotonicMs() - since) / 1000).toFixed(1)
  screen.title(`Every step was observed, in ${seconds} s.`)
  if (wanted.keep) {
    await keep(fleet, screen, interrupted.promise)
    exitCode = 0
  }
} catch (error) {
  if (exitCode === 0) {
    exitCode = 1
    screen.failed(tour.step, error instanceof NotObserved ? error.message : String(error))
  }
}
fleet.kill()
await fleet.ended()
process.exit(exitCode)
