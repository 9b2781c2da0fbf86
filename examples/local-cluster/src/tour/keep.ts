/** Keeps the cluster running after the tour, and prints the events of its peers. */
import type { WorkerEvent } from '../messages.ts'
import { monotonicMs } from '../monotonic.ts'
import type { Fleet } from './fleet.ts'
import type { Screen } from './screen.ts'

/** How long a graceful shutdown may take before the remaining processes are killed. */
const stopMs = 5_000

/** Resolves once Ctrl-C, or SIGTERM, has ended all peers. */
export async function keep(
  fleet: Fleet,
  screen: Screen,
  interrupted: Promise<void>,
): Promise<void> {
  const since = monotonicMs()
  screen.title('The cluster is still running. Kill or pause a process to see how the others react:')
  for (const { pid, name } of fleet.running) screen.line(`  kill -9 ${pid}    # ${name}`)
  screen.title('Press Ctrl-C to stop.\n')
  for (const worker of fleet.running) worker.mayEnd = true
  fleet.onEvent = (worker, at, event) => {
    const text = described(event)
    if (text !== undefined) screen.event(at - since, worker.name, text)
  }
  await interrupted
  screen.title('Stopping all peers.\n')
  for (const worker of fleet.running) void worker.ask({ type: 'stop' })
  const limit = setTimeout(() => fleet.kill(), stopMs)
  await fleet.ended()
  clearTimeout(limit)
}

function described(event: WorkerEvent): string | undefined {
  switch (event.type) {
    case 'leader':
      if (event.leader === undefined) return `no leader (term ${event.term})`
      return `leader: ${event.leader} (term ${event.term})`
    case 'member':
      return `member ${event.member}: ${event.change}`
    case 'worker':
      return `watch: ${event.change} /workers/${event.name}`
    case 'session':
      return `session: ${event.change}`
    case 'refused':
    case 'problem':
      return event.text
    case 'started':
    case 'ready':
    case 'workers':
      return undefined
  }
}
