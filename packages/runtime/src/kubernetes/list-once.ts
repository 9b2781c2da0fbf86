/** One look at the pods, for a process that has yet to choose its own address. */
import { type Address, formatAddress } from '@quorate/kernel'
import { type KubernetesOptions, type KubernetesSource, resolveKubernetes } from './options.ts'
import type { Pod } from './pod.ts'
import { PodApi } from './pod-api.ts'

const timeoutMs = 5_000

/** Rejects as the methods of `PodApi` do. */
export async function listOnce(source: KubernetesSource): Promise<Pod[]> {
  const api = new PodApi(source)
  try {
    return (await api.within(timeoutMs, (signal) => api.list(signal))).pods
  } finally {
    api.close()
  }
}

/**
 * The addresses of each running pod, one for each of its IP versions. `port` is this process's own
 * port, or 0. Rejects if the options are invalid or the list fails.
 */
export async function runningPodAddresses(
  options: KubernetesOptions,
  port: number,
): Promise<Address[][]> {
  const pods = await listOnce(resolveKubernetes(options, { port, isReplica: false }))
  return pods.flatMap(({ isRunning, ips, port }) =>
    isRunning && port !== undefined ? [ips.map((ip) => formatAddress(ip, port))] : [],
  )
}
