/** What a queue offers for single jobs: results, postponements, dead letters, limits and cancellation. */
import { once } from 'node:events'
import { queue } from 'quorate/recipes'
import { each, type Scenario, type Stage, until } from '../scenario.ts'
import { work } from './queues.ts'

async function outcomes({ peer, n, id, step, prepare }: Stage): Promise<void> {
  const { json } = peer.state
  const [jobs, letters] = ['jobs', 'letters'].map((name) => queue(peer, `${id}-${name}`).json)
  const fill = () => prepare(() => each(n, (i) => jobs.put({ i }, { id: `${i}` })))
  const failure = new Error('fails')

  await fill()
  await step('completeWith', 10, () =>
    work(jobs, n, (job) => job.completeWith(json.transaction().set(`/${id}/${job.id}`, 1))),
  )
  await fill()
  await step('postpone', 10, () => work(jobs, n, (job) => job.postpone(3_600_000)))
  await step('retry ends the postponement', 10, () => each(n, (i) => jobs.retry(`${i}`)))
  await step('deadLetter', 10, () =>
    work(jobs, n, () => Promise.reject(failure), { deadLetter: `${id}-letters` }),
  )
  await step('total limits', 10, () => {
    const total = { concurrency: 50, rate: { count: 10_000, perMs: 100 } }
    return work(letters, n, undefined, { total })
  })
}

async function cancellation({ peer, n, id, step, prepare }: Stage): Promise<void> {
  const jobs = queue(peer, id).json
  const fill = () =>
    prepare(() => each(n, (i) => jobs.put({ i }, { id: `${i}`, group: `${i % (n / 10)}` })))

  await fill()
  await step('100 times isPaused', 1, () => each(100, () => jobs.isPaused(), 1))
  await step('100 times clear of a state without items', 1, () =>
    each(100, () => jobs.clear({ state: 'failed' }), 1),
  )
  await step('clear of each group of ten', 10, () =>
    each(n / 10, (i) => jobs.clear({ group: `${i}` })),
  )
  await fill()
  await step('clear of the waiting items', 10, () => jobs.clear({ state: 'waiting' }))
  await fill()
  await step('cancel', 10, () => each(n, (i) => jobs.cancel(`${i}`)))

  await prepare(() => each(n / 20, (i) => jobs.put({ i }, { id: `${i}` })))
  await step('setConcurrency, and cancel of a twentieth as many that run', 10, async () => {
    let started = 0
    const worker = jobs.process(async ({ signal }) => {
      started++
      await once(signal, 'abort')
    })
    worker.setConcurrency(n / 20)
    await until(() => started === n / 20)
    await each(n / 20, (i) => jobs.cancel(`${i}`))
    await worker.stop()
  })
}

export const jobScenarios: readonly Scenario[] = [
  { name: 'outcomes', size: 2_000, unit: 'jobs', play: outcomes },
  { name: 'cancellation', size: 2_000, unit: 'jobs', play: cancellation },
]
