/**
 * Runs five devices with `host: 'lan'` through the faults of `faults.ts` and the events of
 * `fleet-events.ts`: `npm run soak:lan [-- --minutes 20 --seed 1 --only NAME --verbose]`.
 *
 * The seed fixes the order and the length of the faults. The run exits with 1 after two holders of one
 * lock outside the limits that the manual states, a lost write, or 15 s without a write at a device that can reach a majority of the voters. It
 * exits with 2 if it cannot run here.
 */
import { fork } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { integerBelow, majority, seededRandom, shuffled } from '@quorate/kernel'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { Lan } from '@quorate/test-support/net/lan'
import { nameOfRun, unsupportedReason } from '@quorate/test-support/net/namespaces'
import { until } from '@quorate/test-support/until'
import { installedProgram } from '@quorate/tools/built-program'
import { scratchDirectory } from '../../harness/child.ts'
import { machine } from '../../harness/machine.ts'
import { hasLoopDevices } from './card.ts'
import { Device } from './device.ts'
import { faults } from './faults.ts'
import { fleetEvents, restoreImage, type Shop, takeImage, untilVoting } from './fleet-events.ts'
import { History } from './history.ts'

const maxWaitMs = 15_000
/** After this long, the cluster is stuck, and further faults would show nothing. */
const stuckMs = 90_000

const { minutes, seed, only, isVerbose } = readArguments()
const unsupported = unsupportedReason() ?? (hasLoopDevices ? undefined : 'it needs loop devices')
if (unsupported !== undefined) refuse(`The soak cannot run here: ${unsupported}`)

const startedAt = monotonicMs()
const random = seededRandom(seed)
const history = new History()
const problems: string[] = []
let [faultCount, longestWaitMs] = [0, 0]
const lan = await createLan()
const [printer, guest, ...devices] = (await createHosts()) as [Device, Device, Device, ...Device[]]
let restoreStray = (): void => {}

console.log(`${machine}\nseed ${seed}, ${minutes} minutes`)
await soak().catch((error: Error) => problems.push(error.message))
problems.push(...history.problemsOfHolds())
console.log(
  `${faultCount} faults, ${history.written.length} writes, ${history.holds.length} holds; the longest wait for a write was ${seconds(longestWaitMs)}`,
)
for (const problem of problems) console.log(`FAILED: ${problem}`)
if (problems.length === 0) console.log('the lock never had two holders, and no write was lost')
process.exit(problems.length === 0 ? 0 : 1)

async function soak(): Promise<void> {
  await openOtherShop()
  await openShop()
  const steps = [
    ...faults.map((fault) => ({ name: fault.name, run: () => endure(fault) })),
    ...fleetEvents.map((event) => ({ name: event.name, run: () => undergo(event) })),
  ].filter(({ name }) => only === undefined || only.includes(name))
  const endAt = monotonicMs() + minutes * 60_000
  while (monotonicMs() < endAt) {
    for (const { run } of shuffled(random, steps)) if (monotonicMs() < endAt) await run()
  }
  const written = [...history.written]
  // A device that has written since then has applied all of these.
  await writesAt(devices, 'at the end')
  for (const device of devices) {
    const { length } = await device.missing(written)
    if (length > 0) problems.push(`${device.name} lacks ${length} acknowledged writes`)
  }
}

/** Makes the guest one of three voters of another cluster of the same name, and keeps its card. */
async function openOtherShop(): Promise<void> {
  const members = [guest, ...devices.slice(-2)]
  const excuses = members.map(({ name }) => history.excuse(name))
  guest.isFirst = true
  for (const device of members) device.powerOn()
  await until('another shop has three voters', () => guest.voters.length === 3, stuckMs)
  await Promise.all(members.map((device) => device.powerOff()))
  for (const end of excuses) end()
  restoreStray = guest.card.image()
  for (const device of members) device.flash()
}

/** The first device is imaged while it is the only voter, and gets that image back once all vote. */
async function openShop(): Promise<void> {
  const [first, ...others] = devices as [Device, ...Device[]]
  first.isFirst = true
  first.powerOn()
  history.clusters.add(await until('the shop opens', () => first.cluster || undefined, stuckMs))
  const restore = await takeImage(shop(), first)
  for (const device of others) device.powerOn()
  await untilVoting(shop(), devices)
  await undergo((site) => restoreImage(site, first, restore))
}

function shop(): Shop {
  const waits = {
    writesAt,
    until: (what: string, holds: () => boolean) => until(what, holds, stuckMs),
  }
  return { random, lan, devices: victims(), printer, guest, restoreStray, history, log, ...waits }
}

/** Multicast is not lost meanwhile: a device that hears no member is outside the promises. */
async function undergo(event: (shop: Shop) => Promise<void>): Promise<void> {
  for (const device of devices) device.loseMulticast(0)
  faultCount++
  await event(shop())
  await untilVoting(shop(), devices)
}

async function endure(begin: (typeof faults)[number]): Promise<void> {
  const lossPercent = 25 * integerBelow(random, 3)
  for (const device of devices) device.loseMulticast(lossPercent)
  const { text, absent, end } = await begin({ random, lan, devices: victims(), printer })
  const endAt = monotonicMs() + 1_000 + integerBelow(random, 15_000)
  faultCount++
  log(`${text}; ${lossPercent}% of multicast is lost`)
  const present = devices.filter((device) => !absent.includes(device))
  const voting = present.filter(({ id }) => history.voters.includes(id))
  if (voting.length < majority(history.voters.length)) await delay(endAt - monotonicMs())
  else while (monotonicMs() < endAt) await writesAt(present, `during "${text}"`)
  end?.()
  await writesAt(devices, `after "${text}"`)
}

/** The devices in random order. Half of the time, the lock's holder comes first. */
function victims(): Device[] {
  const first = integerBelow(random, 2) === 0 ? history.holds.at(-1)?.device : undefined
  return shuffled(random, devices).sort(
    (a, b) => Number(b.name === first) - Number(a.name === first),
  )
}

/** Waits until each of these devices has begun and finished a write. */
async function writesAt(some: readonly Device[], when: string): Promise<void> {
  const since = monotonicMs()
  await until(`writes ${when}`, () => some.every(({ wroteAt }) => wroteAt > since), stuckMs)
  const waitedMs = monotonicMs() - since
  longestWaitMs = Math.max(longestWaitMs, waitedMs)
  if (waitedMs > 2_000) log(`all wrote after ${seconds(waitedMs)}`)
  if (waitedMs > maxWaitMs) problems.push(`writes took ${seconds(waitedMs)} ${when}`)
}

async function createLan(): Promise<Lan> {
  const cleaner = fork(new URL(import.meta.resolve('@quorate/test-support/net/cleanup')))
  await once(cleaner, 'message')
  return new Lan(7, { run: nameOfRun(cleaner.pid as number) })
}

/** Returns the printer, the guest and five devices. */
async function createHosts(): Promise<Device[]> {
  const program = await installedProgram(new URL('program.ts', import.meta.url))
  const [directory, secret] = [scratchDirectory(), randomBytes(32).toString('base64')]
  return lan.numbers.map((host, i) => {
    const name = ['printer', 'guest'][i] ?? `d${i - 1}`
    const options = {
      cluster: 'shop',
      secret,
      listen: { host: 'lan', port: 7_400 },
      acceptRisks: ['temporary-storage'],
    }
    const place = { host, namespace: lan.namespaceOf(host), address: lan.addressOf(host) }
    return new Device({
      name,
      ...place,
      directory: join(directory, name),
      program,
      options,
      history,
      log: isVerbose ? log : () => {},
    })
  })
}

function readArguments(): {
  minutes: number
  seed: number
  only: string[] | undefined
  isVerbose: boolean
} {
  const usage = 'npm run soak:lan -- [--minutes 20] [--seed 1] [--only NAME]... [--verbose]'
  try {
    const { values } = parseArgs({
      options: {
        minutes: { type: 'string', default: '20' },
        seed: { type: 'string', default: '1' },
        only: { type: 'string', multiple: true },
        verbose: { type: 'boolean', default: false },
      },
    })
    if (!(Number(values.minutes) > 0))
      throw new Error(`--minutes ${values.minutes}: expected a number above 0`)
    if (!/^\d+$/.test(values.seed))
      throw new Error(`--seed ${values.seed}: expected a whole number`)
    const { only, verbose: isVerbose } = values
    const names = [...faults, ...fleetEvents].map(({ name }) => name)
    const unknown = only?.find((name) => !names.includes(name))
    if (unknown !== undefined)
      throw new Error(`--only ${unknown}: expected one of ${names.join(', ')}`)
    return { minutes: Number(values.minutes), seed: Number(values.seed), only, isVerbose }
  } catch (error) {
    refuse(`${(error as Error).message}\n${usage}`)
  }
}

function refuse(why: string): never {
  console.error(why)
  process.exit(2)
}

function log(text: string): void {
  console.log(`${seconds(monotonicMs() - startedAt).padStart(8)}  ${text}`)
}

function seconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`
}
