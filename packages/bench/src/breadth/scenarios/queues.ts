/** Queues and schedules. */
import { setTimeout as sleep } from 'node:timers/promises'
import { counter, queue, scheduler } from 'quorate/recipes'
import { each, type Scenario, type Stage, times, until, untilQuiet } from '../scenario.ts'

/** Resolves when a worker has called `handler` for this many items. */
export async function work(items, count: number, handler = (_job) => {}, options = {}) {
  let calls = 0
  const handle = (job) => {
    calls++
    return handler(job)
  }
  const worker = items.process(handle, { concurrency: 50, attempts: 1, ...options })
  await until(() => calls >= count)
  await worker.stop()
}

async function backlog({ peer, n, id, step }: Stage) {
  const named = (name: string) => queue(peer, `${id}-${name}`).json
  const [jobs, shared, later, failing] = ['jobs', 'shared', 'later', 'failing'].map(named)
  await step('put', 10, () => each(n, (i) => jobs.put({ i })))
  await step('put from three peers', 10, { all: () => each(n / 10, (i) => shared.put({ i })) })
  const look = () => Promise.all([jobs.counts(), jobs.list({ limit: 10 })])
  await step('100 times counts and list', 1, () => each(100, look, 1))
  await step('100 times take and done', 1, () =>
    each(100, async () => (await shared.take()).done(), 1),
  )
  await step('a worker empties it', 10, () => work(jobs, n))
  await step('delayed items, with ids', 10, async () => {
    await each(n / 2, (i) => later.put({ i }, { id: `${i}`, delayMs: 500 }))
    await work(later, n / 2)
  })
  await step('a tenth as many fail', 10, async () => {
    await each(n / 10, (i) => failing.put({ i }, { id: `${i}` }))
    await work(failing, n / 10, () => {
      throw new Error('fails')
    })
  })
  await step('retry of those', 10, () => each(n / 10, (i) => failing.retry(`${i}`)))
  await step('remove of those', 10, () => each(n / 10, (i) => failing.remove(`${i}`)))
}

async function manyQueues({ peer, n, id, step }: Stage) {
  const all = times(n, (i) => queue(peer, `${id}-${i}`).text)
  await step('five jobs in each', 10, {
    app: () => Promise.all(all.map((one) => work(one, 5))),
    other: () => each(5 * n, (i) => all[i % n].put('x')),
  })
}

async function schedules({ peer, n, id, step, prepare }: Stage) {
  const runs = counter(peer, id)
  const count = async () => void (await runs.add(1))
  const options = { schedule: '30 2 * * *', timeZone: 'Europe/Berlin', run: count }
  let jobs = []
  const start = () => {
    jobs = times(n, (i) => scheduler(peer, `${id}-${i}`, options))
    return untilQuiet(peer)
  }
  const stop = () => Promise.all(jobs.map((job) => job.stop()))
  await step('start in three peers', 10, { all: start })
  await step('two idle seconds', 1, () => sleep(2_000))
  await step('each runs once', 10, async () => {
    await each(n, (i) => jobs[i].trigger())
    await until(async () => (await runs.get()) >= n)
  })
  await step('one peer stops them', 10, { other: () => stop().then(() => untilQuiet(peer)) })
  await step('it starts them again', 10, { other: start })
  await prepare({ all: stop })
}

export const queueScenarios: readonly Scenario[] = [
  { name: 'backlog', size: 2_000, unit: 'items', play: backlog },
  { name: 'queues', size: 50, unit: 'queues', play: manyQueues },
  { name: 'schedules', size: 50, unit: 'schedules', play: schedules },
]
