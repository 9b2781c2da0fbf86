/** The peers that report to one Prometheus registry or one meter provider. */
import { optionError } from '@quorate/kernel'
import type { Peer } from '../peer.ts'
import type { Labels, Timed } from './catalog.ts'
import { isClosed } from './peer-argument.ts'
import { PeerMonitor } from './peer-monitor.ts'

export interface Registration {
  /** Stops reporting this peer. A second call does nothing. */
  readonly dispose: () => void
  readonly [Symbol.dispose]: () => void
}

export interface PeerSetOptions {
  /** Receives a duration. The labels are the metric's own, without the peer's. */
  readonly record: (monitor: PeerMonitor, metric: Timed, seconds: number, labels: Labels) => void
  /** Called when a peer has left the set. */
  readonly removed?: (monitor: PeerMonitor) => void
}

export class PeerSet {
  readonly #options: PeerSetOptions
  readonly #monitors = new Set<PeerMonitor>()

  constructor(options: PeerSetOptions) {
    this.#options = options
  }

  get monitors(): ReadonlySet<PeerMonitor> {
    return this.#monitors
  }

  /**
   * Adds a peer, which replaces the stopped peers of its cluster.
   *
   * @throws QuorateError ERR_QUORATE_OPTION if a running peer has the same labels.
   */
  add(peer: Peer): Registration {
    const monitor: PeerMonitor = new PeerMonitor(peer, (metric, seconds, labels) =>
      this.#options.record(monitor, metric, seconds, labels),
    )
    const siblings = [...this.#monitors].filter(({ cluster }) => cluster === monitor.cluster)
    if (siblings.some((other) => other.peer.name === peer.name && !isClosed(other.peer))) {
      const rule = 'registered only once, and named unlike the other peers of its cluster'
      throw optionError('peer', peer.name, rule)
    }
    for (const other of siblings) if (isClosed(other.peer)) this.#remove(other)
    this.#monitors.add(monitor)
    monitor.start()
    const dispose = () => this.#remove(monitor)
    return { dispose, [Symbol.dispose]: dispose }
  }

  #remove(monitor: PeerMonitor): void {
    if (!this.#monitors.delete(monitor)) return
    monitor.stop()
    this.#options.removed?.(monitor)
  }
}
