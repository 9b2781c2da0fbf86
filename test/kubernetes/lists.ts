/** What the API server and other pods do to the list of replicas. */
import assert from 'node:assert/strict'
import { until } from '@quorate/test-support/until'
import type { Case } from './cases.ts'
import { Front } from './front.ts'
import { isRejected } from './operations.ts'
import { manifestsIn, type Service } from './service.ts'

/** Creates a pod with the service's labels and no ports, on a node that no kubelet serves. */
async function addOtherPod(
  service: Service,
  metadata: { name: string },
  status: object,
): Promise<void> {
  type Template = { metadata: object; spec: { containers: object[] } }
  const { template } = (manifestsIn('deployment')[0]?.spec ?? {}) as { template: Template }
  const containers = template.spec.containers.map((container) => ({ ...container, ports: [] }))
  const path = service.pathOf({ apiVersion: 'v1', kind: 'Pod' })
  await service.plane.call('POST', path, {
    metadata: { ...template.metadata, ...metadata },
    spec: { ...template.spec, containers, nodeName: 'elsewhere' },
  })
  await service.plane.call('PATCH', `${path}/${metadata.name}/status`, { status })
}

/** A ReplicaSet would adopt a pod that no controller owns. */
function ofJob(name: string): { name: string; ownerReferences: object[] } {
  const job = { apiVersion: 'batch/v1', kind: 'Job', name: 'report', uid: 'report' }
  return { name, ownerReferences: [{ ...job, controller: true }] }
}

async function assertFailedPodsUnlisted(service: Service, front: Front): Promise<void> {
  for (let i = 0; i < 40; i++) await addOtherPod(service, ofJob(`old-${i}`), { phase: 'Failed' })
  const first = front.lists.length
  await until('three more lists have been sent', () => front.lists.length > first + 3, 30_000)
  // One pod's metadata has about 3 KB.
  for (const { bytes } of front.lists.slice(first)) assert.ok(bytes < 20_000, `${bytes} bytes`)
}

export const lists: Record<string, Case> = {
  'a deleted pod that runs on stops when its token is rejected': async (service) => {
    const [old] = await service.deploy('deployment', 1)
    service.kubelet.maySchedule = () => false
    old.isNodeSilent = true
    await service.deleteByForce([old])
    await until('its token is rejected', () => isRejected(service, old.token), 30_000)
    // Its watch would end within two minutes. Until then it would show the replacement.
    await old.cutFromApi()
    service.kubelet.maySchedule = () => true
    await service.holder(await service.ready(1))
    await service.throughout(5_000, () => service.assertOneHolder())
  },

  'a service starts while each list takes 2.5 s': async (service) => {
    using front = await Front.before(service)
    front.delayMs = 2_500
    await service.deploy('deployment', 2)
  },

  'a pod lists no failed pods, and keeps its lock but sends no list for as long as Retry-After says':
    async (service) => {
      using front = await Front.before(service)
      await service.deploy('deployment', 1)
      await assertFailedPodsUnlisted(service, front)
      const [holds, first] = [service.holds.length, front.lists.length]
      front.retryAfterSeconds = 4
      const sinceFirstMs = () =>
        front.lists.slice(first).map(({ at }, _, [one]) => at - (one?.at ?? 0))
      await until(
        'a list comes after the pause',
        () => sinceFirstMs().some((ms) => ms >= 4_000),
        30_000,
      )
      // A list may have been under way when the first was refused.
      assert.ok(sinceFirstMs().filter((ms) => ms < 4_000).length <= 2, sinceFirstMs().join())
      await service.holder()
      assert.equal(service.holds.length, holds)
    },

  "pods with two interfaces take their listed addresses, and start beside a Job's pod with the same labels":
    async (service) => {
      service.kubelet.beforeStart = (pod) => pod.addInterface()
      await service.install('deployment', 0)
      const container = {
        name: 'orders',
        image: 'orders:1',
        imageID: '',
        ready: true,
        restartCount: 0,
      }
      const containerStatuses = [{ ...container, state: { running: {} } }]
      const status = { phase: 'Running', podIPs: [{ ip: '10.78.250.1' }], containerStatuses }
      await addOtherPod(service, ofJob('report-1'), status)
      await service.change({ replicas: 2 })
      await service.order(await service.ready(2))
      for (const { ip, output } of service.pods)
        assert.ok(output.includes(`is ready at ${ip}:7400`), output)
    },
}
