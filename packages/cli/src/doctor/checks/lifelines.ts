/** Checks that lifelines would free the locks of every peer at once, if any peer asks for them. */
import { lifelineReasons } from '@quorate/cluster'
import { majority } from '@quorate/kernel'
import type { Examination, Examined } from '../examination.ts'
import { type Finding, namesOf } from '../findings.ts'

const remedies: Record<keyof typeof lifelineReasons, string> = {
  off: "set crashEvidence: 'lifelines' on every peer",
  'few-voters': "run at least three voters, all with crashEvidence: 'lifelines'",
  translated: "exclude the peers' port from NAT and from the service mesh",
  unreachable: "let the peers' port through unchanged, in every firewall and proxy",
  quic: "use transport: 'tcp'",
  platform: 'run the peer with Node on Linux',
  thread: 'create the peer in the main thread, with worker: true if it needs a thread',
  'io-uring': 'unset UV_USE_IO_URING',
  kernel: "check that its loopback interface is up, and give gVisor the sandbox's own network",
  'no-reset': "exclude the peers' port from the proxy, and let resets through the firewall",
  descriptors: 'raise its limit of open files, and let it read /dev/null',
  busy: 'split its synchronous tasks, or move them to another thread, and upgrade the voters',
}

export function checkLifelines(examination: Examination): Finding[] {
  const services = examination.peers.filter(({ isCommand }) => !isCommand)
  const asks = ({ tags, report }: Examined) =>
    tags.lifelines && report && !report.areLifelinesOptional
  if (!services.some(asks)) return []
  const unexplained = services.filter((one) => !lacksMissingVoter(one, examination))
  return [...Map.groupBy(unexplained, ({ tags }) => tags.lifelines ?? 'off')].flatMap(
    ([state, some]): Finding[] => {
      if (state === 'working') return []
      const named = some.map(({ peer }) => peer)
      const problem = `after a crash, the locks of ${namesOf(named)} may wait for the session timeout: ${lifelineReasons[state]}`
      return [{ peers: named, problem, remedy: remedies[state] }]
    },
  )
}

/** A peer needs lifelines to a majority of the voters, and reports a dead voter as one that refuses them. */
function lacksMissingVoter({ peer, tags }: Examined, { peers, latest }: Examination): boolean {
  if (tags.lifelines !== 'unreachable' && tags.lifelines !== 'few-voters') return false
  const { length } = latest?.voters ?? []
  const running = peers.filter((one) => latest?.voters.some(({ id }) => id === one.peer.id))
  const watchers = running.filter((one) => one.peer.id !== peer.id && one.tags.lifelines)
  return running.length < length && watchers.length < majority(length)
}
