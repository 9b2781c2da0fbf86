/** The option `stopOnSignal.leaveOn`: a signal that ends the process like SIGTERM, but for good. */
import type { EventEmitter } from 'node:events'
import { emulated, isStopSignal } from './stop-on-signal.ts'

export class LeaveSignal {
  readonly #signal: string
  #hasArrived = false

  constructor(signal: string) {
    this.#signal = signal
    // The shared listener would take a further one of its signals for the application's.
    if (!isStopSignal(signal)) process.on(signal, this.#listener)
  }

  /** `stoppedBy` is the signal that the shared listener got. */
  hasArrived(stoppedBy: string | undefined): boolean {
    return this.#hasArrived || stoppedBy === this.#signal
  }

  stop(): void {
    process.off(this.#signal, this.#listener)
  }

  readonly #listener = (): void => {
    if (this.#hasArrived) return
    this.#hasArrived = true
    // The other peers and the application's own handler must also learn that the process ends.
    ;(process as EventEmitter).emit('SIGTERM', 'SIGTERM', emulated)
  }
}
