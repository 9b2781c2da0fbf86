/** Reduces a pod of the Kubernetes API to what discovery and `bootstrap: 'auto'` need to know. */
import { type KubernetesSource, portName } from './options.ts'

export interface Metadata {
  readonly uid: string
  readonly name: string
  readonly resourceVersion: string
  readonly deletionTimestamp?: string
  readonly ownerReferences?: readonly (Controller & { readonly controller?: boolean })[]
}

/** The object that has created a pod and replaces it, such as a ReplicaSet. */
export interface Controller {
  readonly apiVersion: string
  readonly kind: string
  readonly name: string
  readonly uid: string
}

interface Container {
  readonly name: string
  readonly restartPolicy?: string
  readonly lifecycle?: {
    readonly preStop?: {
      readonly sleep?: { readonly seconds: number }
      readonly exec?: { readonly command?: readonly string[] }
    }
  }
  readonly ports?: readonly { readonly name?: string; readonly containerPort: number }[]
}

interface ContainerStatus {
  readonly name: string
  readonly state?: { readonly running?: object }
}

/** The fields of a `v1.Pod` that are read. */
export interface ApiPod {
  readonly metadata: Metadata
  readonly spec: {
    readonly nodeName?: string
    readonly terminationGracePeriodSeconds?: number
    readonly readinessGates?: readonly object[]
    readonly containers: readonly Container[]
    readonly initContainers?: readonly Container[]
  }
  readonly status?: {
    readonly phase?: string
    readonly conditions?: readonly { readonly type: string; readonly status: string }[]
    readonly podIP?: string
    readonly podIPs?: readonly { readonly ip: string }[]
    readonly containerStatuses?: readonly ContainerStatus[]
    readonly initContainerStatuses?: readonly ContainerStatus[]
  }
}

export interface Pod {
  readonly uid: string
  readonly name: string
  /** Changes with every change of the pod. Versions can only be compared for equality. */
  readonly version: string
  readonly controller: Controller | undefined
  readonly node: string | undefined
  readonly ips: readonly string[]
  /** The peer's port, if it is known. */
  readonly port: number | undefined
  /** Whether one of its containers declares that port. */
  readonly declaresPort: boolean
  /** Whether the container with the peer runs. It also does in a pod that is terminating. */
  readonly isRunning: boolean
  /** Whether the pod has finished or is being deleted, so that no container will start in it. */
  readonly isEnding: boolean
  /** The wall time at which the grace period of its deletion ends, or Infinity. */
  readonly deadlineMs: number
  /** The time from SIGTERM to SIGKILL, if the pod names its grace period. A `preStop` hook uses up a part. */
  readonly graceSeconds?: number | undefined
  /** Whether the control plane has overruled the kubelet, as it does when a node stops reporting. */
  readonly isMarkedNotReady: boolean
}

/** Throws if the object lacks a field that every pod has. */
export function podOf(
  { metadata, spec, status = {} }: ApiPod,
  source: Pick<KubernetesSource, 'port' | 'container'>,
): Pod {
  const { uid, name, resourceVersion: version } = metadata
  if (typeof uid !== 'string' || typeof version !== 'string') {
    throw new Error('a pod has no uid or no resourceVersion')
  }
  // An init container that always restarts is a sidecar. The others end before any peer starts.
  const sidecars = spec.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always')
  const containers = [...spec.containers, ...(sidecars ?? [])]
  const statuses = [...(status.containerStatuses ?? []), ...(status.initContainerStatuses ?? [])]
  const statusesOf = (some: readonly Container[]) =>
    statuses.filter(({ name }) => some.some((container) => container.name === name))
  const port =
    source.port ??
    containers.flatMap(({ ports = [] }) => ports).find(({ name }) => name === portName)
      ?.containerPort
  const candidates = peerContainers(containers, source.container, port) ?? spec.containers
  const isFinished = status.phase === 'Succeeded' || status.phase === 'Failed'
  const isEnding = isFinished || Boolean(metadata.deletionTimestamp)
  const condition = (name: string) => status.conditions?.find(({ type }) => type === name)?.status
  const shouldBeReady = condition('ContainersReady') === 'True' && !spec.readinessGates?.length
  const grace = spec.terminationGracePeriodSeconds
  return {
    uid,
    name,
    version,
    controller: metadata.ownerReferences?.find(({ controller }) => controller === true),
    node: spec.nodeName,
    ips: status.podIPs?.map(({ ip }) => ip) ?? (status.podIP ? [status.podIP] : []),
    port,
    declaresPort: containers.some((container) => declares(container, port)),
    isRunning: !isFinished && statusesOf(candidates).some(({ state }) => Boolean(state?.running)),
    isEnding,
    deadlineMs: Date.parse(metadata.deletionTimestamp ?? '') || Number.POSITIVE_INFINITY,
    graceSeconds: grace && Math.max(0, grace - Math.min(...candidates.map(preStopSeconds))),
    isMarkedNotReady: shouldBeReady && condition('Ready') === 'False',
  }
}

/** The container with this name, or else those that declare the port. */
function peerContainers(
  containers: readonly Container[],
  name: string | undefined,
  port: number | undefined,
): readonly Container[] | undefined {
  return [
    containers.filter((container) => container.name === name),
    containers.filter((container) => declares(container, port)),
  ].find((found) => found.length > 0)
}

/** For how long the hook sleeps, by its own action or in a command such as `sh -c 'sleep 5'`. */
function preStopSeconds({ lifecycle }: Container): number {
  const { sleep, exec } = lifecycle?.preStop ?? {}
  const [, amount = 0, unit] = /\bsleep +([\d.]+)(m?)/.exec(exec?.command?.join(' ') ?? '') ?? []
  return sleep?.seconds ?? (Number(amount) || 0) * (unit ? 60 : 1)
}

function declares({ ports = [] }: Container, port: number | undefined): boolean {
  return ports.some(({ containerPort }) => containerPort === port)
}
