/**
 * Z1: a connection's requests take effect and are answered in the order sent. Only this client writes
 * its node. So a read shows exactly the write before it, and nothing else changes the version, not
 * even a late write of the client's previous connection.
 */
import type { Simulation } from '../../simulation.ts'

export class RequestOrder {
  /** The value of the last write that was sent on this connection. */
  lastWrite: number | undefined
  readonly #simulation: Simulation
  readonly #path: string
  readonly #sent: number[] = []
  #version: number | undefined

  constructor(simulation: Simulation, path: string) {
    this.#simulation = simulation
    this.#path = path
  }

  onSent(xid: number): void {
    this.#sent.push(xid)
  }

  onReply(xid: number, zxid: bigint, lastZxid: bigint): void {
    const expected = this.#sent.shift()
    if (xid !== expected) this.#report(`request ${xid} was answered before ${expected}`)
    if (zxid < lastZxid) this.#report(`the zxid went back from ${lastZxid} to ${zxid}`)
  }

  onWritten(version: number): void {
    this.#expect(version, 1)
  }

  onRead(read: { value: number; version: number }, writeBefore: number | undefined): void {
    if (read.value !== (writeBefore ?? read.value)) {
      this.#report(`a read after the write of ${writeBefore} returned ${read.value}`)
    }
    this.#expect(read.version, 0)
  }

  #expect(version: number, added: number): void {
    if (this.#version !== undefined && version !== this.#version + added) {
      this.#report(`the version is ${version} instead of ${this.#version + added}`)
    }
    this.#version = version
  }

  #report(text: string): void {
    this.#simulation.report('Z1', `${this.#path}: ${text}`)
  }
}
