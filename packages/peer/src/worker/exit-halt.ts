/**
 * Halts a peer's thread when the process exits. Node terminates its threads first, and only then
 * finishes the queued file writes. Without the halt, two things go wrong:
 *
 * - The thread's sockets close, and their free ports move a lock before the holder's last write. So the
 *   main thread takes over the UDP port, while the thread still listens on TCP. The kernel closes that
 *   socket when the process has ended.
 * - Termination can fall into a call of classic-level, which ignores the errors of Node-API. It then
 *   writes a part of a batch, or leaks an iterator and aborts the process.
 */
import { holdDatagramPort } from '@quorate/runtime'

const [running, halted] = [0, 1]

/** How long an exiting process waits for a stalled thread that holds nothing. */
const answerMs = 1_000

export class ExitHalt {
  readonly memory: SharedArrayBuffer
  /** The phase, and the length of the address that follows it. */
  readonly #cells: Int32Array
  readonly #address: Buffer

  constructor(memory = new SharedArrayBuffer(256)) {
    this.memory = memory
    this.#cells = new Int32Array(memory, 0, 2)
    this.#address = Buffer.from(memory, this.#cells.byteLength)
  }

  /** In the thread, which has closed its UDP socket at `address`. Never returns. */
  halt(address: string): void {
    this.#cells[1] = this.#address.write(address)
    Atomics.store(this.#cells, 0, halted)
    Atomics.notify(this.#cells, 0)
    Atomics.wait(this.#cells, 0, halted)
  }

  /**
   * In the main thread, after it has asked for the halt. Without the port, it waits until the lease
   * and the session have run out, which `heldMs` tells. Returns a function that frees the port.
   */
  takeOver(heldMs: () => number): (() => void) | undefined {
    const waitMs = () => Math.max(answerMs, heldMs())
    while (Atomics.wait(this.#cells, 0, running, waitMs()) === 'timed-out') {
      if (heldMs() <= 0) return undefined
    }
    const address = this.#address.toString('utf8', 0, this.#cells[1])
    const free = holdDatagramPort(address)
    // A refusal from Windows is no evidence.
    const mustWait = free === undefined && process.platform !== 'win32'
    if (mustWait) Atomics.wait(this.#cells, 0, halted, Math.max(0, heldMs()))
    return free
  }
}
