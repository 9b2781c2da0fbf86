/** The example's service in a namespace of its own: what an operator does to it, and sees of it. */
import assert from 'node:assert/strict'
import { setTimeout as delay } from 'node:timers/promises'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { until } from '@quorate/test-support/until'
import { read, yaml } from '../examples/service-manifests.ts'
import type { ControlPlane } from './control-plane.ts'
import { Kubelet } from './kubelet.ts'
import type { Hold, Pod } from './pod.ts'

export interface Manifest {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: { readonly name: string }
  readonly [field: string]: unknown
}

export type Workload = 'deployment' | 'statefulset'

const limitMs = 60_000
let namespaces = 0

/** Starting a process takes the most processor time, so one service starts at a time. */
let starting: Promise<unknown> = Promise.resolve()

export function manifestsIn(file: string): Manifest[] {
  return yaml.loadAll<Manifest>(read(`kubernetes/${file}.yaml`))
}

export class Service {
  readonly namespace = `shop-${++namespaces}`
  readonly plane: ControlPlane
  readonly kubelet: Kubelet
  /** Measurements to print with the test's result. */
  readonly notes: string[] = []
  /** Variables that `install` adds to the manifest's container. */
  readonly env: Record<string, string> = {}
  #workloadPath = ''
  #lastOrder = 0

  constructor(plane: ControlPlane) {
    this.plane = plane
    this.kubelet = new Kubelet(plane, this.namespace)
  }

  /** The pods whose nodes are well. */
  get pods(): Pod[] {
    return this.kubelet.pods.filter((pod) => !pod.isRemoved && !pod.isNodeSilent)
  }

  get holds(): Hold[] {
    const holds = this.kubelet.pods.flatMap((pod) => [...pod.holds.values()])
    return holds.sort((a, b) => a.from - b.from)
  }

  /** Creates the namespace, in which the API server admits only `restricted` pods, and the manifests. */
  async install(
    workload: Workload,
    replicas?: number,
    others = manifestsIn('services'),
  ): Promise<void> {
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' }
    await this.plane.call('POST', '/api/v1/namespaces', {
      metadata: { name: this.namespace, labels },
    })
    const stringData = { secret: 'a secret of sixteen bytes or more' }
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'orders' }, stringData }
    const [main] = manifestsIn(workload)
    assert.ok(main)
    type Template = { spec: { containers: [{ env: object[] }] } }
    const [{ env }] = (main.spec as { template: Template }).template.spec.containers
    env.push(...Object.entries(this.env).map(([name, value]) => ({ name, value })))
    const spec = { ...(main.spec as object), ...(replicas !== undefined && { replicas }) }
    await this.apply(secret, ...others, { ...main, spec })
    this.#workloadPath = `${this.pathOf(main)}/${main.metadata.name}`
  }

  /** Installs the service, and waits until it has taken an order and runs the job. */
  async deploy(workload: Workload, replicas = 3): Promise<[Pod, ...Pod[]]> {
    const turn = starting.then(async () => {
      await this.install(workload, replicas)
      await this.started(replicas)
    })
    starting = turn.catch(() => {})
    await turn
    const pods = await this.ready(replicas)
    await this.order(pods)
    await this.holder()
    return pods
  }

  async apply(...manifests: readonly Manifest[]): Promise<void> {
    for (const manifest of manifests) {
      await this.plane.call('POST', `${this.pathOf(manifest)}?fieldValidation=Strict`, manifest)
    }
  }

  pathOf({ apiVersion, kind }: Pick<Manifest, 'apiVersion' | 'kind'>): string {
    const root = apiVersion === 'v1' ? 'api' : 'apis'
    return `/${root}/${apiVersion}/namespaces/${this.namespace}/${kind.toLowerCase()}s`
  }

  async change(spec: object): Promise<void> {
    await this.plane.call('PATCH', this.#workloadPath, { spec })
  }

  /** What the controllers do to a pod whose node has stopped reporting. */
  async evict(pod: Pod): Promise<void> {
    const conditions = [
      { type: 'Ready', status: 'False' },
      { type: 'ContainersReady', status: 'True' },
    ]
    await this.plane.call('PATCH', `${pod.path}/status`, { status: { conditions } })
    await this.plane.call('DELETE', pod.path)
  }

  async deleteByForce(pods: readonly Pod[]): Promise<void> {
    await Promise.all(
      pods.map(({ path }) => this.plane.call('DELETE', path, { gracePeriodSeconds: 0 })),
    )
  }

  /** The pods' nodes die, and are deleted. */
  async lose(pods: readonly Pod[]): Promise<void> {
    await Promise.all(pods.map((pod) => pod.remove()))
    await this.deleteByForce(pods)
  }

  /** Waits until exactly this many pods are on live nodes, and all are ready. */
  async ready(count: number): Promise<[Pod, ...Pod[]]> {
    const isDone = () => this.pods.length === count && this.pods.every((pod) => pod.isReady)
    await until(`${count} pods are ready`, isDone, limitMs)
    return this.pods as [Pod, ...Pod[]]
  }

  /** Waits until this many pods on live nodes have started, ready or not. */
  async started(count: number): Promise<Pod[]> {
    const isDone = () =>
      this.pods.filter((pod) => pod.output.includes('listening\n')).length === count
    await until(`${count} pods have started`, isDone, limitMs)
    return this.pods
  }

  /** Waits until each pod has taken an order. A number that does not rise shows a loss of data. */
  async order(pods: readonly Pod[] = this.pods): Promise<void> {
    for (const pod of pods) {
      const taken = async () => (await pod.request('POST', '/orders')) ?? delay(100, undefined)
      const number = Number(await until(`${pod.name} takes an order`, taken, limitMs))
      assert.ok(number > this.#lastOrder, `order ${number} follows ${this.#lastOrder}`)
      this.#lastOrder = number
    }
  }

  /** Waits until each of the pods has this many voters in its log. */
  async voters(count: number, pods: readonly Pod[] = this.pods): Promise<void> {
    for (const pod of pods) {
      const hasThem = async () => (await pod.voterCount()) === count || delay(200, false)
      await until(`${pod.name} counts ${count} voters`, hasThem, limitMs)
    }
  }

  assertNoRecovery(): void {
    for (const { output } of this.kubelet.pods)
      assert.doesNotMatch(output, /recovered from a lost majority|joined a newer cluster/)
  }

  /** Accepts that the state has ended with the last pod that had it in memory. */
  forgetOrders(): void {
    this.#lastOrder = 0
  }

  /** Waits until one of the pods holds the job's lock, and returns it. */
  async holder(pods: readonly Pod[] = this.pods): Promise<Pod> {
    const since = monotonicMs()
    const holds = (pod: Pod) => [...pod.holds.values()].some(({ to }) => to > since)
    return await until('a pod holds the lock', () => pods.find(holds), limitMs)
  }

  /** Calls `check` twice a second, for a fault that must last this long. */
  async throughout(ms: number, check: () => unknown): Promise<void> {
    for (const end = monotonicMs() + ms; monotonicMs() < end; await delay(500)) await check()
  }

  /** Asserts that the lock never had two holders, and that its tokens rose. */
  assertOneHolder(): void {
    const { holds } = this
    for (const [i, hold] of holds.slice(1).entries()) {
      const before = holds[i] as Hold
      assert.ok(before.to < hold.from, `two holders for ${Math.round(before.to - hold.from)} ms`)
      assert.ok(before.token < hold.token, `token ${hold.token} follows ${before.token}`)
    }
  }

  /** The end of each pod's log, with the seconds since the first pod started. */
  logs(): string {
    const origin = this.kubelet.pods[0]?.startedAt ?? 0
    const seconds = (at: number) => ((at - origin) / 1_000).toFixed(1)
    const sections = this.kubelet.pods.map(({ name, ip, log, holds }) => {
      const held = [...holds.values()].map(
        ({ from, to, token }) => `held ${token} from ${seconds(from)} to ${seconds(to)}`,
      )
      const lines = log.map(
        ({ at, text }) =>
          `${seconds(at)} ${text
            .replaceAll(/\n +at .*/g, '')
            .replaceAll(/\s+/g, ' ')
            .slice(0, 600)}`,
      )
      return [`--- ${name} at ${ip}`, ...lines.slice(-15), ...held].join('\n')
    })
    return sections.join('\n')
  }
}
