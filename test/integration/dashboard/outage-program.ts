/** A voter that holds one of everything, until the test kills it. */
import { once } from 'node:events'
import { lock, scheduler, scheduleStatus, services } from '@quorate/recipes'
import { createPeer } from '@quorate/test-support/peers'
import { report } from '@quorate/test-support/processes/parent'
import { until } from '@quorate/test-support/until'
import { shareShards } from './jobs-fixture.ts'

const peer = await createPeer(JSON.parse(process.argv[2] ?? '{}'))
await peer.ready()
await lock(peer, 'migrate').acquire()
await services(peer, 'api').announce({ port: 8080 })
await peer.state.create('/config/mine', new Uint8Array(), { ephemeral: true })
await shareShards([peer], 'tenants', 4)
const job = scheduler(peer, 'report', {
  schedule: `0 0 1 ${((new Date().getUTCMonth() + 6) % 12) + 1} *`,
  run: ({ signal }) => once(signal, 'abort'),
})
await until(
  'the schedule is known',
  () => scheduleStatus(peer, 'report').next !== undefined,
  30_000,
)
await job.trigger()
await until('the job runs', () => scheduleStatus(peer, 'report').running, 30_000)
report({ type: 'holding' })
