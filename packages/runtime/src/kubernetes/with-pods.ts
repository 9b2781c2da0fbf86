/** Adds the pods of `discovery.kubernetes` to what the other sources list. */
import type { Address, ListReading } from '@quorate/kernel'
import type { PodList } from './pod-list.ts'

export interface PodListOptions {
  readonly pods?: PodList | undefined
  /** Whether pods are the only replicas, and their history may show that a start is the first. */
  readonly trustsPods?: boolean
}

/** Rejects if either reading does, because a list with a gap could hide a replica. */
export async function withPods(
  { pods, trustsPods = false }: PodListOptions,
  others: Promise<readonly Address[]>,
): Promise<Pick<ListReading, 'addresses' | 'pending' | 'isFirstStart'>> {
  const [addresses, reading] = await Promise.all([others, pods?.read()])
  if (reading === undefined) return { addresses }
  return {
    addresses: [...new Set([...reading.addresses, ...addresses])],
    pending: reading.pending,
    isFirstStart: trustsPods && reading.isFirstStart,
  }
}
