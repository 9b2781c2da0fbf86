/** The option `stopOnSignal.close`: closes the application's servers before the drain. */
import type { Server } from 'node:http'
import { realTime } from '../async/real-time.ts'
import { withinOn } from '../async/within.ts'
import type { Closer } from '../options/peer-options.ts'
import { callInOrder, type OpenCalls, type Warn } from './call-in-order.ts'
import { KeepAlive } from './keep-alive.ts'
import { Upgrades } from './upgrades.ts'

const maxIdleGraceMs = 500
const maxCloseAnswerMs = 4_000

/** The time for the answer to a request whose job the drain has just aborted. */
const lastAnswerMs = 500

const shorten = 'shorten its requests or its work, or raise drainMs'

export class Closers {
  readonly #closers: readonly Closer[]
  readonly #warn: Warn
  readonly #keepAlive: KeepAlive
  readonly #upgrades = new Upgrades()
  #open: OpenCalls = new Map()

  constructor(closers: readonly Closer[], warn: Warn) {
    this.#closers = closers
    this.#warn = warn
    this.#keepAlive = new KeepAlive(closers.filter((one) => typeof one !== 'function') as Server[])
  }

  /** Closes one after the other. After `limitMs`, it calls the rest without waiting. Never rejects. */
  async close(limitMs: number): Promise<void> {
    this.#keepAlive.end(Math.min(maxIdleGraceMs, limitMs / 4))
    // A client can take twice this time, which must still end before the limit.
    this.#upgrades.end(Math.min(maxCloseAnswerMs, limitMs * 0.4))
    const functions = this.#closers.map((one) =>
      typeof one === 'function' ? one : () => this.#closeServer(one as Server),
    )
    const lateText = () =>
      `has not closed within ${limitMs} ms, so the drain begins, and requests in progress can take no further lock; ${this.advice(shorten)}`
    this.#open = await callInOrder('close', functions, { limitMs, lateText, warn: this.#warn })
  }

  /** Waits up to `limitMs` for the entries that `close` has left open. */
  async finish(limitMs: number): Promise<void> {
    await withinOn(realTime, limitMs, Promise.all(this.#open.values()))
    for (const name of this.#open.keys()) {
      this.#warn(
        `${name} is still open at the drain's deadline, and will be cut off; ${this.advice(shorten)}`,
      )
    }
  }

  /** Ends the connections that have had their time. A framework's `close()` would wait for them. */
  cutOff(): void {
    if (this.#open.size > 0) realTime.setTimeout(() => this.#keepAlive.cutOff(), lastAnswerMs)
  }

  /** What to do about a late function. It names streams and WebSockets only if some are open. */
  advice(otherwise: string): string {
    const open = this.#keepAlive.streams + this.#upgrades.unclosed
    if (open === 0) return otherwise
    return `the application has not ended ${open} of its streams and WebSockets; end those in stopOnSignal.close before their server, or raise drainMs`
  }

  stop(): void {
    this.#keepAlive.stop()
    this.#upgrades.stop()
  }

  async #closeServer(server: Server): Promise<void> {
    const { port } = Object(server.address?.())
    await closeServer(server)
    // For `localhost`, Fastify has a second server on the other address, which it closes only now.
    if (port !== undefined) await this.#keepAlive.ended(port)
  }
}

/** A server that does not listen counts as closed. */
function closeServer(server: Server): Promise<unknown> {
  // The application may be about to listen, because `ready()` can still resolve.
  server.once('listening', () => server.close())
  // `close()` calls this method at once. `KeepAlive` calls it when no request or response is cut off.
  const { closeIdleConnections } = server
  server.closeIdleConnections = () => {}
  const closed = new Promise((resolve) => server.close(resolve))
  server.closeIdleConnections = closeIdleConnections
  return closed
}
