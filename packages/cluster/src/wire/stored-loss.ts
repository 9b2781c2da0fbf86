/** Remembers across restarts that this peer's young cluster has lost, and waits for an operator. */
import type { Stored } from '@quorate/kernel'
import { StoredLoss } from './generated/stored.js'

const valueName = 'lost-young'

export function readLoss(stored: Stored | undefined): StoredLoss {
  return StoredLoss.decode(stored?.values.get(valueName) ?? new Uint8Array(0))
}

export function storeLoss(
  context: { store(name: string, bytes: Uint8Array): void },
  loss: Partial<StoredLoss>,
): void {
  context.store(valueName, StoredLoss.encode(loss))
}
