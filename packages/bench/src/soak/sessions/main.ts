/**
 * Checks that a bad network and a busy machine end no session and cause no election:
 * `npm run soak:sessions [-- --minutes 20 --loss 1 --timing datacenter --busy N --voters 3]`.
 *
 * Five processes on disk, without crash evidence, each hold a lock and write. They run in a network
 * namespace that delays each packet and drops some. Three have `worker: true` and block their main
 * threads, and one of those leads. The run prints a line every minute. It exits with 1 after an
 * expired session, a lost lock, a failed write or a new term, and with 2 if it cannot run here.
 */
import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { loadavg } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { until } from '@quorate/test-support/until'
import { installedProgram } from '@quorate/tools/built-program'
import type { PeerOptions } from 'quorate'
import { type DelayLine, startDelayLine, withDelay } from '../../compare/delay/delay-line.ts'
import { enterNamespace } from '../../compare/delay/namespace.ts'
import { Child, Forked, scratchDirectory } from '../../harness/child.ts'
import { machine } from '../../harness/machine.ts'
import { type Arguments, readArguments, usage } from './arguments.ts'
import type { Message, Request } from './holder.ts'
import { problemsOf, progressOf, type Tally, tableOf } from './tally.ts'

type Holder = Forked<Message, Request>

const delayMs = 1
const minuteMs = 60_000
const addresses = [1, 2, 3, 4, 5].map((host) => `127.0.20.${host}:7400`)
/** The leader, a follower and, with three voters, a learner. */
const workers = ['p1', 'p2', 'p4']

const given = argumentsOrExit()
const whyNoNamespace = enterNamespace()
const directory = scratchDirectory()
const line =
  whyNoNamespace ?? startDelayLine(directory, { delayMs, lossPercent: given.lossPercent })
if (typeof line === 'string') refuse(`The soak cannot run here: ${line}`)
let begunAt: number | undefined
let bypassedAtStart = 0

const problems = await withDelay(addresses, async () => {
  const tallies = await soak()
  console.log(`\n${tableOf(tallies)}\n`)
  return [...problemsOf(tallies), ...(await checkNetwork(line, tallies))]
})
for (const problem of problems) console.log(`FAILED: ${problem}`)
if (problems.length === 0) console.log('no session expired, no lock was lost, and no term began')
process.exit(problems.length === 0 ? 0 : 1)

function argumentsOrExit(): Arguments {
  try {
    return readArguments(process.argv.slice(2))
  } catch (error) {
    refuse(`${(error as Error).message}\n${usage}`)
  }
}

function refuse(why: string): never {
  console.error(why)
  process.exit(2)
}

async function soak(): Promise<Tally[]> {
  const { minutes, lossPercent, timing, busy, voters } = given
  console.log(machine)
  console.log(
    `${timing}, ${voters} voters of ${addresses.length} peers, ${delayMs} ms of delay and ${lossPercent}% loss each way, ${busy} busy processes`,
  )
  const holders = await startHolders()
  // The loop also ends if this process is killed.
  for (let i = 0; i < busy; i++) {
    new Child(spawn('sh', ['-c', 'while kill -0 $PPID; do :; done'], { stdio: 'ignore' }))
  }
  for (const holder of holders) holder.send('begin')
  begunAt = performance.now()
  // While peers start, the kernel answers for their closed ports.
  bypassedAtStart = loopbackPackets()
  for (let minute = 1; ; minute++) {
    const reached = Math.min(minute, minutes)
    await delay(Math.max(0, begunAt + reached * minuteMs - performance.now()))
    const answers = await Promise.all(holders.map((holder) => holder.ask('tally', 'tally')))
    const tallies = answers.map(({ tally }) => tally)
    console.log(
      `minute ${reached}: ${progressOf(tallies)}; load average ${loadavg()[0]?.toFixed(1)}`,
    )
    if (reached === minutes) return tallies
  }
}

/** Resolves when each has a session, and all follow `p1` in one term. */
async function startHolders(): Promise<Holder[]> {
  const program = await installedProgram(new URL('holder.ts', import.meta.url))
  const secret = randomBytes(32).toString('base64')
  const holders = addresses.map((address, i) => {
    const options = { ...optionsOf(address, i), secret }
    const holder: Holder = new Forked(program, [JSON.stringify(options)], {
      limitMs: minuteMs,
      serialization: 'advanced',
    })
    holder.process.on('message', (message: Message) => {
      if (message.type !== 'incident' || begunAt === undefined) return
      const seconds = (performance.now() - begunAt) / 1_000
      console.log(`at ${seconds.toFixed(2)} s, ${options.name}: ${message.text}`)
    })
    return holder
  })
  await Promise.all(holders.map((holder) => holder.next('ready')))
  const isSettled = async () => {
    const views = await Promise.all(holders.map((holder) => holder.ask('view', 'view')))
    return views.every(
      ({ leader, term, voters, isConnected }) =>
        isConnected && leader === 'p1' && term === views[0]?.term && voters === given.voters,
    )
  }
  await until('all peers follow p1', isSettled, minuteMs)
  return holders
}

function optionsOf(address: string, index: number): PeerOptions {
  const name = `p${index + 1}`
  const [host, port] = address.split(':')
  return {
    cluster: 'soak',
    name,
    listen: { host, port: Number(port) },
    discovery: { lan: false, seeds: addresses },
    ...(index < given.voters && { bootstrap: { expect: given.voters } }),
    voters: given.voters,
    priority: index === 0 ? 1 : 0,
    timing: given.timing,
    crashEvidence: 'off',
    worker: workers.includes(name),
    storage: join(directory, name),
  }
}

/** Prints the delay and the loss as measured. A run in which they did not apply proves nothing. */
async function checkNetwork(line: DelayLine, tallies: readonly Tally[]): Promise<string[]> {
  const { tcp, udp, meanDelayMs, maxDelayMs } = await line.counts()
  const lost = ({ seen, dropped }: typeof tcp) =>
    `${dropped} of ${seen} (${((100 * dropped) / seen).toFixed(2)}%)`
  const fastestMs = Math.min(...tallies.map(({ fastestWriteMs }) => fastestWriteMs))
  const bypassed = loopbackPackets() - bypassedAtStart
  console.log(`packets lost: TCP ${lost(tcp)}, UDP ${lost(udp)}; ${bypassed} bypassed the delay`)
  console.log(
    `delay: ${meanDelayMs} ms on average, ${maxDelayMs} ms at most; the fastest write took ${fastestMs.toFixed(2)} ms`,
  )
  const hasApplied = tcp.seen > 0 && udp.seen > 0 && bypassed === 0 && fastestMs >= 2 * delayMs
  return hasApplied ? [] : ['the delay and the loss did not apply to all packets']
}

/** The packets of this namespace that did not pass through the delay line. */
function loopbackPackets(): number {
  return Number(/\blo:\s*\d+\s+(\d+)/.exec(readFileSync('/proc/net/dev', 'utf8'))?.[1])
}
