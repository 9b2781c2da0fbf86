/** Starts the production `Peer` on in-memory ports, and keeps the means to crash it. */
import { randomInt, randomUUID } from 'node:crypto'
import { type Ports, seededRandom } from '@quorate/kernel'
import { onPorts, Peer } from '@quorate/peer'
import type { HostFactory, ResolvedOptions } from '@quorate/peer/internal'
import type { ReplicatedState, StateCopy } from '@quorate/replicated-state'
import type { ClusterClock } from './cluster-clock.ts'
import type { JobClock } from './job-clock.ts'
import type { JobTracker } from './job-tracker.ts'
import type { MemoryNetwork } from './memory-network.ts'
import { errorLogger } from './options.ts'
import { shiftDeadlines } from './shifted-deadlines.ts'
import { VirtualProcess } from './virtual-process.ts'

export interface TestPeer {
  readonly peer: Peer
  readonly process: VirtualProcess
  readonly copy: () => StateCopy
  readonly skipLogTime: (ms: number) => void
  /** Ends the peer without a message to the others. Resolves when its pending calls have failed. */
  readonly crash: () => Promise<void>
}

export interface TestPeerSettings {
  /** Counts the cluster's peers from 1. */
  readonly number: number
  readonly options: ResolvedOptions
  readonly timeline: {
    readonly clock: ClusterClock
    readonly jobClock: JobClock
    readonly jobs: JobTracker
    readonly jumpedMs: number
  }
  readonly network: MemoryNetwork
}

export function startTestPeer({ number, options, timeline, network }: TestPeerSettings): TestPeer {
  // Ids rank the candidates, so the number comes first to give every run the same ranks.
  const id = `${String(number).padStart(4, '0')}-${randomUUID()}`
  const process = new VirtualProcess(id, `peer-${number}.invalid:7000`, timeline.clock)
  const ports: Ports = {
    id,
    boot: { counter: 1, nonce: randomUUID().slice(0, 8) },
    address: process.address,
    clock: process.clock,
    random: seededRandom(randomInt(2 ** 32)),
    // A write finishes only while the process runs, so that a paused sole voter commits nothing.
    storage: { isDurable: false, write: (_records, done) => process.run(() => done()) },
    stored: undefined,
    ...network.portsOf(process),
  }
  let kill = () => {}
  let state!: () => ReplicatedState
  const createHost: HostFactory = (notify) => {
    const host = onPorts(ports, options)(notify)
    state = () => host.cluster.state as ReplicatedState
    kill = () => {
      host.stop()
      // `stop` waits for this notice. A `fatal` one would run the application's exit handler.
      notify({ type: 'left' })
    }
    return host
  }
  const time = timeline.jobClock.timeFor((work) => process.run(work))
  const peer = new Peer(createHost, { ...options, time })
  // The default logger hides the faults that a test causes, but must not hide a job that fails.
  if (options.logger === errorLogger) Object.assign(peer.jobs, { logger: undefined })
  timeline.jobs.track(peer.jobs)
  shiftDeadlines(peer, () => timeline.jumpedMs)
  const crash = () => {
    network.end(process)
    kill()
    return peer.stop()
  }
  const skipLogTime = (ms: number) => state().skipLogTime(ms)
  return { peer, process, copy: () => state().replica, skipLogTime, crash }
}
