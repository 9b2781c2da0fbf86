/** The command, the dashboard, the metrics and starting peers, beside a large store. */
import { execFile } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { Forked } from '@quorate/test-support/processes/child'
import { createDashboard } from 'quorate/dashboard'
import { prometheusMetrics } from 'quorate/metrics'
import { lock, queue } from 'quorate/recipes'
import type { Message } from '../protocol.ts'
import { each, type Scenario, type Stage } from '../scenario.ts'

/** The longest that a start, a join or a snapshot may block an event loop. */
const maxStallMs = 100

let filled = 0
let metrics: Awaited<ReturnType<typeof prometheusMetrics>> | undefined

/** Grows the store to `n` keys, a tenth as many jobs, and a hundredth as many locks and queues. */
async function fill({ peer, n }: Stage) {
  const from = filled
  const add = (share: number, call) => each((n - from) / share, (i) => call(from / share + i))
  filled = n
  await add(1, (i) => peer.state.text.set(`/users/${i}`, 'x'.repeat(100)))
  await add(10, (i) => queue(peer, 'mails').json.put({ i }))
  await add(100, (i) => lock(peer, `lock-${i}`).acquire())
  await add(100, (i) => queue(peer, `queue-${i}`).json.put({ i }))
}

const printsUsage = `data:text/javascript,process.on('exit', () => {
  const { user, system } = process.cpuUsage();
  console.error('cpu=' + (user + system) / 1000)
})`

async function command(stage: Stage) {
  const { peer, options, id, directory, children, step, prepare } = stage
  const manifest = createRequire(import.meta.url).resolve('quorate/package.json')
  const program = ['--import', printsUsage, join(dirname(manifest), 'dist/single/cli/main.js')]
  const flags = ['--cluster', options.cluster, '--seeds', peer.address, '--timeout', '30']
  const run = async ([name, ...words]: string[]) => {
    const line = [...program, name, ...flags, ...words]
    const { stderr } = await promisify(execFile)(process.execPath, line, {
      maxBuffer: 2 ** 28,
    }).catch((error) => {
      // The doctor's exit code tells of its findings.
      if (name === 'doctor') return error
      throw error
    })
    children.cpuMs += Number(/cpu=([\d.]+)\n$/.exec(stderr)?.[1])
  }
  await prepare(() => fill(stage))
  const small = [
    'status',
    'get /users/1',
    'set /flag on',
    'delete /flag',
    'lock cron -- true',
    'ls /',
  ]
  for (const line of small) await step(line, 1, () => run(line.split(' ')))
  for (const line of ['ls /users', 'locks', 'queues', 'doctor'])
    await step(line, 10, () => run(line.split(' ')))
  const file = join(directory, `${id}.backup`)
  await step('backup', 10, () => run(['backup', file]))
  await step('restore', 10, () => run(['restore', file, '--replace']))
}

async function observers(stage: Stage) {
  const { peer, step, prepare } = stage
  const token = randomUUID()
  const headers = { authorization: `Bearer ${token}` }
  const server = createServer(createDashboard(peer, { token })).listen(0, '127.0.0.1')
  await once(server, 'listening')
  metrics ??= await prometheusMetrics(peer)
  await prepare(() => fill(stage))
  // Each queue has its own series.
  await step('10 scrapes', 10, () => each(10, () => metrics.text(), 1))
  await step('100 inspect', 1, () => each(100, () => peer.inspect(), 1))
  const load = async (view: string) => {
    const answer = await fetch(`http://127.0.0.1:${server.address().port}/?view=${view}`, {
      headers,
    })
    const text = await answer.text()
    if (!answer.ok) throw new Error(`the view ${view} failed: ${text}`)
  }
  const views = {
    overview: 1,
    'keys&path=/users': 1,
    'queue&name=mails': 1,
    locks: 10,
    jobs: 10,
    queues: 10,
  }
  for (const [view, growth] of Object.entries(views))
    await step(`dashboard, 5 times ${view}`, growth, () => each(5, () => load(view), 1))
  server.close()
}

async function starts(stage: Stage) {
  const { peer, options, id, directory, children, step } = stage
  const start = async (name: string, worker = false) => {
    const discovery = { lan: false, seeds: [peer.address] }
    const storage = join(directory, `${id}-${name}`)
    const own = { ...options, discovery, storage, worker, bootstrap: undefined }
    const child = new Forked<Message>(process.argv[1], [JSON.stringify({ options: own })])
    Object.assign(children, (await child.next('ready')).reading)
    return child
  }
  const started = []
  const add = async (name: string, worker?: boolean) => started.push(await start(name, worker))
  const killAll = () => Promise.all(started.splice(0).map((one) => one.kill()))
  await stage.prepare(() => add('early'))
  await stage.prepare(() => fill(stage).then(killAll))
  await step('restart, with a long log', 10, () => add('early'), maxStallMs)
  await step('join', 10, () => add('late'), maxStallMs)
  await stage.prepare(killAll)
  await step('restart after that join', 10, () => add('late'), maxStallMs)
  await step('join with a worker', 10, () => add('worker', true), maxStallMs)
  await stage.prepare(killAll)
  const write = () => peer.state.set('/large', new Uint8Array(100_000))
  const compactions = () => peer.inspect().marks['log-compacted'] ?? 0
  await step(
    'writes until a snapshot is stored',
    10,
    async () => {
      for (const before = compactions(); compactions() === before;) await write()
    },
    maxStallMs,
  )
}

export const toolScenarios: readonly Scenario[] = [
  { name: 'command', size: 15_000, unit: 'keys', play: command },
  { name: 'observers', size: 15_000, unit: 'keys', play: observers },
  { name: 'starts', size: 15_000, unit: 'keys', play: starts, options: { voters: 3 } },
]
