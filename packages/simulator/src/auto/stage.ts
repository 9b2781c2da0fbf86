/** Automatic replicas on an external list, with the steps that scenarios about that list share. */
import { type Address, lanTiming } from '@quorate/kernel'
import { holds } from '../checkers/auto/holders.ts'
import type { Plan } from '../faults/plan.ts'
import type { SimulatedPeer } from '../peer.ts'
import type { Scenario } from '../scenarios/scenario.ts'
import type { Script } from '../scenarios/script.ts'
import type { SimulatedList } from '../world/replica-list.ts'
import { addressAt } from './orchestrator.ts'
import type { AutoPlan } from './plan.ts'
import { AutoRun } from './run.ts'

type Begin = Parameters<Scenario['run']>[0]
type Changes = Partial<AutoPlan & Pick<Plan, 'store' | 'timing'> & { hasOnlyLocks: boolean }>

export class Stage {
  readonly script: Script
  readonly run: AutoRun
  readonly list: SimulatedList
  /** The first replicas, once they have a cluster: the leader first. */
  readonly replicas: readonly SimulatedPeer[]

  /** Adds the replicas, for a scenario about their first start. They start once time passes. */
  static begin(begin: Begin, changes: Changes): { script: Script; run: AutoRun; auto: AutoPlan } {
    const calm = { lagMs: 2_000, replicas: 3, hasObserver: false, faultEveryMs: 0, faults: [] }
    const { store = 'memory', timing = lanTiming, hasOnlyLocks = false, ...rest } = changes
    const auto: AutoPlan = { ...calm, kind: 'external', ...rest }
    const script = begin({ auto, store, timing })
    const run = new AutoRun(script.simulation, auto)
    run.healing.hasOnlyLocks = () => hasOnlyLocks
    return { script, run, auto }
  }

  constructor(begin: Begin, changes: Changes) {
    const { script, run, auto } = Stage.begin(begin, changes)
    this.script = script
    this.run = run
    this.list = run.list
    this.script.run(12_000 + 2 * auto.lagMs)
    const leader = this.script.settle()
    this.replicas = [leader, ...[...this.run.orchestrator.replicas].filter((one) => one !== leader)]
  }

  /** Takes replicas out of the list, whether they run or not. */
  delist(...peers: readonly SimulatedPeer[]): void {
    for (const peer of peers) {
      this.list.remove(addressAt(peer))
      this.run.orchestrator.replicas.delete(peer)
    }
  }

  relist(...peers: readonly SimulatedPeer[]): void {
    for (const peer of peers) {
      this.list.add(addressAt(peer))
      this.run.orchestrator.replicas.add(peer)
    }
  }

  /** Makes these peers read a copy of the list, as a cache would. */
  freeze(peers: readonly SimulatedPeer[], addresses: readonly Address[]): void {
    for (const { machine } of peers) this.list.wrongLists.set(machine, addresses)
  }

  separate(these: readonly SimulatedPeer[], those: readonly SimulatedPeer[]): void {
    for (const one of these) for (const other of those) this.script.cutBothWays(one, other)
  }

  /** Fails unless the listed replicas soon write to one cluster, and no checker has reported. */
  expectHealing(): void {
    this.run.expectHealing()
    this.script.run(1_000)
  }

  /** Fails unless the winners soon write, while the losers hold nothing and have their own keys. */
  expectStopped(losers: readonly SimulatedPeer[], winners: readonly SimulatedPeer[]): void {
    const { script } = this
    const asks = (peer: SimulatedPeer) => /quorate keep/.test(script.of(peer).waitReason ?? '')
    script.until('the losers ask for an operator', () => losers.every(asks), 25_000)
    this.run.healing.expectWithin(25_000, winners)
    script.run(5_000)
    for (const peer of losers) {
      script.check(asks(peer) && !holds(script.runOf(peer)), `${peer.name} holds nothing`)
      const { tree, log } = script.of(peer).state
      script.check(tree.size > 0 || log.last.index > 1, `${peer.name} has its data`)
    }
  }

  /** Runs `quorate keep` for this peer's cluster, and fails unless all replicas then write to it. */
  keep(peer: SimulatedPeer): void {
    const { script, run } = this
    run.keep(script.runOf(peer), script.of(peer).clusterId ?? '')
    run.healing.expectWithin(25_000, run.orchestrator.replicas)
    script.run(100)
  }

  leads(peer: SimulatedPeer): boolean {
    return peer.run?.host.isLeader === true
  }
}
