/**
 * The operator's choice between clusters of one name. The machine announces it; this class repeats
 * it, and follows the members' tags until the other clusters have no member left.
 */
import type { ClusterCommand } from '@quorate/cluster'
import {
  type Clock,
  type Instant,
  type PeriodTiming,
  QuorateError,
  safetyPeriodOf,
  type Timing,
} from '@quorate/kernel'
import { checkOptions } from '../arguments/operation-arguments.ts'
import { requireRule } from '../arguments/rules.ts'
import { PendingCalls } from '../async/pending-calls.ts'
import type { ClusterView } from '../contract/view.ts'
import { stoppedError } from '../model/errors.ts'
import { clustersOf, type SeenCluster } from '../status/clusters.ts'
import { requireConsent } from './recovery.ts'

export interface KeepClusterOptions {
  /** The id of the cluster to keep, as in `inspect().cluster.id`. */
  readonly cluster: string
  /** Confirms that the other clusters' data will no longer be served, and is lost if it is in memory. */
  readonly acceptDataLoss: true
  /** Ends the wait. The choice may still take effect. */
  readonly signal?: AbortSignal | undefined
}

export interface ClusterChoicePorts {
  readonly membership: Pick<ClusterView['membership'], 'members'>
  readonly clock: Pick<Clock, 'now' | 'setTimer'>
  readonly timing: Pick<Timing, 'heartbeatMs'> & PeriodTiming
  readonly dispatch: (command: ClusterCommand) => void
}

/** The wait ends after this many safety periods in which no peer has left another cluster. */
const maxIdlePeriods = 6

interface Progress {
  readonly id: string
  /** The fewest members that the other clusters have had so far, and since when. */
  fewest: number
  since: Instant
  repeatAt: Instant
}

export class ClusterChoice {
  readonly #ports: ClusterChoicePorts
  readonly #pending = new PendingCalls<void, string>()
  #cancelTimer: (() => void) | undefined

  constructor(ports: ClusterChoicePorts) {
    this.#ports = ports
  }

  /** Calls that keep the same cluster share one wait. */
  async keep(options: KeepClusterOptions): Promise<void> {
    checkOptions(options, 'cluster', 'acceptDataLoss')
    const { cluster: id, signal } = options
    const isId = typeof id === 'string' && /^[0-9a-f]{32}$/.test(id)
    requireRule('cluster', id, isId, 'the id of a cluster (32 hexadecimal digits), not its name')
    requireConsent(options)
    const send = () => this.#begin(id)
    await this.#pending.wait(id, { signal, send, withdraw: () => this.#cancelTimer?.() })
  }

  /** Rejects all pending and future calls, because the peer has stopped. */
  stop(): void {
    this.#cancelTimer?.()
    this.#pending.stop(stoppedError)
  }

  #begin(id: string): void {
    const other = this.#pending.keys().find((key) => key !== id)
    if (other !== undefined) {
      throw keepError('under-way', id, `this peer is already keeping the cluster ${other}`)
    }
    const clusters = clustersOf(this.#ports.membership.members())
    if (!clusters.some((one) => one.id === id)) throw unknownError(id, clusters)
    const now = this.#ports.clock.now()
    this.#check({ id, fewest: Number.POSITIVE_INFINITY, since: now, repeatAt: now })
  }

  #check(progress: Progress): void {
    const { membership, clock, timing, dispatch } = this.#ports
    const { id } = progress
    const now = clock.now()
    const clusters = clustersOf(membership.members())
    const others = clusters.filter((one) => one.id !== id)
    const isKeptLive = others.length < clusters.length
    const count = others.flatMap(({ members }) => members).length
    if (count < progress.fewest) Object.assign(progress, { fewest: count, since: now })
    const isDone = isKeptLive && count === 0
    if (!isDone && now - progress.since >= maxIdlePeriods * safetyPeriodOf(timing)) {
      return this.#pending.reject(id, remainError(id, others, isKeptLive))
    }
    // Set the timer first: a listener may abort the call or stop the peer during `dispatch`.
    if (isDone) this.#pending.resolve(id)
    else this.#cancelTimer = clock.setTimer(now + timing.heartbeatMs, () => this.#check(progress))
    if (now < progress.repeatAt) return
    progress.repeatAt = now + safetyPeriodOf(timing)
    dispatch({ type: 'keep-cluster', cluster: id })
  }
}

function keepError(reason: string, cluster: string, text: string, peers: readonly string[] = []) {
  return new QuorateError('ERR_QUORATE_KEEP_FAILED', text, { reason, cluster, peers })
}

function unknownError(id: string, clusters: readonly SeenCluster[]): QuorateError {
  const seen = clusters.map((one) => one.id).join(', ') || 'none'
  const text = `no live member belongs to the cluster ${id}, so nothing has changed; the clusters that this peer sees: ${seen}`
  return keepError('unknown-cluster', id, text)
}

function remainError(
  id: string,
  others: readonly SeenCluster[],
  isKeptLive: boolean,
): QuorateError {
  const peers = others.flatMap(({ members }) => members.map((one) => one.id))
  if (!isKeptLive) {
    const text = `all members of the cluster ${id} have gone, or it has recovered under a new id; if \`quorate keep\` still lists several clusters, start its members and keep it again`
    return keepError('cluster-gone', id, text, peers)
  }
  const remaining = others.map(
    (one) => `${one.members.map(({ name }) => name).join(', ')} (in ${one.id})`,
  )
  const text =
    `these peers have not joined the cluster ${id}: ${remaining.join('; ')}. They join only while it ` +
    'has a leader, so check that a majority of its voters is running. Peers with ' +
    'bootstrap.expect never leave by themselves: stop them, rename their storage directories, and ' +
    'start them without the bootstrap option'
  return keepError('peers-remain', id, text, peers)
}
