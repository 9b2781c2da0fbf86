/** libp2p and gossipsub leave a timer and records behind, and have no public way to clear them. */
import { required } from './required.ts'

export interface AddressManager {
  readonly _updatePeerStoreAddresses?: { readonly stop?: () => void }
}

/** Stops the timer that would keep the process alive for a second after libp2p has stopped. */
export function stopAddressTimer({ _updatePeerStoreAddresses: update }: AddressManager): void {
  required(update?.stop, "the address manager's timer").call(update)
}

interface Gossipsub {
  readonly addEventListener: (type: 'gossipsub:heartbeat', listener: () => void) => void
  readonly score?: { readonly deliveryRecords?: { readonly clear?: () => void } }
}

/** Makes gossipsub forget deliveries at each heartbeat. */
export function addGossipsubCleanup(gossipsub: Gossipsub): void {
  // For scoring, gossipsub would keep a record of each delivery for two minutes.
  const records = gossipsub.score?.deliveryRecords
  const clear = required(records?.clear, "gossipsub's deliveryRecords").bind(records)
  gossipsub.addEventListener('gossipsub:heartbeat', () => clear())
}
