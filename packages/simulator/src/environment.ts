import type { ClusterNotice, Holding } from '@quorate/cluster'
import type { PeerId, StorageRecord } from '@quorate/kernel'
import type { Plan } from './faults/plan.ts'
import type { Trace } from './observe/trace.ts'
import type { ProcessRun } from './process-run.ts'
import type { DatagramNetwork } from './world/datagrams.ts'
import type { Discovery } from './world/discovery.ts'
import type { LifelineNetwork } from './world/lifelines.ts'
import type { LinkNetwork } from './world/links.ts'
import type { PubsubNetwork } from './world/pubsub.ts'
import type { SimulatedList } from './world/replica-list.ts'
import type { Topology } from './world/topology.ts'
import type { World } from './world/world.ts'

/** The part of a simulation that a peer runs in and reports to. */
export interface Environment {
  readonly world: World
  readonly plan: Plan
  readonly trace: Trace
  readonly topology: Topology
  readonly datagrams: DatagramNetwork
  readonly links: LinkNetwork
  readonly lifelines: LifelineNetwork
  readonly gossip: PubsubNetwork
  readonly discovery: Discovery
  /** Set if the peers with the `bootstrap` option use `'auto'`. */
  readonly list: SimulatedList | undefined
  count(mark: string, times?: number): void
  began(run: ProcessRun): void
  ended(run: ProcessRun): void
  exitsWhileWriting(run: ProcessRun): void
  lostDisk(peer: PeerId): void
  moved(run: ProcessRun, held: Holding): void
  stepped(run: ProcessRun): void
  recorded(run: ProcessRun, records: readonly StorageRecord[], isDurable: boolean): void
  noticed(run: ProcessRun, notice: ClusterNotice): void
}
