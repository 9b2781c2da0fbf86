/**
 * `npm run bench -- express`: the stores of the Express example beside those for Redis, in three
 * processes each. It takes about two minutes.
 */
import { Agent, get } from 'node:http'
import { loadavg } from 'node:os'
import { fileURLToPath } from 'node:url'
import { installedProgram } from '@quorate/tools/built-program'
import { freePorts } from '../compare/systems/system.ts'
import { Forked } from '../harness/child.ts'
import { machine } from '../harness/machine.ts'
import { markdown } from '../harness/markdown.ts'
import { redisVersion, startRedis } from '../harness/redis.ts'
import { type Load, type Message, type Request, rateOf, users } from './protocol.ts'

interface Replica {
  readonly process: Forked<Message, Request>
  readonly url: string
  /** The session of each user. */
  readonly cookies: readonly string[]
}

const indexes = [0, 1, 2]
const warmUps = 3
const rounds = 5
const agent = new Agent({ keepAlive: true })

const programOf = (name: string) => new URL(`${name}-process.ts`, import.meta.url)
const median = (values: readonly number[]) => values.toSorted((a, b) => a - b)[values.length >> 1]

async function start(program: string, index: number, ports: readonly number[]): Promise<Replica> {
  const process = new Forked<Message, Request>(program, [index, ...ports].map(String), {
    limitMs: 60_000,
  })
  const url = `http://127.0.0.1:${(await process.next('ready')).port}`
  const logIn = async () => {
    const response = await fetch(`${url}/login`, { method: 'POST' })
    await response.text() // the body ends when the session is saved
    return response.headers.getSetCookie()[0].split(';')[0]
  }
  return { process, url, cookies: await Promise.all(users.map(logIn)) }
}

function page({ url, cookies }: Replica, user: number): Promise<void> {
  return new Promise((resolve, reject) => {
    get(url, { agent, headers: { cookie: cookies[user] } }, (response) => {
      if (response.statusCode === 200) response.resume().once('end', resolve)
      else reject(new Error(`a page has the status ${response.statusCode}`))
    }).once('error', reject)
  })
}

const calls = (load: Load) => async (replica: Replica) =>
  (await replica.process.ask({ load }, 'measured')).rate

const rows: Record<string, (replica: Replica) => Promise<number>> = {
  'Read a session': calls('read'),
  'Save a session': calls('save'),
  'Count a request': calls('count'),
  'A page with a session and a limit': (replica) => rateOf((user) => page(replica, user)),
}

const version = redisVersion()
if (version === undefined) {
  console.error("redis-server does not run; install Debian's package redis-server")
  process.exit(1)
}
const loadBefore = loadavg()[0]?.toFixed(1)
const program = await installedProgram(programOf('quorate'))
const [ports, port] = [await freePorts('127.0.0.1', indexes.length), await startRedis({})]
const systems = [
  await Promise.all(indexes.map((index) => start(program, index, ports))),
  await Promise.all(
    indexes.map((index) => start(fileURLToPath(programOf('redis')), index, [port])),
  ),
]

const table: string[][] = []
for (const [title, sample] of Object.entries(rows)) {
  const samples = systems.map((): number[] => [])
  for (let round = 0; round < warmUps + rounds; round++) {
    for (const [at, replicas] of systems.entries()) {
      const rates = await Promise.all(replicas.map(sample))
      samples[at].push(rates.reduce((sum, rate) => sum + rate))
    }
  }
  const [own, other] = samples.map((values) => median(values.slice(warmUps)))
  const rates = [own, other].map((rate) => Number(rate.toPrecision(2)).toLocaleString('en-US'))
  table.push([title, ...rates, (own / other).toFixed(2)])
}
console.log(`${machine}; load average ${loadBefore} at the start\n`)
console.log(markdown(['Per second', 'Quorate', `Redis ${version}`, 'Ratio'], table))
// Redis ends with this process, and its clients would report that as an error.
await Promise.all(systems.flat().map((replica) => replica.process.kill()))
process.exit(0)
