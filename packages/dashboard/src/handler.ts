/**
 * The dashboard's request handler. The page polls, so the server keeps nothing for a browser between
 * requests, and a slow browser only sees fewer updates.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { ClusterRisks, Pacer, ZoneNames } from '@quorate/inspect'
import { QuorateError } from '@quorate/kernel'
import { type Peer, realTime } from '@quorate/peer'
import { perform } from './actions.ts'
import { Access } from './http/access.ts'
import { readJson } from './http/body.ts'
import { HttpError } from './http/http-error.ts'
import { sendJson, sendPage } from './http/responses.ts'
import { listQueues, queueContents, queueDetails } from './model/jobs/queues.ts'
import { listSchedules, scheduleRow } from './model/jobs/schedules.ts'
import { listShards } from './model/jobs/shards.ts'
import { summarizeJobs } from './model/jobs/summary.ts'
import { listKeys } from './model/keys.ts'
import { listLocks } from './model/locks.ts'
import { OutageWatch, type Standing } from './model/outage-watch.ts'
import { overviewOf, riskRows } from './model/overview.ts'
import { Sampler } from './model/sampler.ts'
import { listServices } from './model/services.ts'
import { Timeline } from './model/timeline.ts'
import { checkDashboard, type DashboardOptions } from './options.ts'
import { loadPage } from './page-bundle.ts'
import type { Views } from './protocol.ts'

/** Node's request, or Fastify's wrapper of it. A framework may have parsed `body` already. */
type Request = (IncomingMessage | { readonly raw: IncomingMessage }) & { readonly body?: unknown }

/** Node's response, or Fastify's wrapper of it. */
type Response = ServerResponse | { readonly raw: ServerResponse; hijack: () => unknown }

export interface Dashboard extends Disposable {
  /** Answers a request for the path at which it is mounted. It never throws. */
  (request: Request, response: Response): void
  /** Stops recording events, and answers later requests with status 503. */
  close: () => void
}

/** Bounds the memory that unread responses can take. */
const maxOpenRequests = 64

/** A client that takes longer to send its request and read the answer is disconnected. */
const requestTimeoutMs = 30_000

/** How long the overview waits for the name of a new zone. */
const zoneTimeoutMs = 1_000

/**
 * Returns a handler for the application's own server. Mount it at any one path, for GET and POST:
 * `app.all('/quorate', createDashboard(peer, { token }))` in Express or Fastify. The timeline starts now.
 *
 * @throws QuorateError ERR_QUORATE_OPTION
 */
export function createDashboard(peer: Peer, options: DashboardOptions): Dashboard {
  checkDashboard(peer, options ?? {})
  const handler = new Handler(peer, options)
  const handle = (request: Request, response: Response) => {
    if ('hijack' in response) response.hijack()
    const incoming = 'raw' in request ? request.raw : request
    void handler.handle(incoming, 'raw' in response ? response.raw : response, request.body)
  }
  const close = () => handler.close()
  return Object.assign(handle, { close, [Symbol.dispose]: close })
}

class Handler {
  readonly #peer: Peer
  readonly #options: DashboardOptions
  readonly #access: Access
  readonly #timeline: Timeline
  readonly #sampler: Sampler
  readonly #outageWatch: OutageWatch
  readonly #zones: ZoneNames
  readonly #risks: ClusterRisks
  readonly #pacer = new Pacer()
  #openRequests = 0
  #isClosed = false

  constructor(peer: Peer, options: DashboardOptions) {
    this.#peer = peer
    this.#options = options
    this.#access = new Access(options)
    this.#timeline = new Timeline(peer)
    this.#sampler = new Sampler(peer)
    this.#outageWatch = new OutageWatch(peer)
    this.#zones = new ZoneNames(peer)
    this.#risks = new ClusterRisks(peer)
  }

  close(): void {
    this.#isClosed = true
    this.#timeline.stop()
    this.#sampler.stop()
    this.#outageWatch.stop()
  }

  async handle(request: IncomingMessage, response: ServerResponse, body: unknown): Promise<void> {
    try {
      await this.#route(request, response, body)
    } catch (error) {
      const message = error instanceof Error ? error.message : 'the request failed'
      sendJson(response, statusOf(error), { error: message })
    }
  }

  async #route(request: IncomingMessage, response: ServerResponse, body: unknown): Promise<void> {
    if (this.#isClosed) throw new HttpError(503, 'the dashboard has been closed')
    this.#access.checkSource(request)
    const { method, url = '' } = request
    if (method !== 'GET' && method !== 'HEAD' && method !== 'POST') {
      throw new HttpError(405, `the dashboard answers GET and POST, not ${method}`)
    }
    const query = new URLSearchParams(/\?.*/.exec(url)?.[0])
    // The page holds no data, and must load before it can ask for the token.
    if (method !== 'POST' && !query.has('view')) return sendPage(response, await loadPage())

    this.#access.checkPermission(request)
    await this.#whileCounted(response, async (signal) => {
      if (method !== 'POST') {
        const standing = await this.#outageWatch.standing()
        return sendJson(response, 200, marked(await this.#view(query, standing, signal), standing))
      }
      const outageNow = async () => (await this.#outageWatch.standing()).outage
      await perform(this.#peer, await readJson(request, body), this.#options, outageNow)
      sendJson(response, 200, {})
    })
  }

  /** Counts a request until its work is done and its response is read. */
  async #whileCounted(response: ServerResponse, work: (signal: AbortSignal) => Promise<void>) {
    if (this.#openRequests >= maxOpenRequests) {
      throw new HttpError(503, `the dashboard has ${maxOpenRequests} open requests; try again`)
    }
    this.#openRequests++
    const ended = new AbortController()
    const closed = Promise.withResolvers<void>()
    const end = () => {
      realTime.clearTimeout(timer)
      ended.abort()
      closed.resolve()
    }
    // A pipelined response that never got the socket does not emit `close`.
    const timer = realTime.setTimeout(() => {
      response.req.socket.destroy()
      end()
    }, requestTimeoutMs)
    timer.unref()
    response.once('close', end)
    try {
      await work(ended.signal)
    } finally {
      void closed.promise.then(() => this.#openRequests--)
    }
  }

  async #view(
    query: URLSearchParams,
    standing: Standing,
    signal: AbortSignal,
  ): Promise<Views[keyof Views]> {
    const peer = standing.view
    const reading = { peer, pace: () => this.#pacer.pace(signal) }
    const filter = query.get('filter') ?? ''
    await reading.pace()
    switch (query.get('view')) {
      case 'overview': {
        await this.#zones.learn(zoneTimeoutMs)
        const history = { events: this.#timeline.events, samples: this.#sampler.read() }
        const overview = overviewOf(this.#peer, standing, this.#options, this.#zones)
        return { ...overview, ...history, risks: riskRows(this.#risks) }
      }
      case 'keys': {
        const range = { prefix: filter, after: query.get('after') || undefined }
        return await listKeys(reading, query.get('path') || '/', range)
      }
      case 'locks':
        return await listLocks(reading, filter)
      case 'services':
        return await listServices(reading, filter)
      case 'jobs':
        return await summarizeJobs(reading)
      case 'queues':
        return await listQueues(reading, filter)
      case 'queue':
        return queueDetails(reading, query.get('name') ?? '')
      case 'queue-items':
        return queueContents(reading, query.get('name') ?? '')
      case 'schedules':
        return await listSchedules(reading, filter)
      case 'schedule':
        return scheduleRow(peer, query.get('name') ?? '')
      case 'shards':
        return await listShards(reading, filter)
      default: {
        const views = 'overview, keys, locks, services, jobs, queues, queue, queue-items, schedules'
        throw new HttpError(404, `view must be ${views}, schedule or shards`)
      }
    }
  }
}

/** Adds the freshness to a view. Counting unknown keys gives zeros, which become null. */
function marked(view: Views[keyof Views], { freshness }: Standing): object {
  if (freshness !== 'unknown' || 'freshness' in view) return { ...view, freshness }
  const fields = Object.entries(view).map(([name, one]) => [name, one === 0 ? null : one])
  return { ...Object.fromEntries(fields), freshness }
}

function statusOf(error: unknown): number {
  if (error instanceof HttpError) return error.status
  if (!(error instanceof QuorateError)) return 500
  return error.code === 'ERR_QUORATE_NO_SCHEDULER' ? 409 : 400
}
