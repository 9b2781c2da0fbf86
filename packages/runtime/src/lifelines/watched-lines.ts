/**
 * The voter's ends of lifelines. They arrive at the peer's own port, and start with a token that the
 * voter has offered on an authenticated link. Every other connection goes on to libp2p and its limits.
 */
import type { Socket } from 'node:net'
import { type Address, type LifelineInput, parseAddress } from '@quorate/kernel'
import { clearTimeout, setImmediate, setTimeout } from '../time/real-time.ts'
import { keepAliveMs, lineName, plainHost, resetLine } from './line.ts'

/** Beyond this many silent connections, or this time, the oldest goes on to libp2p. */
export const maxUndecided = 128
const undecidedMs = 1_000

/** The same for hosts that were offered a token. A holder sends it when its main thread is free. */
export const maxAwaited = 512
const awaitedMs = 10_000

export class WatchedLines {
  handle: (input: LifelineInput) => void = () => {}
  readonly #pairs = new Map<string, Socket[]>()
  /** The tokens that still admit a line, each with its holder's host. */
  readonly #offered = new Map<string, string | undefined>()
  /** The connections that have sent nothing yet, each with the function that passes it on. */
  readonly #undecided = new Map<Socket, () => void>()
  /** The same for the hosts in `#offered`, whose lines no other host can displace. */
  readonly #awaited = new Map<Socket, () => void>()

  watch(token: string, holder?: Address): void {
    this.#pairs.set(token, [])
    this.#offered.set(token, holder && machineOf(parseAddress(holder)?.host))
  }

  drop(token: string): void {
    for (const line of this.#pairs.get(token) ?? []) resetLine(line)
    this.#pairs.delete(token)
    this.#offered.delete(token)
  }

  /** A listener closes only after all of its connections. */
  dropAll(): void {
    for (const token of this.#pairs.keys()) this.drop(token)
    for (const socket of [...this.#undecided.keys(), ...this.#awaited.keys()]) socket.destroy()
  }

  /** Keeps a new connection if it is a line, and otherwise calls `pass` with nothing consumed. */
  readonly screen = (socket: Socket, pass: () => void): void => {
    if (this.#offered.size === 0) return pass()
    const isAwaited = [...this.#offered.values()].includes(machineOf(socket.remoteAddress))
    const silent = isAwaited ? this.#awaited : this.#undecided
    if (silent.size >= (isAwaited ? maxAwaited : maxUndecided)) silent.values().next().value?.()
    const decide = () => {
      clearTimeout(timer)
      silent.delete(socket)
      socket.off('data', onData).off('close', decide)
    }
    const passOn = (chunk?: Buffer) => {
      decide()
      if (socket.destroyed) return
      socket.pause()
      if (chunk !== undefined) socket.unshift(chunk)
      pass()
      // libp2p installs the limits for strangers a few promises later.
      setImmediate(() => socket.resume())
    }
    const onData = (chunk: Buffer) => {
      const token = chunk.toString('latin1')
      if (!this.#offered.has(token)) return passOn(chunk)
      decide()
      this.#accept(token, socket)
    }
    const timer = setTimeout(() => passOn(), isAwaited ? awaitedMs : undecidedMs).unref()
    silent.set(socket, passOn)
    socket.on('error', () => {})
    socket.on('data', onData).on('close', decide)
  }

  #accept(token: string, socket: Socket): void {
    if (this.#pairs.get(token)?.push(socket) === 2) this.#offered.delete(token)
    const line = lineName(socket, 'voter')
    const report = (event: 'accepted' | 'closed' | 'reset' | 'broken') => {
      if (this.#pairs.has(token)) this.handle({ type: 'lifeline', token, event, line })
    }
    // An answer to a FIN would treat the two lines differently.
    socket.allowHalfOpen = true
    socket.unref().setKeepAlive(true, keepAliveMs)
    // libuv can report a reset that follows data as a FIN, so any data must void the pair.
    socket.on('data', () => report('broken'))
    socket.on('end', () => report('closed'))
    socket.on('error', ({ code }: NodeJS.ErrnoException) =>
      report(code === 'ECONNRESET' ? 'reset' : 'broken'),
    )
    socket.write('..')
    report('accepted')
  }
}

/** A peer that listens on 127.0.0.2 dials from 127.0.0.1. */
function machineOf(host: string | undefined): string {
  return plainHost(host).replace(/^127\..*/, '127.0.0.1')
}
