/** Explains what an operator must change about the pods that the API server lists. */
import { portName } from './options.ts'
import type { Pod } from './pod.ts'
import type { PodList } from './pod-list.ts'

/** How long a live kubelet may take to remove a pod after its grace period. */
const removalMs = 30_000

const maxNamed = 5

export function problemOfPods(
  list: PodList,
  pods: readonly Pod[],
  wallMs: number,
): string | undefined {
  if (pods.length > 0 && pods.every(({ port }) => port === undefined)) {
    return `no pod declares a container port with the name ${portName}; declare it, or set discovery.kubernetes.port (--kubernetes-port)`
  }
  const stuck = pods
    .filter((pod) => pod.isMarkedNotReady || wallMs > pod.deadlineMs + removalMs)
    .flatMap((pod) => list.addressesOf([pod]).map((address) => ({ ...pod, address })))
    .slice(0, maxNamed)
  if (stuck.length === 0) return undefined
  const described = stuck.map(({ name, address, node }) => `${name} (${address} on ${node})`)
  const names = stuck.map(({ name }) => name).join(' ')
  return `these pods count as running, but their nodes have stopped reporting: ${described.join(', ')}; a cluster without a majority waits for them; once you know that those nodes are off, run: kubectl delete pod --force -n ${list.source.namespace} ${names}`
}
