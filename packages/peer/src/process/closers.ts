/** The option `stopOnSignal.close`: closes the application's servers before the drain. */
import type { Server } from 'node:http'
import { realTime } from '../async/real-time.ts'
import type { Closer } from '../options/peer-options.ts'
import { KeepAlive } from './keep-alive.ts'

const maxIdleGraceMs = 500

export class Closers {
  readonly #closers: readonly Closer[]
  readonly #warn: (text: string, fields?: object) => void
  readonly #keepAlive: KeepAlive

  constructor(closers: readonly Closer[], warn: (text: string, fields?: object) => void) {
    this.#closers = closers
    this.#warn = warn
    this.#keepAlive = new KeepAlive(closers.filter((one) => typeof one !== 'function') as Server[])
  }

  /** Closes one after the other. After `limitMs`, it calls the rest without waiting. Never rejects. */
  async close(limitMs: number): Promise<void> {
    const late = Promise.withResolvers<'late'>()
    const timer = realTime.setTimeout(() => late.resolve('late'), limitMs)
    this.#keepAlive.end(Math.min(maxIdleGraceMs, limitMs / 4))
    let isLate = false
    for (const [i, closer] of this.#closers.entries()) {
      const name = `stopOnSignal.close[${i}]`
      const closed = closeOne(closer).catch((err: unknown) => {
        const reason = err instanceof Error ? ` (${err.message})` : ''
        this.#warn(`${name} failed${reason}, and the shutdown goes on`, { err })
      })
      if (isLate || (await Promise.race([closed, late.promise])) !== 'late') continue
      isLate = true
      const advice = 'end long requests, streams and WebSockets first, or raise drainMs'
      this.#warn(`${name} has not closed within ${limitMs} ms, so the drain begins; ${advice}`)
    }
    realTime.clearTimeout(timer)
  }

  stop(): void {
    this.#keepAlive.stop()
  }
}

async function closeOne(closer: Closer): Promise<void> {
  await (typeof closer === 'function' ? closer() : closeServer(closer as Server))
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
