/** The risks in the peers' reports. Their texts come from the network. */
import { performance } from 'node:perf_hooks'
import type { PeerReport, ReportedRisk } from '@quorate/cluster'
import type { Peer } from '@quorate/peer'
import { internalsOf, type ObserverAccess } from '@quorate/peer/internal'

const askEveryMs = 30_000
const timeoutMs = 2_000

/** A learner has links only to the voters, and a handshake costs as much as a hundred messages. */
const dialEveryMs = 300_000

/** `peers` tell of it in the same words. */
type SharedRisk = ReportedRisk & { readonly peers: Pick<PeerReport['peer'], 'id' | 'name'>[] }

export function risksIn(reports: readonly PeerReport[]): SharedRisk[] {
  const all = reports.flatMap(({ peer: { id, name }, report }) =>
    (report?.risks ?? []).map((risk) => ({ risk, peer: { id, name } })),
  )
  return [...Map.groupBy(all, ({ risk }) => JSON.stringify(risk)).values()].flatMap((same) =>
    same[0] ? [{ ...same[0].risk, peers: same.map(({ peer }) => peer) }] : [],
  )
}

/** The risks of all peers. It asks them only while it is read, and no read waits for them. */
export class ClusterRisks {
  readonly #ask: ObserverAccess['reports'] | undefined
  #reports: readonly PeerReport[] = []
  #askAt = 0
  #dialAt = 0

  constructor(peer: Peer, ask = internalsOf(peer)?.observer.reports) {
    this.#ask = ask
  }

  read(now: number = performance.now()): SharedRisk[] {
    // It rejects only if the peer stops.
    if (now >= this.#askAt) this.#refresh(now).catch(() => {})
    return risksIn(this.#reports)
  }

  async #refresh(now: number): Promise<void> {
    const isPassive = now < this.#dialAt
    this.#askAt = now + askEveryMs
    if (!isPassive) this.#dialAt = now + dialEveryMs
    const reports = (await this.#ask?.({ timeoutMs, probesLinks: false, isPassive })) ?? []
    const earlier = new Map(isPassive ? this.#reports.map((one) => [one.peer.id, one]) : [])
    this.#reports = reports.map((one) => (one.report ? one : (earlier.get(one.peer.id) ?? one)))
  }
}
