/** What Quorate's own tools may do with a peer, and applications may not. */
import type { PeerReport, ReportedRisk } from '@quorate/cluster'
import type { PeerId } from '@quorate/kernel'
import type { LeaseOutcome, Operation } from '@quorate/replicated-state'
import { accessTo, type ReplicaAccess } from '../admin/replica-access.ts'
import { processWide } from '../async/process-wide.ts'
import type { OpenGateway, ServerOptions } from '../contract/gateway.ts'
import type { ClusterView } from '../contract/view.ts'
import type { PeerComponents } from './components.ts'

export interface PeerInternals {
  readonly nodes: NodeAccess
  readonly replica: ReplicaAccess
  readonly openGateway: (options: ServerOptions) => Promise<OpenGateway>
  /** Undefined for a peer of 0.3.0. */
  readonly observer?: ObserverAccess | undefined
}

/** Lets the command look at a cluster without copying its store. */
export interface ObserverAccess {
  /** Keeps a peer that has just been created from asking for the log, or lets it ask again. */
  readonly deferLog: (isDeferred: boolean) => void
  /** Says that the peer has no application, so it should not lead. Undefined before 0.7.0. */
  readonly markPlain?: () => void
  /** Asks one member for its report. Resolves with undefined if that member is gone. */
  readonly reportOf: (member: PeerId, timeoutMs: number) => Promise<PeerReport | undefined>
  /** Like `peer.reports`, with the internal options. Undefined for a peer before 0.7.0. */
  readonly reports?: PeerComponents['admin']['askReports']
  /** The peer's own risks. Undefined before 0.10.0. */
  readonly risks?: () => readonly ReportedRisk[]
}

/** Lets the command read and write whole nodes. */
export interface NodeAccess {
  readonly view: Pick<ClusterView, 'state' | 'settings'>
  readonly restore: (
    operation: Extract<Operation, { type: 'restore' | 'lease' }>,
    signal: AbortSignal,
  ) => Promise<{ readonly lease?: LeaseOutcome }>
}

/**
 * A copy of 0.3.0 in the same process reads and fills these three maps, so their keys and the shapes
 * of their values must stay. Give a new member a map of its own, and make it optional.
 */
function sharedMap<Member extends keyof PeerInternals>(
  key: string,
): WeakMap<object, PeerInternals[Member]> {
  return processWide(key, () => new WeakMap())
}

const nodeAccess = sharedMap<'nodes'>('nodeAccess')
const replicaAccess = sharedMap<'replica'>('replicaAccess')
const gatewayOpeners = sharedMap<'openGateway'>('gatewayOpeners')
const observerAccess = sharedMap<'observer'>('observerAccess')

/** Undefined unless `peer` is a `Peer` of 0.3.0 or later, from any copy of the package. */
export function internalsOf(peer: object): PeerInternals | undefined {
  const nodes = nodeAccess.get(peer)
  const replica = replicaAccess.get(peer)
  const openGateway = gatewayOpeners.get(peer)
  const observer = observerAccess.get(peer)
  return nodes && replica && openGateway && { nodes, replica, openGateway, observer }
}

export function registerInternals(
  peer: object,
  { host, announcer, requests, admin, risks }: PeerComponents,
): void {
  nodeAccess.set(peer, {
    view: host.cluster,
    restore: (operation, signal) => requests.operate(operation, signal),
  })
  replicaAccess.set(peer, accessTo(host.cluster, admin))
  observerAccess.set(peer, {
    deferLog: (isDeferred) => host.dispatch({ type: 'defer-log', isDeferred }),
    markPlain: () => host.dispatch({ type: 'leader-work', status: 'never' }),
    reports: (request, signal) => admin.askReports(request, signal),
    risks: () => risks?.current ?? [],
    reportOf: async (only, timeoutMs) =>
      (await admin.askReports({ only, timeoutMs, probesLinks: false }))[0],
  })
  gatewayOpeners.set(peer, (options) =>
    host.openGateway(options, (error) => announcer.gatewayProblem(error)),
  )
}
