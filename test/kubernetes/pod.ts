/** What a kubelet does for one pod with one container, and the faults that a test can cause. */
import assert from 'node:assert/strict'
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { monotonicMs } from '@quorate/test-support/monotonic'
import type { ControlPlane } from './control-plane.ts'
import { image } from './image.ts'
import { apiHost, apiPort, Sandbox } from './network.ts'

interface Container {
  name: string
  image: string
  env: {
    name: string
    value?: string
    valueFrom?: { secretKeyRef: { name: string; key: string }; fieldRef?: { fieldPath: string } }
  }[]
  ports: { name: string; containerPort: number }[]
  readinessProbe: { httpGet: { path: string; port: string }; periodSeconds: number }
  lifecycle: { preStop: { sleep: { seconds: number } } }
  volumeMounts: { name: string; mountPath: string }[]
}

export interface ApiPod {
  metadata: {
    name: string
    namespace: string
    uid: string
    labels?: Record<string, string>
    deletionTimestamp?: string
  }
  spec: {
    nodeName?: string
    serviceAccountName: string
    terminationGracePeriodSeconds: number
    containers: [Container]
    volumes: { name: string; projected?: object; persistentVolumeClaim?: { claimName: string } }[]
  }
}

/** An interval in which a process held the job's lock, in `monotonicMs`. */
export interface Hold {
  readonly from: number
  readonly to: number
  readonly token: bigint
}

const restartPauseMs = 1_000

export class Pod extends Sandbox {
  readonly name: string
  readonly uid: string
  readonly path: string
  /** By the time at which each began. */
  readonly holds = new Map<number, Hold>()
  /** Each chunk that the container has printed, with its time. */
  readonly log: { readonly at: number; readonly text: string }[] = []
  /** While true, the kubelet neither acts nor reports. */
  isNodeSilent = false
  /** While true, the `preStop` hook of a deleted pod does not end. */
  isPreStopHeld = false
  isReady = false
  isRemoved = false
  startedAt: number | undefined
  exitCode: number | undefined
  token = ''
  readonly #plane: ControlPlane
  readonly #api: ApiPod
  readonly #container: Container
  readonly #env: NodeJS.ProcessEnv = { ...image.env }
  #child: ChildProcess | undefined
  #restarts = 0
  #endedAt = 0
  #probedAt = 0
  #deletedAt: number | undefined
  #isSignalled = false
  #reported = ''

  constructor(plane: ControlPlane, api: ApiPod) {
    super()
    ;({ name: this.name, uid: this.uid } = api.metadata)
    this.path = `/api/v1/namespaces/${api.metadata.namespace}/pods/${this.name}`
    this.#plane = plane
    this.#api = api
    ;[this.#container] = api.spec.containers
  }

  get output(): string {
    return this.log.map(({ text }) => text).join('')
  }

  get isRunning(): boolean {
    return this.#child !== undefined
  }

  /** Prepares the network, the volumes and the environment. */
  override async create(): Promise<void> {
    await Promise.all([super.create(), this.projectToken()])
    const { namespace, labels } = this.#api.metadata
    for (const { name, value, valueFrom } of this.#container.env) {
      if (valueFrom === undefined) this.#env[name] = this.#onVolume(value ?? '')
      else if (valueFrom.fieldRef !== undefined) {
        const [, label] = /^metadata\.labels\['(.+)'\]$/.exec(valueFrom.fieldRef.fieldPath)
        this.#env[name] = labels?.[label] ?? ''
      } else {
        const { name: secret, key } = valueFrom.secretKeyRef
        const path = `/api/v1/namespaces/${namespace}/secrets/${secret}`
        const { data } = await this.#plane.call<{ data: Record<string, string> }>('GET', path)
        this.#env[name] = atob(data[key] ?? '')
      }
    }
    // The volumes of these tests really are in a temporary folder.
    this.#env.QUORATE_ACCEPT_RISKS = `${this.#env.QUORATE_ACCEPT_RISKS ?? ''},temporary-storage`
    this.#env.KUBERNETES_SERVICE_HOST = apiHost
    this.#env.KUBERNETES_SERVICE_PORT = String(apiPort)
  }

  /** Makes the container reach the API server through another port. Call it before the start. */
  useApiPort(port: number): void {
    this.#env.KUBERNETES_SERVICE_PORT = String(port)
  }

  /** Requests a token that is bound to this pod, and replaces the files of its service account. */
  async projectToken(): Promise<void> {
    const { metadata, spec } = this.#api
    const { namespace } = metadata
    const path = `/api/v1/namespaces/${namespace}/serviceaccounts/${spec.serviceAccountName}/token`
    const boundObjectRef = { apiVersion: 'v1', kind: 'Pod', name: this.name, uid: this.uid }
    const { status } = await this.#plane.call<{ status: { token: string } }>('POST', path, {
      spec: { boundObjectRef },
    })
    this.token = status.token
    mkdirSync(this.#accountFolder, { recursive: true })
    const files = { token: this.token, namespace, 'ca.crt': this.#plane.certificate.authority }
    for (const [name, content] of Object.entries(files)) {
      writeFileSync(join(this.#accountFolder, '.new'), content)
      renameSync(join(this.#accountFolder, '.new'), join(this.#accountFolder, name))
    }
  }

  /** One round of the kubelet. `api` is undefined if the pod is gone from the API server. */
  async sync(api: ApiPod | undefined): Promise<void> {
    if (this.isNodeSilent || this.isRemoved) return
    if (api === undefined) return await this.remove()
    if (api.metadata.deletionTimestamp !== undefined) this.#terminate()
    else if (!this.isRunning && monotonicMs() > this.#endedAt + restartPauseMs) this.#start()
    this.#probe()
    const isOver = this.#deletedAt !== undefined && !this.isRunning
    await this.#report(isOver)
    if (!isOver) return
    await this.#plane.call('DELETE', this.path, {
      gracePeriodSeconds: 0,
      preconditions: { uid: this.uid },
    })
    await this.remove()
  }

  signal(signal: NodeJS.Signals): void {
    this.#child?.kill(signal)
  }

  /** Ends the pod at once, without a packet to the others. The API server is not told. */
  async remove(): Promise<void> {
    this.isRemoved = true
    this.isReady = false
    await this.unplug()
    const child = this.#child
    if (child?.kill('SIGKILL')) await once(child, 'exit')
  }

  /** Sends a request to the service. Resolves with undefined unless the answer is a success. */
  async request(method: string, path: string): Promise<string | undefined> {
    const { ports, readinessProbe } = this.#container
    const port = ports.find(({ name }) => name === readinessProbe.httpGet.port)?.containerPort
    try {
      const signal = AbortSignal.timeout(6_000)
      const response = await fetch(`http://${this.ip}:${port}${path}`, { method, signal })
      const body = await response.text()
      return response.ok ? body : undefined
    } catch {
      return undefined
    }
  }

  /** How many voters its log has; NaN if it does not answer. */
  async voterCount(): Promise<number> {
    const metrics = await this.request('GET', '/metrics')
    return Number(/^quorate_voters\{.*\} (\d+)$/m.exec(metrics ?? '')?.[1])
  }

  /** Whether it leads. */
  async isLeader(): Promise<boolean> {
    return /^quorate_is_leader\{.*\} 1$/m.test((await this.request('GET', '/metrics')) ?? '')
  }

  /** Runs Node in the container, as `kubectl exec` would. */
  async exec(...args: readonly string[]): Promise<string> {
    const [command = '', ...words] = this.#command(args)
    return (await promisify(execFile)(command, words, { cwd: image.folder, env: this.#env })).stdout
  }

  get #accountFolder(): string {
    return join(this.#plane.folder, this.uid)
  }

  /** A path below the mount point of a claim becomes one below the claim's folder. */
  #onVolume(value: string): string {
    const mount = this.#container.volumeMounts.find(({ mountPath }) =>
      value.startsWith(`${mountPath}/`),
    )
    const claim = this.#api.spec.volumes.find(
      ({ name }) => name === mount?.name,
    )?.persistentVolumeClaim
    if (claim === undefined) return value
    return join(this.#plane.folder, this.#api.metadata.namespace, claim.claimName, value)
  }

  /** Mounts the service account where admission has put it, in a /run that only this command sees. */
  #command(args: readonly string[]): string[] {
    const volume = this.#api.spec.volumes.find(({ projected }) => projected !== undefined)
    const target = this.#container.volumeMounts.find(({ name }) => name === volume?.name)?.mountPath
    assert.ok(target !== undefined && dirname(target).startsWith('/var/run/'))
    const script = `mount -t tmpfs run /var/run && mkdir -p ${target} && mount --bind "$0" ${target} && exec "$@"`
    return [
      ...this.enter,
      'unshare',
      '--mount',
      'sh',
      '-c',
      script,
      this.#accountFolder,
      process.execPath,
      ...args,
    ]
  }

  #start(): void {
    if (this.startedAt !== undefined) this.#restarts++
    this.startedAt = monotonicMs()
    const [command = '', ...words] = this.#command(image.args)
    const child = spawn(command, words, {
      cwd: image.folder,
      env: this.#env,
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      serialization: 'advanced',
    })
    this.#child = child
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding('utf8').on('data', (text) => this.log.push({ at: monotonicMs(), text }))
    }
    child.on('message', (hold: Hold) => this.holds.set(hold.from, hold))
    child.on('exit', (code, signal) => {
      this.#child = undefined
      this.#endedAt = monotonicMs()
      this.isReady = false
      this.exitCode = code ?? (signal === 'SIGTERM' ? 143 : 137)
    })
  }

  #terminate(): void {
    this.#deletedAt ??= monotonicMs()
    const seconds = (monotonicMs() - this.#deletedAt) / 1_000
    if (seconds >= this.#api.spec.terminationGracePeriodSeconds) this.signal('SIGKILL')
    else if (this.isPreStopHeld) return
    else if (seconds >= this.#container.lifecycle.preStop.sleep.seconds && !this.#isSignalled) {
      this.#isSignalled = true
      this.signal('SIGTERM')
    }
  }

  #probe(): void {
    const { httpGet, periodSeconds } = this.#container.readinessProbe
    const child = this.#child
    if (child === undefined || monotonicMs() < this.#probedAt + periodSeconds * 1_000) return
    this.#probedAt = monotonicMs()
    void this.request('GET', httpGet.path).then((body) => {
      if (this.#child === child) this.isReady = body !== undefined
    })
  }

  async #report(isOver: boolean): Promise<void> {
    const { isReady: ready, exitCode, ip } = this
    const terminated = { terminated: { exitCode: exitCode ?? 137 } }
    const waiting = { waiting: { reason: 'CrashLoopBackOff' } }
    const container = {
      name: this.#container.name,
      image: this.#container.image,
      imageID: this.#container.image,
      ready,
      restartCount: this.#restarts,
      state: this.isRunning ? { running: {} } : isOver ? terminated : waiting,
      lastState: exitCode === undefined || isOver ? {} : terminated,
    }
    const status = {
      phase: isOver ? 'Failed' : 'Running',
      podIP: ip,
      podIPs: [{ ip }],
      conditions: ['Ready', 'ContainersReady'].map((type) => ({
        type,
        status: ready ? 'True' : 'False',
      })),
      containerStatuses: [container],
    }
    if (JSON.stringify(status) === this.#reported) return
    await this.#plane.call('PATCH', `${this.path}/status`, { metadata: { uid: this.uid }, status })
    this.#reported = JSON.stringify(status)
  }
}
