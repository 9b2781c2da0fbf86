/** Reads from the files of examples/service what Compose and Kubernetes would give a container. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'

// pm2 depends on this parser.
export const yaml: { loadAll: <T>(text: string) => T[] } = createRequire(
  import.meta.resolve('pm2'),
)('js-yaml')

const secret = 'a secret of sixteen bytes or more'
const namespace = 'shop'

export interface Container {
  readonly replicas: number
  readonly env: Readonly<Record<string, string>>
  /** The name that resolves to all replicas. */
  readonly listName: string
  readonly httpPort: number
  readonly readyPath: string
  readonly livePath?: string
  /** Where each replica's volume is mounted. */
  readonly mountPath?: string | undefined
}

interface Probe {
  httpGet: { path: string; port: string }
}

interface PodContainer {
  env: { name: string; value?: string; valueFrom?: { secretKeyRef?: object; fieldRef?: object } }[]
  ports: { name: string; containerPort: number }[]
  readinessProbe: Probe
  livenessProbe: Probe
  volumeMounts?: { mountPath: string }[]
}

interface Workload {
  spec: {
    replicas: number
    template: { metadata: { labels: object }; spec: { containers: PodContainer[] } }
  }
}

interface Service {
  metadata: { name: string }
  spec?: { clusterIP?: string; publishNotReadyAddresses?: boolean; selector: object }
}

interface ComposeService {
  deploy: { replicas: number }
  environment: Record<string, string>
  healthcheck: { test: string[] }
}

export function read(file: string): string {
  return readFileSync(`examples/service/${file}`, 'utf8')
}

/** The file that the image runs. */
export function imageProgram(): string {
  const [node, file] = JSON.parse(/^CMD (.+)$/m.exec(read('Dockerfile'))?.[1] ?? '')
  assert.equal(node, 'node')
  return `examples/service/${file}`
}

/** The variables that the image sets. */
export function imageEnv(): Record<string, string> {
  const lines = read('Dockerfile').matchAll(/^ENV (\w+)=(.*)$/gm)
  return Object.fromEntries(lines.map(([, name, value]) => [name, value]))
}

export function composeContainer(): Container {
  const [file] = yaml.loadAll<{ services: Record<string, ComposeService> }>(read('compose.yaml'))
  const [listName, service] = Object.entries(file?.services ?? {})[0] ?? assert.fail('no service')
  const env = Object.entries(service.environment).map(([name, value]) => [
    name,
    value.replace(/\$\{QUORATE_SECRET\b.*\}/, secret),
  ])
  const url = new URL(/http:[^']+/.exec(service.healthcheck.test.join(' '))?.[0] ?? '')
  return {
    replicas: service.deploy.replicas,
    env: { ...imageEnv(), ...Object.fromEntries(env) },
    listName,
    httpPort: Number(url.port),
    readyPath: url.pathname,
  }
}

/** A pod that reads the headless service in place of the API server. */
export function podContainer(file: string): Container {
  const { spec } = yaml.loadAll<Workload>(read(`kubernetes/${file}`))[0] ?? assert.fail(file)
  const [container] = spec.template.spec.containers
  const services = yaml.loadAll<Service>(read('kubernetes/services.yaml'))
  const list = services.find((service) => service.spec?.clusterIP === 'None')
  assert.ok(container && list?.spec?.publishNotReadyAddresses)
  assert.deepEqual(list.spec.selector, spec.template.metadata.labels)
  const env = imageEnv()
  for (const { name, value, valueFrom } of container.env) {
    assert.ok(value ?? valueFrom?.secretKeyRef ?? valueFrom?.fieldRef, name)
    // The pod lacks the label that a `fieldRef` names.
    env[name] = value ?? (valueFrom?.fieldRef ? '' : secret)
  }
  const listName = `${list.metadata.name}.${namespace}.svc.cluster.local`
  delete env.QUORATE_KUBERNETES
  env.QUORATE_DNS = `${listName}:7400`
  const { readinessProbe, livenessProbe, ports, volumeMounts } = container
  return {
    replicas: spec.replicas,
    env,
    listName,
    httpPort: Number(ports.find(({ name }) => name === readinessProbe.httpGet.port)?.containerPort),
    readyPath: readinessProbe.httpGet.path,
    livePath: livenessProbe.httpGet.path,
    mountPath: volumeMounts?.[0]?.mountPath,
  }
}
