/**
 * `npm run bench -- messages`: broadcasts and requests among three processes, beside Moleculer's TCP
 * transporter and Redis pub/sub. It takes about a minute. Without Redis, it leaves that out.
 */
import { loadavg } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { installedProgram, releasedProgram } from '@quorate/tools/built-program'
import moleculer from 'moleculer'
import { freePorts } from '../compare/systems/system.ts'
import { releaseToCompare } from '../harness/against.ts'
import { Forked } from '../harness/child.ts'
import { machine } from '../harness/machine.ts'
import { markdown } from '../harness/markdown.ts'
import { redisVersion, startRedis } from '../harness/redis.ts'
import type { Message, Request } from './protocol.ts'

type Process = Forked<Message, Request>
type Group = readonly [sender: Process, ...receivers: Process[]]

const size = 3
const broadcasts = 50_000
const requests = 3_000
const warmUps = 2
const release = releaseToCompare()
const rounds = release === undefined ? 5 : 15

const programOf = (name: string) => new URL(`${name}-process.ts`, import.meta.url)
const median = (values: readonly number[]) =>
  values.toSorted((a, b) => a - b)[values.length >> 1] as number

/** Starts the processes, and waits until the sender's broadcasts reach both others. */
async function start(program: string, args: readonly number[]): Promise<Group> {
  const fork = (index: number): Process =>
    new Forked(program, [index, ...args].map(String), { limitMs: 60_000 })
  const group: Group = [fork(0), ...Array.from({ length: size - 1 }, (_, i) => fork(i + 1))]
  await Promise.all(group.map((one) => one.next('ready')))
  const [sender, ...receivers] = group
  for (;;) {
    await sender.ask({ type: 'broadcast', count: 1 }, 'sent')
    await sleep(200)
    const answers = await Promise.all(receivers.map((one) => one.ask({ type: 'ping' }, 'pinged')))
    if (answers.every(({ hasHeard }) => hasHeard)) return group
  }
}

/** Counts a broadcast once it has reached both receivers. A lost one makes the wait fail. */
async function broadcastRate([sender, ...receivers]: Group): Promise<number> {
  for (const one of receivers) await one.ask({ type: 'expect', count: broadcasts }, 'expecting')
  const sent = await sender.ask({ type: 'broadcast', count: broadcasts }, 'sent')
  const received = await Promise.all(receivers.map((one) => one.next('received')))
  return (1_000 * broadcasts) / (Math.max(...received.map(({ at }) => at)) - sent.at)
}

async function roundTripMs([sender]: Group): Promise<number> {
  return (await sender.ask({ type: 'request', count: requests }, 'answered')).medianMs
}

/** Alternates between the systems, and returns the median of each. */
async function measure(groups: readonly Group[], sample: (group: Group) => Promise<number>) {
  const samples = groups.map((): number[] => [])
  for (let round = 0; round < warmUps + rounds; round++) {
    for (const [at, group] of groups.entries()) samples[at]?.push(await sample(group))
  }
  return samples.map((values) => median(values.slice(warmUps)))
}

const loadBefore = loadavg()[0]?.toFixed(1)
const ports = () => freePorts('127.0.0.1', size)
const version = moleculer.ServiceBroker.MOLECULER_VERSION
const systems = new Map([
  ['Quorate', await start(await installedProgram(programOf('quorate')), await ports())],
])
if (release !== undefined) {
  const program = await releasedProgram(programOf('quorate'), release.commit)
  systems.set(release.name, await start(program, await ports()))
} else {
  systems.set(
    `Moleculer ${version}`,
    await start(fileURLToPath(programOf('moleculer')), await ports()),
  )
  const redis = redisVersion()
  if (redis === undefined) {
    console.error("Redis is left out: redis-server does not run (Debian's package redis-server)")
  } else {
    const port = await startRedis({})
    systems.set(`Redis ${redis}`, await start(fileURLToPath(programOf('redis')), [port, size]))
  }
}

const groups = [...systems.values()]
const rates = await measure(groups, broadcastRate)
const times = await measure(groups, roundTripMs)
const [[ownRate = 0, ...otherRates], [ownMs = 0, ...otherMs]] = [rates, times]
const rows = [
  [
    'Broadcasts a second',
    ...rates.map((rate) => Math.round(rate).toLocaleString('en-US')),
    (ownRate / Math.max(...otherRates)).toFixed(2),
  ],
  [
    "A request's round trip",
    ...times.map((ms) => `${ms.toFixed(3)} ms`),
    (Math.min(...otherMs) / ownMs).toFixed(2),
  ],
]
console.log(`${machine}; load average ${loadBefore} at the start\n`)
console.log(markdown(['', ...systems.keys(), 'Ratio to the better'], rows))
process.exit(0)
