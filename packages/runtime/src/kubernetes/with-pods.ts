/** Adds the pods of `discovery.kubernetes` to what the other sources list. */
import type { ListReading } from '@quorate/kernel'
import type { PodList, PodReading } from './pod-list.ts'

/** Rejects if either reading does, because a list with a gap could hide a replica. */
export async function withPods(
  pods: PodList | undefined,
  others: Promise<Pick<ListReading, 'addresses' | 'seeds'>>,
): Promise<Pick<ListReading, keyof PodReading | 'seeds'>> {
  const [listed, reading] = await Promise.all([others, pods?.read()])
  if (reading === undefined) return listed
  const addresses = [...new Set([...reading.addresses, ...listed.addresses])]
  return { ...listed, ...reading, addresses }
}
