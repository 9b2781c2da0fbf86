/** Checks that lifelines would free the locks of every peer at once, if any peer has that option. */
import { lifelineReasons } from '@quorate/cluster'
import type { Examination } from '../examination.ts'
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

export function checkLifelines({ peers }: Examination): Finding[] {
  const services = peers.filter(({ isCommand }) => !isCommand)
  if (services.every(({ tags }) => tags.lifelines === undefined)) return []
  return [...Map.groupBy(services, ({ tags }) => tags.lifelines ?? 'off')].flatMap(
    ([state, some]): Finding[] => {
      if (state === 'working') return []
      const named = some.map(({ peer }) => peer)
      const problem = `after a crash, the locks of ${namesOf(named)} may wait for the session timeout: ${lifelineReasons[state]}`
      return [{ peers: named, problem, remedy: remedies[state] }]
    },
  )
}
