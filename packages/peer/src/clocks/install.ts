/** Gives `peer.jobs` the majority's clock. */
import type { AdminRequests } from '../admin/admin-requests.ts'
import type { PeerHost } from '../contract/peer-host.ts'
import type { Jobs } from '../jobs/jobs.ts'
import { stoppedError } from '../model/errors.ts'
import type { Requests } from '../operations/requests.ts'
import { type AskVoter, pollClocks } from './clock-poll.ts'
import { MajorityClock } from './majority-clock.ts'

export interface ClockSources {
  readonly host: Pick<PeerHost, 'clock' | 'cluster'>
  readonly admin: AdminRequests
  readonly requests: Requests
  readonly jobs: Jobs
  readonly status: { readonly hasEnded: boolean }
}

const timeoutMs = 1_000

/** Does nothing if the jobs have a time of their own, as in a test cluster: no peer reports that. */
export function installDueClock(
  { host, admin, requests, jobs, status }: ClockSources,
  warn: (text: string) => void,
): void {
  const { time } = jobs
  const { clock, cluster } = host
  if (time.dateNow !== clock.wall) return
  const ask: AskVoter = async (only, signal) => {
    const [report] = await admin.askReports({ timeoutMs, probesLinks: false, only }, signal)
    return report
  }
  const poll = async () => {
    if (status.hasEnded) throw stoppedError()
    return await pollClocks(cluster.state.configuration?.voters ?? [], ask)
  }
  const untilQuorum = async () => await requests.read(() => undefined, undefined)
  jobs.dueClock = new MajorityClock({ time, clock, poll, untilQuorum, warn })
}
