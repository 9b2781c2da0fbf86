/**
 * The work that the gateway may still do before it lets the peer run. A peer that is kept from its
 * heartbeats loses its leadership and then its session. A unit is about a microsecond.
 */

/** The approximate costs, in units. */
export const costs = { item: 1, node: 4, request: 8, handshake: 32, socketWrite: 16 } as const

const bytesPerUnit = 32

/** The cost of decoding or encoding this many bytes. */
export function costOfBytes(count: number): number {
  return Math.floor(count / bytesPerUnit)
}

export class Budget {
  #granted = 0
  #spent = 0

  /** Work that has begun may overdraw the budget, so that any grant makes progress. */
  get isSpent(): boolean {
    return this.#spent >= this.#granted
  }

  /** The units spent since the last grant. */
  get spent(): number {
    return this.#spent
  }

  /** Replaces what is left of the last grant. */
  grant(units: number): void {
    this.#granted = units
    this.#spent = 0
  }

  spend(units: number): void {
    this.#spent += units
  }
}
