/** `npm run bench -- socket.io`: three Socket.IO replicas, beside `@socket.io/redis-adapter`. */
import { loadavg } from 'node:os'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { installedProgram, releasedProgram } from '@quorate/tools/built-program'
import { io } from 'socket.io-client'
import { freePorts } from '../compare/systems/system.ts'
import { releaseToCompare } from '../harness/against.ts'
import { Forked } from '../harness/child.ts'
import { machine } from '../harness/machine.ts'
import { markdown } from '../harness/markdown.ts'
import { redisVersion, startRedis } from '../harness/redis.ts'
import type { Message, Request } from './protocol.ts'

const events = 20_000
const singles = 2_000
const warmUps = 2
const release = releaseToCompare()
const rounds = release === undefined ? 5 : 15

const median = (values: readonly number[]) =>
  values.toSorted((a, b) => a - b)[values.length >> 1] as number

const redis = redisVersion()
if (redis === undefined)
  throw new Error("redis-server does not run; install Debian's package redis-server")
const loadBefore = loadavg()[0]?.toFixed(1)
const source = new URL('replica-process.ts', import.meta.url)
const installed = await installedProgram(source)
const redisPort = await startRedis({})

/** The first replica emits, and each of the others has one client. */
async function start(system: string, program = installed) {
  const ports = await freePorts('127.0.0.1', 3)
  const replicas = ports.map((_, index) => {
    const args = [import.meta.url, system, index, redisPort, ...ports].map(String)
    return new Forked<Message, Request>(program, args, { limitMs: 60_000 })
  })
  const ready = await Promise.all(replicas.map((one) => one.next('ready')))
  let onLine = (_emittedAt: number) => {}
  for (const { port } of ready.slice(1)) {
    const client = io(`http://127.0.0.1:${port}`, { transports: ['websocket'] })
    client.on('line', ({ at }) => onLine(at))
    await new Promise<void>((resolve) => client.once('connect', resolve))
  }
  /** Resolves with the delay of each delivery. */
  const emit = (count: number) =>
    new Promise<number[]>((resolve, reject) => {
      const delays: number[] = []
      const timer = setTimeout(() => reject(new Error(`${system} lost events`)), 60_000)
      onLine = (at) => {
        if (delays.push(monotonicMs() - at) < 2 * count) return
        clearTimeout(timer)
        resolve(delays)
      }
      replicas[0]?.process.send({ type: 'emit', count })
    })
  return { emit, rates: [] as number[], times: [] as number[] }
}

const earlier = release && (await releasedProgram(source, release.commit))
const systems = [await start('Quorate'), await start(release?.name ?? 'Redis', earlier)]
for (let round = 0; round < warmUps + rounds; round++) {
  for (const { emit, rates, times } of systems) {
    const startedAt = monotonicMs()
    const { length } = await emit(events)
    rates.push((1_000 * length) / (monotonicMs() - startedAt))
    const delays: number[] = []
    for (let i = 0; i < singles; i++) delays.push(...(await emit(1)))
    times.push(median(delays))
  }
}

const [ownRate = 0, otherRate = 0] = systems.map(({ rates }) => median(rates.slice(warmUps)))
const [ownMs = 0, otherMs = 0] = systems.map(({ times }) => median(times.slice(warmUps)))
const rows = [
  [
    'Events delivered a second',
    ...[ownRate, otherRate].map((rate) => Math.round(rate).toLocaleString('en-US')),
    (ownRate / otherRate).toFixed(2),
  ],
  [
    "From an emit to another replica's client",
    ...[ownMs, otherMs].map((ms) => `${ms.toFixed(3)} ms`),
    (otherMs / ownMs).toFixed(2),
  ],
]
console.log(`${machine}; load average ${loadBefore} at the start\n`)
console.log(markdown(['', 'Quorate', release?.name ?? `Redis ${redis}`, 'Ratio'], rows))
process.exit(0)
