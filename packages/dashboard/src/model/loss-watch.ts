/** Keeps the latest loss of data that the serving peer has seen, also while no browser asks. */
import { type Peer, type PeerEvents, realTime } from '@quorate/peer'
import { type Lineage, lineageAfter } from '../data-loss.ts'
import type { Cursor } from '../protocol.ts'

export class LossWatch {
  readonly #peer: Peer
  lineage: Lineage

  /** `earlier` is what the peer that served before has seen. */
  constructor(peer: Peer, earlier: Lineage = {}) {
    this.#peer = peer
    this.lineage = earlier
    this.#look()
    peer.on('session:open', this.#look).on('quorum:lost', this.#look)
    peer.on('cluster:recover', this.#onReplaced)
  }

  see(cursor: Cursor, isLive: boolean): void {
    this.lineage = lineageAfter(this.lineage, { cursor, isLive, at: realTime.dateNow() })
  }

  stop(): void {
    this.#peer.off('session:open', this.#look).off('quorum:lost', this.#look)
    this.#peer.off('cluster:recover', this.#onReplaced)
  }

  readonly #look = (): void => this.see(this.#peer.state.cursor, this.#peer.state.session.isHeld)

  readonly #onReplaced = (event: PeerEvents['cluster:recover'][0]): void => {
    const { previous, current, keptRevision } = event
    const isCertain = keptRevision < previous.revision
    const loss = { cluster: current.cluster, at: realTime.dateNow(), isCertain }
    this.lineage = { seen: current, loss }
  }
}
