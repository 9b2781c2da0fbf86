/**
 * Finds out whether pods are the first that their controllers have created. A pod that was deleted by
 * force leaves no trace in a list, but may still hold a lock when its replacement starts.
 */
import type { Controller, Pod } from './pod.ts'
import type { PodApi } from './pod-api.ts'

/** Timestamps have whole seconds. In less than two, no earlier pod can start and get a session. */
const maxDelayMs = 1_000

const revisionAnnotation = 'deployment.kubernetes.io/revision'

const resources: Readonly<Record<string, string>> = {
  ReplicaSet: 'replicasets',
  StatefulSet: 'statefulsets',
}

export class Controllers {
  readonly #api: PodApi
  /** When each controller was created, by uid; NaN if it may have had predecessors or is unknown. */
  readonly #createdMs = new Map<string, Promise<number>>()

  constructor(api: PodApi) {
    this.#api = api
  }

  /** Never rejects. A pod without a controller passes, because nothing replaces one by itself. */
  async areFirstPods(pods: readonly Pod[], signal: AbortSignal): Promise<boolean> {
    for (const { controller, createdMs } of pods) {
      if (controller === undefined) continue
      const since = this.#createdMs.get(controller.uid) ?? this.#read(controller, signal)
      this.#createdMs.set(controller.uid, since)
      const isFirst = createdMs - (await since) <= maxDelayMs
      if (!isFirst) return false
    }
    return true
  }

  async #read({ kind, name, uid }: Controller, signal: AbortSignal): Promise<number> {
    if (!Object.hasOwn(resources, kind)) return Number.NaN
    const path = `${resources[kind]}/${encodeURIComponent(name)}`
    const metadata = await this.#api.controller(path, signal).catch(() => undefined)
    // A later revision of a Deployment follows the pods of another ReplicaSet.
    const isFirst = (metadata?.annotations?.[revisionAnnotation] ?? '1') === '1'
    return metadata?.uid === uid && isFirst
      ? Date.parse(metadata.creationTimestamp ?? '')
      : Number.NaN
  }
}
