/** The requests for pods that are sent to the Kubernetes API server, as this pod's service account. */
import type { IncomingMessage } from 'node:http'
import type { Agent } from 'node:https'
import { formatAddress, QuorateError } from '@quorate/kernel'
import { clearTimeout, performanceNow, setTimeout } from '../time/real-time.ts'
import { type KubernetesSource, readAccountFile } from './options.ts'
import { type ApiPod, type Metadata, type Pod, podOf } from './pod.ts'
import { refusalError, retryAfterMs } from './refusals.ts'

const json = 'application/json'
const metadataOnly = `${json};as=PartialObjectMetadataList;g=meta.k8s.io;v=v1, ${json}`

/** Kubernetes keeps up to 12,500 finished pods. A watch reports a pod that finishes as deleted. */
const unfinished = 'status.phase!=Failed,status.phase!=Succeeded'

/** Bounds the memory for one list or one event. A pod takes about 10 KB. */
const maxCharacters = 64 * 1024 * 1024

export interface PodEvent {
  readonly pod: Pod
  /** True if the pod is gone, or no longer matches the selector. */
  readonly isDeleted: boolean
}

/** The fields of an `apps/v1` StatefulSet that are read. */
export interface ApiStatefulSet {
  readonly metadata: Metadata
  readonly spec: { readonly replicas?: number; readonly ordinals?: { readonly start?: number } }
}

interface List<Item> {
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string }
  readonly items: readonly Item[] | null
}

interface Request {
  readonly verb: 'list' | 'watch' | 'get'
  /** The name of a StatefulSet. @default the selected pods */
  readonly statefulSet?: string
  readonly query?: Readonly<Record<string, string>>
  readonly accept: string
  readonly signal: AbortSignal
}

/** Every method rejects with a message for an operator. A `QuorateError` needs an operator to act. */
export class PodApi {
  readonly #source: KubernetesSource
  readonly #running = new Set<AbortController>()
  /** The latest refusal with a `Retry-After`. The server limits lists and watches separately. */
  readonly #pauses = new Map<Request['verb'], { readonly until: number; readonly error: Error }>()
  #agent: Agent | undefined
  #isClosed = false

  constructor(source: KubernetesSource) {
    this.#source = source
  }

  /** Runs requests, and aborts them after `ms` or on `close`. */
  async within<T>(ms: number, send: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const controller = new AbortController()
    const { signal } = controller
    const timer = setTimeout(() => controller.abort(new Error(`no answer within ${ms} ms`)), ms)
    this.#running.add(controller)
    try {
      if (this.#isClosed) throw new Error('the peer has stopped')
      return await send(signal)
    } catch (error) {
      throw error instanceof QuorateError
        ? error
        : this.#explained(signal.aborted ? signal.reason : error)
    } finally {
      clearTimeout(timer)
      this.#running.delete(controller)
    }
  }

  /** Lists the pods. A list without `resourceVersion` is a consistent read, of the latest state. */
  async list(signal: AbortSignal): Promise<{ pods: Pod[]; version: string }> {
    const { metadata, items } = await this.#list<ApiPod>(json, signal)
    const pods = (items ?? []).map((item) => podOf(item, this.#source))
    return { pods, version: metadata.resourceVersion }
  }

  /** Like `list`, without each pod's spec and status. */
  async listMetadata(signal: AbortSignal): Promise<Metadata[]> {
    const { items } = await this.#list<{ metadata: Metadata }>(metadataOnly, signal)
    return (items ?? []).map(({ metadata }) => metadata)
  }

  /** A consistent read. It needs the Role's optional rule. */
  async statefulSet(name: string, signal: AbortSignal): Promise<ApiStatefulSet> {
    const response = await this.#get({ verb: 'get', statefulSet: name, accept: json, signal })
    return JSON.parse(await bodyOf(response)) as ApiStatefulSet
  }

  /** Yields the changes after the list with this version. It ends when a new list is needed. */
  async *watch(version: string, seconds: number, signal: AbortSignal): AsyncGenerator<PodEvent> {
    const query = { watch: 'true', resourceVersion: version, timeoutSeconds: String(seconds) }
    const response = await this.#get({ verb: 'watch', query, accept: json, signal })
    let rest = ''
    for await (const chunk of textOf(response)) {
      const lines = bounded(rest + chunk).split('\n')
      rest = lines.pop() ?? ''
      for (const line of lines.filter((line) => line.trim() !== '')) {
        const { type, object } = JSON.parse(line) as { type: string; object: ApiPod }
        // The usual error is "410 Gone": the server no longer has the changes after this version.
        if (type === 'ERROR') return
        if (type === 'BOOKMARK') continue
        yield { pod: podOf(object, this.#source), isDeleted: type === 'DELETED' }
      }
    }
  }

  close(): void {
    this.#isClosed = true
    for (const controller of this.#running) controller.abort(new Error('the peer has stopped'))
    this.#agent?.destroy()
  }

  async #list<Item>(accept: string, signal: AbortSignal): Promise<List<Item>> {
    const response = await this.#get({ verb: 'list', accept, signal })
    const list = JSON.parse(await bodyOf(response)) as List<Item> | null
    const isList = Array.isArray(list?.items) || list?.items === null
    // No `limit` is sent, so the server never splits a list.
    if (!isList || typeof list?.metadata?.resourceVersion !== 'string' || list.metadata.continue) {
      throw new Error('its answer is not a complete list of pods')
    }
    return list
  }

  async #get(request: Request): Promise<IncomingMessage> {
    const { verb } = request
    const pause = this.#pauses.get(verb)
    if (pause !== undefined && performanceNow() < pause.until) throw pause.error
    // The kubelet replaces the token before it expires.
    const token = readAccountFile(this.#source.tokenFile)
    const response = await this.#send(request, token)
    const { statusCode: status = 0 } = response
    if (status === 200) return response
    const body = await bodyOf(response)
    const error = refusalError(this.#source, { status, body, verb, token })
    const until = performanceNow() + retryAfterMs(status, response.headers['retry-after'])
    if (until > (this.#pauses.get(verb)?.until ?? 0)) this.#pauses.set(verb, { until, error })
    throw error
  }

  async #send(request: Request, token: string): Promise<IncomingMessage> {
    // HTTP and TLS are large, and a peer outside Kubernetes needs neither.
    const { Agent, get } = await import('node:https')
    request.signal.throwIfAborted()
    this.#agent ??= new Agent({ keepAlive: true, maxFreeSockets: 2 })
    const { server, namespace, selector, caFile } = this.#source
    const query = new URLSearchParams({
      labelSelector: selector,
      fieldSelector: unfinished,
      ...request.query,
    })
    const scope = `namespaces/${encodeURIComponent(namespace)}`
    const path =
      request.statefulSet === undefined
        ? `/api/v1/${scope}/pods?${query}`
        : `/apis/apps/v1/${scope}/statefulsets/${encodeURIComponent(request.statefulSet)}`
    return await new Promise((resolve, reject) => {
      let isAnswered = false
      const sent = get({
        ...server,
        path,
        headers: {
          accept: request.accept,
          authorization: `Bearer ${token}`,
          'user-agent': 'quorate',
        },
        ca: readAccountFile(caFile),
        // Like Kubernetes' own client, trust every certificate in that file, self-signed or not.
        allowPartialTrustChain: true,
        agent: this.#agent,
        signal: request.signal,
      })
      sent.on('response', (response) => {
        isAnswered = true
        resolve(response)
      })
      sent.on('error', (error: NodeJS.ErrnoException) => {
        // The server may close an idle connection just as a request is sent on it.
        const wasIdle = sent.reusedSocket && !isAnswered && error.code === 'ECONNRESET'
        if (wasIdle && !this.#isClosed) resolve(this.#send(request, token))
        else reject(error)
      })
    })
  }

  #explained(cause: unknown): Error {
    const { host, port } = this.#source.server
    const { code, message } = cause as NodeJS.ErrnoException
    const text = `discovery.kubernetes: a request to the API server at ${formatAddress(host, port)} failed (${code ?? message})`
    return new Error(text, { cause })
  }
}

function textOf(response: IncomingMessage): AsyncIterable<string> {
  return response.setEncoding('utf8')
}

/** Rejects if the connection ends before the body does. */
async function bodyOf(response: IncomingMessage): Promise<string> {
  let body = ''
  for await (const chunk of textOf(response)) body = bounded(body + chunk)
  return body
}

function bounded(text: string): string {
  if (text.length <= maxCharacters) return text
  throw new Error('its answer is larger than 64 MiB; use a narrower selector')
}
