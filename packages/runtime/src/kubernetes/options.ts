/** Validates `discovery.kubernetes`, and finds the API server and the service account of this pod. */
import { readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { optionError, QuorateError } from '@quorate/kernel'

/** Which pods are peers. */
export interface KubernetesOptions {
  readonly selector: string
  readonly namespace?: string | undefined
  readonly port?: number | undefined
  readonly container?: string | undefined
  readonly serviceAccountDirectory?: string | undefined
}

export interface KubernetesSource {
  readonly selector: string
  readonly namespace: string
  /** Undefined if each pod declares it, as its port with the name `portName`. */
  readonly port: number | undefined
  readonly container: string | undefined
  readonly server: { readonly host: string; readonly port: number }
  readonly tokenFile: string
  readonly caFile: string
}

export const portName = 'quorate'

const defaultDirectory = '/var/run/secrets/kubernetes.io/serviceaccount'

export const selectorRule =
  "a label selector that matches this service's pods, such as 'app=orders'"

/**
 * `peer.port` is the port to listen on, and `peer.isReplica` means `bootstrap: 'auto'`.
 *
 * @throws QuorateError ERR_QUORATE_OPTION, or ERR_QUORATE_KUBERNETES outside a pod.
 */
export function resolveKubernetes(
  options: KubernetesOptions,
  peer: { readonly port: number; readonly isReplica: boolean },
): KubernetesSource {
  const { selector, namespace, port, container } = options
  const { serviceAccountDirectory: path = defaultDirectory } = options
  // An empty selector would match every pod of the namespace.
  if (typeof selector !== 'string' || !/^[ -~]+$/.test(selector.trim())) {
    throw optionError('discovery.kubernetes.selector', selector, selectorRule)
  }
  requireName('namespace', namespace)
  requireName('container', container)
  if (port !== undefined && !isPort(port)) {
    throw optionError('discovery.kubernetes.port', port, 'a whole number from 1 to 65535')
  }
  if (typeof path !== 'string' || path === '' || path.includes('\0')) {
    const name = 'discovery.kubernetes.serviceAccountDirectory'
    throw optionError(name, path, 'the path of a directory')
  }
  if (peer.isReplica && peer.port === 0) {
    const rule = `a fixed port such as 7400 with discovery.kubernetes and bootstrap: 'auto', because the list of pods must lead to this replica`
    throw optionError('listen.port', peer.port, rule)
  }
  const server = serverOf(process.env)
  const [tokenFile, caFile] = [resolve(path, 'token'), resolve(path, 'ca.crt')]
  readAccountFile(tokenFile)
  readAccountFile(caFile)
  return {
    selector: selector.trim(),
    namespace: namespace ?? readAccountFile(join(path, 'namespace')),
    port: port ?? (peer.port === 0 ? undefined : peer.port),
    container,
    server,
    tokenFile,
    caFile,
  }
}

/**
 * Reads one file of the service account. The volume is in memory, so a synchronous read is quick,
 * and it never queues behind the application's work in the thread pool.
 *
 * @throws QuorateError ERR_QUORATE_KUBERNETES
 */
export function readAccountFile(file: string): string {
  try {
    const text = readFileSync(file, 'utf8').trim()
    if (text === '') throw new Error('it is empty')
    return text
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException
    const text = `discovery.kubernetes cannot read the service account's file ${file} (${code ?? message}); set automountServiceAccountToken: true in the pod's spec, or name the mounted directory in discovery.kubernetes.serviceAccountDirectory`
    const data = { reason: 'no-service-account', file }
    throw new QuorateError('ERR_QUORATE_KUBERNETES', text, data, { cause })
  }
}

function serverOf(env: NodeJS.ProcessEnv): KubernetesSource['server'] {
  const host = env.KUBERNETES_SERVICE_HOST
  const port = Number(env.KUBERNETES_SERVICE_PORT)
  if (host && isPort(port)) return { host, port }
  const problem = host
    ? 'KUBERNETES_SERVICE_PORT is not a port'
    : 'KUBERNETES_SERVICE_HOST is not set'
  const text = `discovery.kubernetes works only inside a pod, and ${problem}; outside Kubernetes, leave the option out or use discovery.dns, seeds or file`
  throw new QuorateError('ERR_QUORATE_KUBERNETES', text, { reason: 'not-in-pod' })
}

function isPort(port: number): boolean {
  return Number.isInteger(port) && port >= 1 && port <= 65_535
}

/** Namespaces and containers are named by the DNS labels of RFC 1123. */
function requireName(field: 'namespace' | 'container', name: unknown): void {
  if (name === undefined) return
  if (typeof name === 'string' && /^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/.test(name)) return
  const rule = `the name of a ${field}: up to 63 lower-case letters, digits and hyphens`
  throw optionError(`discovery.kubernetes.${field}`, name, rule)
}
