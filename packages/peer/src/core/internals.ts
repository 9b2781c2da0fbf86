/** What Quorate's own tools may do with a peer, and applications may not. */
import type { PeerReport, ReportedRisk } from '@quorate/cluster'
import type { PeerId } from '@quorate/kernel'
import type { LeaseOutcome, Operation } from '@quorate/replicated-state'
import { accessTo, type CopyAccess } from '../admin/copy-access.ts'
import { processWide } from '../async/process-wide.ts'
import type { OpenGateway, ServerOptions } from '../contract/gateway.ts'
import type { ClusterView } from '../contract/view.ts'
import type { PeerComponents } from './components.ts'

export interface PeerInternals {
  readonly nodes: NodeAccess
  readonly copies: CopyAccess
  readonly openGateway: (options: ServerOptions) => Promise<OpenGateway>
  readonly observer: ObserverAccess
}

/** Lets the command look at a cluster without copying its store. */
export interface ObserverAccess {
  /** Keeps a peer that has just been created from asking for the log, or lets it ask again. See the command `defer-log`. */
  readonly deferLog: (isDeferred: boolean, scope?: readonly string[]) => void
  /** Says that the peer has no application, so it should not lead. */
  readonly markPlain: () => void
  /** Asks one member for its report. Resolves with undefined if that member is gone. */
  readonly reportOf: (member: PeerId, timeoutMs: number) => Promise<PeerReport | undefined>
  /** Like `peer.reports`, with the internal options. */
  readonly reports: PeerComponents['admin']['askReports']
  /** The peer's own risks. */
  readonly risks: () => readonly ReportedRisk[]
}

/** Lets the command read and write whole nodes. */
export interface NodeAccess {
  readonly view: Pick<ClusterView, 'state' | 'settings'>
  readonly restore: (
    operation: Extract<Operation, { type: 'restore' | 'lease' }>,
    signal: AbortSignal,
  ) => Promise<{ readonly lease?: LeaseOutcome }>
}

const internals = processWide('internals', () => new WeakMap<object, PeerInternals>())

/** Undefined unless `peer` is a `Peer`, from any copy of the package. */
export function internalsOf(peer: object): PeerInternals | undefined {
  return internals.get(peer)
}

export function registerInternals(
  peer: object,
  { host, announcer, requests, admin, risks }: PeerComponents,
): void {
  internals.set(peer, {
    nodes: {
      view: host.cluster,
      restore: (operation, signal) => requests.operate(operation, signal),
    },
    copies: accessTo(host.cluster, admin),
    observer: {
      deferLog: (isDeferred, scope) => host.dispatch({ type: 'defer-log', isDeferred, scope }),
      markPlain: () => host.dispatch({ type: 'leader-work', status: 'never' }),
      reports: (request, signal) => admin.askReports(request, signal),
      risks: () => risks?.current ?? [],
      reportOf: async (only, timeoutMs) =>
        (await admin.askReports({ only, timeoutMs, probesLinks: false }))[0],
    },
    openGateway: (options) => host.openGateway(options, (error) => announcer.gatewayProblem(error)),
  })
}
