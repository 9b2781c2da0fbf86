/** Service and scheduler jobs, which run for as long as their process. */
import { scheduler, services } from '@quorate/recipes'
import type { ProcessContext } from '../process.ts'
import type { Report } from './fact.ts'
import { Job, pause } from './job.ts'

export async function announce(processContext: ProcessContext<Report>): Promise<void> {
  const { made, phases } = processContext
  const job = new Job(processContext, 'services')
  const api = services(job.peer, 'api')
  const announcement = await api.announce(`${made.name}.${made.run}`, { signal: phases.stop })
  const view = { type: 'view', recipe: 'services', worker: made.name } as const
  while (!phases.stop.aborted) {
    const instances = await api.list({ signal: phases.stop })
    job.report({ ...view, id: job.nextId(), instances: instances.map(({ data }) => String(data)) })
    await pause(100, 400)
  }
  await announcement.withdraw({ signal: phases.stop })
}

export async function keepTime(processContext: ProcessContext<Report>): Promise<void> {
  const job = new Job(processContext, 'scheduler')
  const { worker } = job
  await using _ = scheduler(job.peer, 'job', {
    schedule: { every: 250 },
    catchUp: 'all',
    attempts: 1,
    run: ({ at }) => {
      const due = at.getTime()
      job.report({ type: 'ran', recipe: 'scheduler', id: job.nextId(), worker, due })
    },
  })
  const { promise, resolve } = Promise.withResolvers<void>()
  job.rest.addEventListener('abort', () => resolve(), { once: true })
  if (!job.rest.aborted) await promise
}
