/** Opens and closes the gateways of a peer in a worker thread, at the main thread's request. */
import { stoppedError } from '../errors.ts'
import type { OpenGateway, ServerOptions } from '../host/gateway/contract.ts'
import type { Gateways } from '../host/gateway/gateways.ts'
import { deserializeError, type SerializedError, serializeError } from './error-transfer.ts'

/** Without options, it asks to close the gateway. */
export interface GatewayRequest {
  readonly type: 'gateway'
  readonly id: number
  readonly options?: ServerOptions
}

export type GatewayResponse = { readonly type: 'gateway'; readonly id: number } & (
  | { readonly event: 'opened'; readonly address: string }
  | { readonly event: 'failed' | 'warning'; readonly error: SerializedError }
  | { readonly event: 'closed' }
)

interface Call {
  readonly opened: PromiseWithResolvers<string>
  readonly closed: PromiseWithResolvers<void>
  readonly warn: (error: unknown) => void
}

/** The main thread's side. */
export class GatewayCaller {
  readonly #post: (request: GatewayRequest) => void
  readonly #calls = new Map<number, Call>()
  #lastId = 0
  #hasExited = false

  constructor(post: (request: GatewayRequest) => void) {
    this.#post = post
  }

  async open(options: ServerOptions, warn: Call['warn']): Promise<OpenGateway> {
    if (this.#hasExited) throw stoppedError()
    const id = ++this.#lastId
    const call: Call = { opened: Promise.withResolvers(), closed: Promise.withResolvers(), warn }
    this.#calls.set(id, call)
    this.#post({ type: 'gateway', id, options })
    const close = () => {
      this.#post({ type: 'gateway', id })
      return call.closed.promise
    }
    return { address: await call.opened.promise, close }
  }

  onResponse(response: GatewayResponse): void {
    const call = this.#calls.get(response.id)
    if (response.event === 'opened') return call?.opened.resolve(response.address)
    if (response.event === 'warning') return call?.warn(deserializeError(response.error))
    this.#calls.delete(response.id)
    if (response.event === 'closed') call?.closed.resolve()
    else call?.opened.reject(deserializeError(response.error))
  }

  onExit(): void {
    this.#hasExited = true
    for (const { opened, closed } of this.#calls.values()) {
      opened.reject(stoppedError())
      closed.resolve()
    }
    this.#calls.clear()
  }
}

/** The worker thread's side. */
export class GatewayCallee {
  readonly #gateways: Gateways
  readonly #post: (response: GatewayResponse) => void
  readonly #open = new Map<number, OpenGateway>()

  constructor(gateways: Gateways, post: (response: GatewayResponse) => void) {
    this.#gateways = gateways
    this.#post = post
  }

  async onRequest({ type, id, options }: GatewayRequest): Promise<void> {
    if (options === undefined) {
      await this.#open.get(id)?.close()
      this.#open.delete(id)
      return this.#post({ type, id, event: 'closed' })
    }
    const report = (event: 'failed' | 'warning', error: unknown) =>
      this.#post({ type, id, event, error: serializeError(error) })
    try {
      const gateway = await this.#gateways.open(options, (error) => report('warning', error))
      this.#open.set(id, gateway)
      this.#post({ type, id, event: 'opened', address: gateway.address })
    } catch (error) {
      report('failed', error)
    }
  }
}
