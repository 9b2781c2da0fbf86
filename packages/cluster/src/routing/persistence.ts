/**
 * Keeps one write order for all state machines. Storage keeps a prefix of what it was given, so a
 * completed write proves that all earlier writes are complete too.
 */
import { assert, type StorageRecord } from '@quorate/kernel'
import type { MachineInput } from '../contract/cluster.ts'

export interface Write {
  /** Undefined if no machine waits for the write. */
  readonly machine: MachineInput['machine'] | undefined
  /** The state machine's own id for this write. */
  readonly token: number
}

export class Persistence {
  readonly #inFlight: (Write & { readonly number: number })[] = []
  #number = 0

  get isIdle(): boolean {
    return this.#inFlight.length === 0
  }

  /** Returns the number by which the host reports this write as done. */
  begin(write: Write): number {
    this.#number++
    this.#inFlight.push({ ...write, number: this.#number })
    return this.#number
  }

  /** Completes a write and returns its owner. The host reports writes in order. */
  done(number: number): Write {
    const write = this.#inFlight.shift()
    assert(write?.number === number, 'storage reports its writes in the order they were given')
    return write
  }
}

/** The storage record for a state machine's named value. */
export function valueRecord(name: string, bytes: Uint8Array): StorageRecord {
  return { type: 'value', name, bytes }
}
