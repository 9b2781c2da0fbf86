/** The hook with which a script decides whether and when a frame is delivered. */
import type { SimulatedProcess } from './process.ts'

export type Interfere = (frame: Uint8Array, from: SimulatedProcess, to: Arrivals) => void

/** The receiver of a frame, and the path that the frame took. */
export interface Arrivals {
  readonly path: 'link' | 'gossip' | 'datagram'
  readonly process: SimulatedProcess
  readonly deliver: (frame: Uint8Array) => void
}
