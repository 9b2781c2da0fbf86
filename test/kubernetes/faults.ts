/** What nodes, networks and volumes do to a service. */
import assert from 'node:assert/strict'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { until } from '@quorate/test-support/until'
import type { Case } from './cases.ts'
import type { Pod } from './pod.ts'
import type { Service } from './service.ts'

/** Three times the wait for an earlier cluster's locks. A replica that wrongly starts a cluster does so within this time. */
const faultMs = 15_000

async function assertNotReady(pod: Pod): Promise<void> {
  assert.equal(await pod.request('GET', '/ready'), undefined, `${pod.name} is ready`)
}

/** The pods run on, but their kubelets and the API server no longer hear of each other. */
async function isolate(pods: readonly Pod[], from: readonly Pod[]): Promise<void> {
  for (const pod of pods) {
    pod.isNodeSilent = true
    await Promise.all([pod.cutFromApi(), pod.cutFrom(from)])
  }
}

/** All pods are lost. The first returns with an empty volume, and the others stay Pending. */
async function startOnEmptyVolume(service: Service): Promise<Pod> {
  const old = await service.deploy('statefulset')
  service.kubelet.maySchedule = () => false
  await service.lose(old)
  rmSync(join(service.plane.folder, service.namespace, 'data-orders-0'), { recursive: true })
  const isPending = () => service.kubelet.listed.filter(({ spec }) => !spec.nodeName).length === 3
  await until('three pods are Pending', isPending, 30_000)
  service.kubelet.maySchedule = (name) => name === 'orders-0'
  const [empty] = await service.started(1)
  assert.ok(empty)
  await service.throughout(faultMs, () => assertNotReady(empty))
  return empty
}

export const faults: Record<string, Case> = {
  'a pod with an empty volume waits for the Pending ones, and gets their data': async (service) => {
    await startOnEmptyVolume(service)
    service.kubelet.maySchedule = () => true
    await service.order(await service.ready(3))
    await service.holder()
  },

  'volumes that return behind a partition are the only ones to work': async (service) => {
    const empty = await startOnEmptyVolume(service)
    service.kubelet.beforeStart = (pod) => pod.cutFrom([empty])
    service.kubelet.maySchedule = () => true
    const returned = (await service.started(3)).filter((pod) => pod !== empty)
    await service.order(returned)
    await service.holder(returned)
    await service.throughout(faultMs, () => assertNotReady(empty))
    for (const pod of returned) await pod.heal()
    await service.order([empty])
  },

  'a zone that is cut off and deleted by force never holds the lock beside its replacement': async (
    service,
  ) => {
    const pods = await service.deploy('deployment')
    const holder = await service.holder()
    const alone = pods.find((pod) => pod !== holder) as Pod
    const zone = pods.filter((pod) => pod !== alone)
    await isolate(zone, [alone])
    service.kubelet.beforeStart = (pod) => pod.cutFrom(zone)
    await service.deleteByForce(zone)
    await service.order(await service.ready(3))
    await service.holder()
    for (const pod of service.kubelet.pods) await pod.heal()
    await service.throughout(faultMs, () => service.assertOneHolder())
    await service.order()
  },

  'a vote that passes to a pod which the other replica never reaches gives one holder': async (
    service,
  ) => {
    const pods = await service.deploy('deployment', 2)
    const first = await service.holder()
    const other = pods.find((pod) => pod !== first) as Pod
    first.isNodeSilent = true
    await first.cutFrom([other])
    service.kubelet.beforeStart = (pod) => pod.cutFrom([other])
    await service.deleteByForce([first])
    const heir = (await service.started(2)).find((pod) => pod !== other) as Pod
    service.kubelet.maySchedule = () => false
    await service.throughout(faultMs, () => service.assertOneHolder())
    await isolate([heir], [other])
    await service.deleteByForce([heir])
    await service.holder([other])
    await service.throughout(faultMs, () => service.assertOneHolder())
  },

  'a suspended replica that is listed again hands out higher tokens': async (service) => {
    const [sleeper] = await service.deploy('deployment', 1)
    const label = (app: string) =>
      service.plane.call('PATCH', sleeper.path, { metadata: { labels: { app } } })
    sleeper.isNodeSilent = true
    sleeper.signal('SIGSTOP')
    await label('suspended')
    const [substitute] = await service.ready(1)
    await service.holder([substitute])
    service.kubelet.maySchedule = () => false
    await service.lose([substitute])
    await label('orders')
    sleeper.signal('SIGCONT')
    await service.holder([sleeper])
  },

  'a new pod whose connections are reset waits, and the others keep their lock': async (
    service,
  ) => {
    const old = await service.deploy('deployment')
    const holds = service.holds.length
    service.kubelet.beforeStart = (added) => Promise.all(old.map((pod) => pod.reject(added)))
    await service.change({ replicas: 4 })
    const added = (await service.started(4)).at(-1) as Pod
    await service.throughout(faultMs, () => assertNotReady(added))
    for (const pod of old) await pod.heal()
    await service.order(await service.ready(4))
    await service.holder()
    assert.equal(service.holds.length, holds)
  },

  'a pod that cannot reach the API server starts no cluster, and joins later': async (service) => {
    const [first] = await service.deploy('deployment', 1)
    service.kubelet.beforeStart = (pod) => Promise.all([pod.cutFromApi(), pod.cutFrom([first])])
    await service.change({ replicas: 2 })
    const added = (await service.started(2)).at(-1) as Pod
    await service.throughout(faultMs, () => assertNotReady(added))
    await added.heal()
    await service.order(await service.ready(2))
  },

  'the majority goes on while a dead node is listed, and the pod is replaced': async (service) => {
    await service.deploy('deployment')
    const dead = await service.holder()
    await dead.remove()
    await service.order()
    await service.holder()
    await service.evict(dead)
    await service.order(await service.ready(3))
    await service.deleteByForce([dead])
    await service.order()
  },

  'the majority resumes after a node has died together with its API server': async (service) => {
    await service.deploy('deployment')
    const dead = await service.holder()
    for (const pod of service.pods) await pod.cutFromApi()
    await dead.remove()
    await service.throughout(faultMs, () => service.assertOneHolder())
    for (const pod of service.pods) await pod.heal()
    await service.order()
    await service.holder()
  },

  'the replacement of an only pod on a dead node waits, and names that pod and the remedy': async (
    service,
  ) => {
    const [dead] = await service.deploy('deployment', 1)
    await dead.remove()
    await service.evict(dead)
    const [next] = await service.started(1)
    assert.ok(next)
    await service.throughout(faultMs, () => assertNotReady(next))
    assert.ok(
      next.output.includes(`kubectl delete pod --force -n ${service.namespace} ${dead.name}`),
    )
    await service.deleteByForce([dead])
    service.forgetOrders()
    await service.order()
    await service.holder()
  },

  'containers that all crash start a new cluster with higher tokens': async (service) => {
    const pods = await service.deploy('deployment')
    for (const pod of pods) pod.signal('SIGKILL')
    await until('all have ended', () => pods.every(({ exitCode }) => exitCode === 137))
    service.forgetOrders()
    await service.order(await service.ready(3))
    await service.holder()
  },
}

/** The service must be a Deployment that runs. */
export async function lostMajority(service: Service): Promise<void> {
  const [survivor, ...lost] = await service.ready(3)
  await service.lose(lost)
  const replacements = (await service.started(3)).filter((pod) => pod !== survivor)
  await service.order([survivor, ...replacements])
  const ms = Math.round(
    monotonicMs() - Math.min(...replacements.map(({ startedAt = 0 }) => startedAt)),
  )
  service.notes.push(`all pods wrote ${ms} ms after the first replacement started`)
  assert.ok(ms < 15_000, service.notes.join())
  await service.holder()
}
