/** What an operator does to a healthy service. */
import assert from 'node:assert/strict'
import { setTimeout as delay } from 'node:timers/promises'
import { until } from '@quorate/test-support/until'
import { yaml } from '../examples/service-manifests.ts'
import type { Case } from './cases.ts'
import type { ApiError } from './control-plane.ts'
import type { Pod } from './pod.ts'
import { type Manifest, manifestsIn, type Service, type Workload } from './service.ts'

function printedAt(pod: Pod, words: string): number {
  return pod.log.find(({ text }) => text.includes(words))?.at ?? assert.fail(`no "${words}"`)
}

export async function firstDeployment(service: Service, workload: Workload): Promise<void> {
  const pods = await service.deploy(workload)
  const last = (at: (pod: Pod) => number) => Math.round(Math.max(...pods.map(at)))
  const readyAt = last((pod) => printedAt(pod, 'is ready at'))
  const afterStartMs = readyAt - last((pod) => pod.startedAt ?? 0)
  const afterCreateMs = readyAt - last((pod) => printedAt(pod, 'listening'))
  service.notes.push(
    `ready ${afterCreateMs} ms after the last createPeer, ${afterStartMs} ms after the last process started`,
  )
  // The pods of a workload that was deleted just before may have had `lan` timing, and so a session for another 5 s.
  assert.ok(afterStartMs >= 5_000, service.notes.join())
  // Loading the modules is left out, because it depends on the machine.
  assert.ok(afterCreateMs < 9_000, service.notes.join())
}

/** The service must run with `QUORATE_TIMING=datacenter`. */
export async function blockedHolder(service: Service): Promise<void> {
  const holder = await service.holder()
  assert.match(holder.output, /the session timeout is 1000 ms/)
  const holds = service.holds.length
  holder.signal('SIGWINCH')
  await until('it blocks', () => holder.output.includes('the main thread blocks'), 30_000)
  // The probe waits for the main thread, which is how a kubelet finds a stuck application.
  const [live] = await Promise.all([
    holder.request('GET', '/live'),
    service.order(service.pods.filter((pod) => pod !== holder)),
  ])
  assert.ok(live)
  await until('it runs', () => holder.output.includes('the main thread runs again'), 30_000)
  await service.order([holder])
  assert.equal(await service.holder(), holder)
  assert.equal(service.holds.length, holds)
  assert.doesNotMatch(holder.output, /the event loop stalled/)
}

async function rollingUpdate(service: Service, workload: Workload): Promise<void> {
  const old = await service.deploy(workload)
  await service.change({ template: { metadata: { annotations: { release: '2' } } } })
  while (!old.every((pod) => pod.isRemoved)) {
    const left = old.filter((pod) => !pod.isRemoved).length
    const isOneMoreGone = () => old.filter((pod) => !pod.isRemoved).length < left
    await until('another old pod is gone', isOneMoreGone, 60_000)
    await service.order(service.pods.filter((pod) => pod.isReady && !old.includes(pod)))
  }
  await service.order(await service.ready(3))
  await service.holder()
  assert.deepEqual(
    old.map(({ exitCode }) => exitCode),
    [143, 143, 143],
  )
  const warning = /^quorate |Warning/m
  for (const { output } of service.kubelet.pods) assert.doesNotMatch(output, warning)
}

export async function isRejected(service: Service, token: string): Promise<boolean> {
  const path = service.pathOf({ apiVersion: 'v1', kind: 'Pod' })
  const call = service.plane.call('GET', path, undefined, token)
  return await call.then(
    () => delay(250, false),
    (error: ApiError) => error.status === 401,
  )
}

export const operations: Record<string, Case> = {
  'a Deployment keeps its state in a rolling update, and two of its pods return to one voter':
    async (service) => {
      await rollingUpdate(service, 'deployment')
      await service.change({ replicas: 2 })
      const pods = await service.ready(2)
      await service.voters(1)
      const leader = (await pods[0].isLeader()) ? pods[0] : (pods[1] as Pod)
      await pods.find((pod) => pod !== leader)?.remove()
      await service.order([leader])
      service.assertNoRecovery()
    },

  'a StatefulSet keeps its state in a rolling update, and when it is scaled down to one': async (
    service,
  ) => {
    await rollingUpdate(service, 'statefulset')
    await service.change({ replicas: 1 })
    await service.order(await service.ready(1))
    await service.holder()
  },

  'scaling from three to five, one and two keeps the state, although proxies end before their pods':
    async (service) => {
      await service.deploy('deployment')
      await service.change({ replicas: 5 })
      const five = await service.ready(5)
      await service.order()
      await service.holder()
      for (const pod of five) pod.isPreStopHeld = true
      await service.change({ replicas: 1 })
      const marked = () =>
        five.filter(({ uid }) =>
          service.kubelet.listed.some(
            ({ metadata }) => metadata.uid === uid && metadata.deletionTimestamp,
          ),
        )
      await until('four pods are marked for deletion', () => marked().length === 4, 30_000)
      const ending = marked()
      await service.voters(
        1,
        five.filter((pod) => !ending.includes(pod)),
      )
      for (const pod of ending) await pod.endProxy()
      for (const pod of five) pod.isPreStopHeld = false
      await service.order(await service.ready(1))
      await service.holder()
      await service.change({ replicas: 2 })
      await service.order(await service.ready(2))
      await service.holder()
      service.assertNoRecovery()
    },

  'a pod reads the list with its new token after the old one has become invalid': async (
    service,
  ) => {
    const [survivor, ...others] = await service.deploy('deployment')
    const { token } = survivor
    // A token cannot expire within ten minutes, but it ends with its account.
    const account = manifestsIn('services').find(({ kind }) => kind === 'ServiceAccount')
    assert.ok(account)
    await service.plane.call('DELETE', `${service.pathOf(account)}/${account.metadata.name}`)
    await service.apply(account)
    for (const pod of service.pods) await pod.projectToken()
    await until('the old token is rejected', () => isRejected(service, token), 30_000)
    // Only the list can tell the survivor that the majority has ended.
    service.kubelet.maySchedule = () => false
    await service.lose(others)
    await service.order([survivor])
  },

  'without the permission a pod fails with the Role, and starts once that is applied': async (
    service,
  ) => {
    const withoutRole = manifestsIn('services').filter(({ kind }) => !kind.startsWith('Role'))
    await service.install('deployment', 1, withoutRole)
    const pod = await until(
      'the container fails',
      () => service.pods.find(({ exitCode }) => exitCode === 1),
      60_000,
    )
    assert.match(pod.output, /the service account orders may not list the pods/)
    const [printed = ''] = /^apiVersion:.*?\n\n/ms.exec(pod.output) ?? []
    await service.apply(...yaml.loadAll<Manifest>(printed))
    await service.order(await service.ready(1))
  },

  'the pods serve metrics, and the command finds them with --kubernetes': async (service) => {
    const [pod] = await service.deploy('deployment', 2)
    assert.match((await pod.request('GET', '/metrics')) ?? '', /^quorate_\w+\{.*cluster="orders"/m)
    const command = ['node_modules/quorate/dist/single/cli/main.js', 'members', '--timeout', '30s']
    const members = await pod.exec(...command)
    for (const { ip } of service.pods) assert.ok(members.includes(`${ip}:7400`), members)
    const failure = {
      code: 2,
      stderr: /--kubernetes must be a label selector .*the API server says/,
    }
    await assert.rejects(pod.exec(...command, '--kubernetes', 'app in orders'), failure)
  },

  'the namespace refuses a pod that is not restricted': async (service) => {
    await service.install('deployment', 0)
    const spec = {
      serviceAccountName: 'orders',
      containers: [{ name: 'plain', image: 'orders:1' }],
    }
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'plain' }, spec }
    await assert.rejects(service.apply(pod), /violates PodSecurity \\"restricted/)
  },
}
