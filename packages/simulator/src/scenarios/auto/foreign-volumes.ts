/** A replica with the disk of a younger cluster of the same name. Guards `ForeignVolume`. */
import type { AutoPlan } from '../../auto/plan.ts'
import { Stage } from '../../auto/stage.ts'
import { holds } from '../../checkers/auto/holders.ts'
import type { SimulatedPeer } from '../../peer.ts'
import { powerOff } from '../fleet.ts'
import type { Scenario } from '../scenario.ts'

type Three = [SimulatedPeer, SimulatedPeer, SimulatedPeer]

/** Production has three voters. Staging's only replica takes the place of one in the list. All are off. */
class Mixup {
  readonly stage: Stage
  readonly production: readonly [SimulatedPeer, SimulatedPeer]
  readonly staging: SimulatedPeer
  readonly ids: { readonly production: string; readonly staging: string }
  readonly #warnings: string[] = []
  #hasStagingHeld = false

  constructor(begin: Parameters<Scenario['run']>[0], kind: AutoPlan['kind'], ageMs = 660_000) {
    const stage = new Stage(begin, { store: 'durable', kind })
    const { script } = stage
    const [a, b, replaced] = stage.replicas as Three
    const production = script.of(a).clusterId ?? ''
    powerOff(a, b, replaced)
    stage.delist(a, b, replaced)
    script.run(10_000)
    const staging = stage.run.orchestrator.add()
    script.until('staging leads', () => stage.leads(staging), 30_000)
    script.run(2_000)
    this.ids = { production, staging: script.of(staging).clusterId ?? '' }
    powerOff(staging)
    stage.run.epochs.forget(this.ids.staging)
    stage.relist(a, b)
    script.run(ageMs)
    this.stage = stage
    this.production = [a, b]
    this.staging = staging
    script.simulation.watch({
      onStep: (run) => {
        this.#hasStagingHeld ||= run.host.cluster.clusterId === this.ids.staging && holds(run)
      },
      onNotice: (run, notice) => {
        if (run === staging.run && notice.type === 'refused') this.#warnings.push(notice.reason)
      },
    })
  }

  startProduction(): void {
    for (const peer of this.production) peer.start()
    this.stage.script.settle(15_000)
  }

  startStaging(): void {
    this.staging.start()
    this.stage.script.run(15_000)
    this.checkStagingWaits()
  }

  checkStagingWaits(): void {
    const { script, run } = this.stage
    run.healing.expectWithin(10_000, this.production)
    script.run(100)
    script.check(!this.#hasStagingHeld, 'staging has never held anything')
    script.check(script.of(this.staging).clusterId === this.ids.staging, 'staging keeps its data')
    script.check(this.#warnings.length === 1, 'staging has warned once')
  }

  /** Runs the command that follows these words in the warning, and returns the one cluster left. */
  follow(words: string): string | undefined {
    const command = new RegExp(`${words}[^;]* run \`quorate keep (\\w+)\``)
    const [, cluster = ''] = command.exec(this.#warnings[0] ?? '') ?? []
    this.stage.run.keep(this.stage.script.runOf(this.production[0]), cluster)
    this.stage.run.healing.expectWithin(20_000, [...this.production, this.staging])
    this.stage.script.run(100)
    return this.stage.script.of(this.staging).clusterId
  }
}

function stagingWaits(kind: AutoPlan['kind'], kept: 'production' | 'staging'): Scenario {
  return {
    name: `a foreign disk waits beside a majority of a list that is ${kind}, until ${kept} is kept`,
    run: (begin) => {
      const mixup = new Mixup(begin, kind)
      mixup.startProduction()
      mixup.startStaging()
      const { script } = mixup.stage
      script.check(script.of(mixup.staging).isSuperseded, 'it would refuse a recovery')
      const left = mixup.follow(kept === 'production' ? 'join them' : 'replace their data')
      script.check(left === mixup.ids[kept], `all are in ${kept}`)
    },
  }
}

export const foreignDisksWait = [
  stagingWaits('external', 'production'),
  stagingWaits('external', 'staging'),
  stagingWaits('fixed', 'production'),
  stagingWaits('fixed', 'staging'),
]

export const foreignDiskStartsFirst: Scenario = {
  name: 'a foreign disk waits for a majority that starts two seconds after it',
  run: (begin) => {
    const mixup = new Mixup(begin, 'fixed')
    mixup.staging.start()
    mixup.stage.script.run(2_000)
    for (const peer of mixup.production) peer.start()
    mixup.stage.script.run(15_000)
    mixup.checkStagingWaits()
  },
}

export const foreignDiskStalls: Scenario = {
  name: 'a foreign disk waits although its process stalls while it asks the list',
  run: (begin) => {
    const mixup = new Mixup(begin, 'external')
    const { script } = mixup.stage
    mixup.startProduction()
    mixup.staging.start()
    script.run(0.1)
    script.pause(mixup.staging)
    script.run(6_000)
    script.resume(mixup.staging)
    script.run(15_000)
    mixup.checkStagingWaits()
  },
}

export const foreignDiskThroughRestarts: Scenario = {
  name: 'a foreign disk waits through an outage of the majority, and its restart behind a partition',
  run: (begin) => {
    const mixup = new Mixup(begin, 'external')
    const { stage, production, staging } = mixup
    mixup.startProduction()
    mixup.startStaging()
    for (const peer of production) peer.crash()
    stage.script.run(20_000)
    stage.separate([staging], production)
    for (const peer of production) peer.start()
    stage.script.run(40_000)
    stage.script.heal()
    mixup.checkStagingWaits()
  },
}

export const foreignDiskOutlasts: Scenario = {
  name: 'a foreign disk leads once the other cluster has been gone for six safety periods',
  run: (begin) => {
    const mixup = new Mixup(begin, 'external')
    const { stage, production, staging } = mixup
    mixup.startProduction()
    mixup.startStaging()
    for (const peer of production) peer.crash()
    stage.delist(...production)
    stage.script.until('it leads', () => stage.leads(staging), 50_000)
  },
}

export const foreignDiskAlone: Scenario = {
  name: 'a foreign disk leads after half a safety period if its list does not answer',
  run: (begin) => {
    const { stage, staging } = new Mixup(begin, 'fixed')
    staging.start()
    stage.script.until('it leads', () => stage.leads(staging), 3_500)
  },
}

function majorityComesLate(
  step: 'quorate keep CLUSTER_ID' | 'stop the replicas of the other',
): Scenario {
  return {
    name: `a foreign disk that already leads stops the majority, which goes on after: ${step}`,
    run: (begin) => {
      const { stage, production, staging, ids } = new Mixup(begin, 'external')
      const { script, run } = stage
      staging.start()
      script.until('it leads', () => stage.leads(staging), 15_000)
      for (const peer of production) peer.start()
      script.run(10_000)
      script.check(script.of(production[0]).waitReason?.includes(step) === true, 'it says so')
      if (step === 'quorate keep CLUSTER_ID') run.keep(script.runOf(staging), ids.production)
      else staging.crash()
      run.healing.expectWithin(20_000, script.peers)
      script.run(100)
      script.check(script.of(production[0]).clusterId === ids.production, 'production is left')
    },
  }
}

export const majoritiesComeLate = [
  majorityComesLate('quorate keep CLUSTER_ID'),
  majorityComesLate('stop the replicas of the other'),
]

export const foreignDiskOnProbation: Scenario = {
  name: 'a foreign disk of a cluster in its first ten minutes still loses after them, and after a restart',
  run: (begin) => {
    const mixup = new Mixup(begin, 'external', 10_000)
    const { stage, staging, production } = mixup
    const { script } = stage
    mixup.startProduction()
    staging.start()
    stage.expectStopped([staging], production)
    powerOff(staging, ...production)
    script.run(660_000)
    // It leads while the other is gone, and would now win by the last row.
    staging.start()
    script.run(1_000)
    for (const peer of production) peer.start()
    stage.expectStopped([staging], production)
    stage.keep(production[0])
    script.check(script.of(mixup.staging).clusterId === mixup.ids.production, 'it has joined')
  },
}

/** The neighbour that A6 protects: here the one disk is right, and the majority is the accident. */
export const olderDiskAgainstMajority: Scenario = {
  name: 'one older disk displaces a majority of its list that has started by accident',
  run: (begin) => {
    const stage = new Stage(begin, { replicas: 1, store: 'durable' })
    const { script, run } = stage
    const [old] = stage.replicas as [SimulatedPeer]
    const { clusterId } = script.of(old)
    powerOff(old)
    stage.delist(old)
    const accident = [run.orchestrator.add(), run.orchestrator.add()]
    script.until('they lead', () => accident.some((peer) => stage.leads(peer)), 30_000)
    script.run(3_000)
    stage.relist(old)
    script.run(3_000)
    old.start()
    stage.expectStopped(accident, [old])
    stage.keep(old)
    script.check(script.of(old).clusterId === clusterId, 'all are in the older cluster')
  },
}

export const youngLoserWaitsLong: Scenario = {
  name: 'a young cluster that has stopped does not win by waiting for ten minutes, but can be kept',
  run: (begin) => {
    const stage = new Stage(begin, { replicas: 1, store: 'durable' })
    const { script, run } = stage
    const [old] = stage.replicas as [SimulatedPeer]
    powerOff(old)
    stage.delist(old)
    const young = run.orchestrator.add()
    script.until('it leads', () => stage.leads(young), 30_000)
    const { clusterId } = script.of(young)
    script.run(3_000)
    powerOff(young)
    script.run(540_000)
    stage.relist(old)
    script.run(3_000)
    for (const peer of [old, young]) peer.start()
    stage.expectStopped([young], [old])
    script.run(60_000)
    stage.expectStopped([young], [old])
    stage.keep(young)
    script.check(script.of(old).clusterId === clusterId, 'both are in the younger cluster')
  },
}

export const youngLoserOutlivesWinner: Scenario = {
  name: 'a young loser that has worked for ten minutes without the older cluster wins when that returns',
  run: (begin) => {
    const stage = new Stage(begin, { replicas: 1, store: 'durable' })
    const { script, run } = stage
    const [old] = stage.replicas as [SimulatedPeer]
    const retire = () => {
      powerOff(old)
      stage.delist(old)
    }
    const bringBack = () => {
      stage.relist(old)
      script.run(3_000)
      old.start()
    }
    retire()
    const young = run.orchestrator.add()
    script.until('it leads', () => stage.leads(young), 30_000)
    script.run(3_000)
    bringBack()
    stage.expectStopped([young], [old])
    retire()
    script.until('it leads again', () => stage.leads(young), 60_000)
    script.run(680_000)
    bringBack()
    stage.expectStopped([old], [young])
  },
}
