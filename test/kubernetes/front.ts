/** A proxy before the API server, which counts, delays or refuses the pods' lists. */
import { once } from 'node:events'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { createServer, request, type Server } from 'node:https'
import type { AddressInfo } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { apiHost, apiPort } from './network.ts'
import type { Service } from './service.ts'

export class Front {
  /** When each list arrived, and the bytes of its answer. */
  readonly lists: { readonly at: number; bytes: number }[] = []
  delayMs = 0
  /** If set, lists get status 429 with this `Retry-After`. */
  retryAfterSeconds: number | undefined
  readonly #server: Server
  readonly #authority: string

  /** The pods that start from now on use the proxy. */
  static async before(service: Service): Promise<Front> {
    const front = new Front(service)
    await once(front.#server.listen(0, apiHost), 'listening')
    const { port } = front.#server.address() as AddressInfo
    service.kubelet.beforeStart = async (pod) => pod.useApiPort(port)
    return front
  }

  constructor({ plane }: Service) {
    const { cert, key, authority } = plane.certificate
    this.#authority = authority
    this.#server = createServer({ cert, key }, (asked, answer) => void this.#pass(asked, answer))
  }

  [Symbol.dispose](): void {
    this.#server.close()
    this.#server.closeAllConnections()
  }

  async #pass({ url: path, headers }: IncomingMessage, answer: ServerResponse): Promise<void> {
    const list = { at: monotonicMs(), bytes: 0 }
    if (!path?.includes('watch=')) {
      this.lists.push(list)
      if (this.retryAfterSeconds !== undefined)
        return void answer.writeHead(429, { 'retry-after': `${this.retryAfterSeconds}` }).end()
      await delay(this.delayMs)
    }
    if (answer.destroyed) return
    const trust = { ca: this.#authority, allowPartialTrustChain: true, servername: '' }
    const sent = request({ host: apiHost, port: apiPort, path, headers, ...trust }, (response) => {
      answer.writeHead(response.statusCode ?? 502).flushHeaders()
      response.on('data', (chunk: Buffer) => {
        list.bytes += chunk.length
      })
      response.on('error', () => answer.destroy()).pipe(answer)
    })
    answer.on('close', () => sent.destroy())
    sent.on('error', () => answer.destroy()).end()
  }
}
