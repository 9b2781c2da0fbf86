/** Starts a cluster with disks and an `Operator` for a scenario. */
import { Stage } from '../auto/stage.ts'
import type { SimulatedPeer } from '../peer.ts'
import type { Scenario } from '../scenarios/scenario.ts'
import type { Script, Setting } from '../scenarios/script.ts'
import { Operator } from './operator.ts'

export type Begin = Parameters<Scenario['run']>[0]

export interface Started {
  readonly script: Script
  readonly operator: Operator
  /** The leader first. */
  readonly peers: [SimulatedPeer, SimulatedPeer, SimulatedPeer, ...SimulatedPeer[]]
}

export function withExpect(begin: Begin, setting: Setting = {}): Started {
  const script = begin({ voters: 5, ...setting })
  const { leader, others } = script.bootstrap()
  const replicas = new Set(script.peers)
  const operator = new Operator(script.simulation, { replicas, cluster: 'scenario' })
  return { script, operator, peers: [leader, ...others] }
}

export function withAuto(
  begin: Begin,
  replicas: number,
  changes: Setting = {},
): Started & { readonly stage: Stage } {
  const stage = new Stage((setting) => begin({ ...setting, voters: 5, ...changes }), {
    store: 'durable',
    replicas,
  })
  const { script, run, list } = stage
  const operator = new Operator(script.simulation, { replicas: run.orchestrator.replicas, list })
  return { script, operator, stage, peers: stage.replicas as Started['peers'] }
}

export function collectWarnings({ simulation }: Script): string[] {
  const warnings: string[] = []
  simulation.watch({
    onNotice: (_, notice) => notice.type === 'replication-warning' && warnings.push(notice.text),
  })
  return warnings
}
