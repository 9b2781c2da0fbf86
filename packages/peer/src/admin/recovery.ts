/** Forced recovery: when a peer may start a new cluster from its own data, and how it does so. */
import { randomUUID } from 'node:crypto'
import type { ClusterCommand, QuorumWatch } from '@quorate/cluster'
import { optionError, type PeerId } from '@quorate/kernel'
import type { ClusterView } from '../contract/view.ts'
import { recoveryRefusedError, stoppedError } from '../model/errors.ts'
import type { Requests } from '../operations/requests.ts'

export interface RecoverOptions {
  /** Confirms that data which only the missing voters had will be permanently lost. */
  readonly acceptDataLoss: true
  /** The id of the member to ask. It recovers from its own data. @default this peer */
  readonly peer?: PeerId | undefined
  /** Cancels a recovery that has not begun. After that, aborting only ends the wait. */
  readonly signal?: AbortSignal | undefined
}

export interface Recovered {
  /** The id of the new cluster. */
  readonly cluster: string
  /** The new epoch, which is higher than the previous one. */
  readonly epoch: number
}

export interface RecoveryPorts {
  readonly cluster: Pick<ClusterView, 'state' | 'watches' | 'clusterId' | 'isSuperseded'>
  readonly quorum: QuorumWatch
  readonly requests: Requests
  readonly isStopping: () => boolean
  readonly dispatch: (command: ClusterCommand) => void
}

/**
 * Resolves when this peer leads the new cluster as its only voter, and has persisted it if it has a
 * disk.
 */
export async function recover(ports: RecoveryPorts, options: RecoverOptions): Promise<Recovered> {
  const { cluster, requests, dispatch } = ports
  const { signal } = options
  requireConsent(options)
  signal?.throwIfAborted()
  refuseUnlessLost(ports)
  refuseIfSuperseded(ports)
  const isVacant = await ports.quorum.staysVacant()
  if (ports.isStopping()) throw stoppedError()
  // A leader appeared during the wait. Refuse even if it has gone again.
  if (!isVacant) throw leadsError()
  refuseIfSuperseded(ports)
  signal?.throwIfAborted()
  const clusterId = randomUUID().replaceAll('-', '')
  dispatch({ type: 'recover', clusterId })
  // A read completes once a majority confirms it, either of the old cluster or of the new one.
  await requests.confirm(signal)
  if (cluster.clusterId !== clusterId) throw leadsError()
  return { cluster: clusterId, epoch: cluster.watches.cursor.epoch }
}

export function requireConsent({ acceptDataLoss }: Pick<RecoverOptions, 'acceptDataLoss'>): void {
  if (acceptDataLoss === true) return
  const rule = 'true, to confirm that data which only other peers had will be lost'
  throw optionError('acceptDataLoss', acceptDataLoss, rule)
}

function refuseUnlessLost({ cluster, quorum }: RecoveryPorts): void {
  if (cluster.state.configuration === undefined) {
    const text = 'there is nothing to recover: this peer has no cluster data'
    throw recoveryRefusedError('no-cluster', text)
  }
  if (!quorum.isVacant) throw leadsError()
}

/** The recovered cluster would still lose against the other, so it could never have a leader. */
function refuseIfSuperseded({ cluster }: RecoveryPorts): void {
  if (!cluster.isSuperseded) return
  const text =
    'this peer has stopped for another cluster of this name, so it cannot lead; to keep its data, ' +
    "run `quorate keep CLUSTER_ID` if it has bootstrap 'auto'; or stop the peers of the other, rename " +
    'their storage directories, try again in a few seconds if no leader is elected, and only then ' +
    'start them, without `bootstrap: { expect: 1 }`'
  throw recoveryRefusedError('superseded', text)
}

function leadsError(): Error {
  const text = 'the cluster has a quorum and a leader, so it needs no recovery'
  return recoveryRefusedError('quorum-there', text)
}
