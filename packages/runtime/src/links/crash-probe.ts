/**
 * Checks whether anything listens at an address, which is half of the evidence for a crash. If the
 * process is gone, its host's kernel refuses both TCP and UDP at once. If the process is only
 * stopped, the kernel accepts TCP and ignores UDP. The address counts as refused only if both are.
 */

import { createSocket } from 'node:dgram'
import { connect, isIP, type Socket } from 'node:net'
import { type Address, parseAddress } from '@quorate/kernel'
import { clearTimeout, setImmediate, setTimeout } from '../time/real-time.ts'

/** A refusal comes within milliseconds. A slower result proves nothing. */
const probeTimeoutMs = 250

/** A listener that keeps a connection this long is alive: a dead process's sockets close sooner. */
const keptMs = 25

/** A listener that drops this many connections in a row is alive and rejecting them. */
const maxTcpTries = 8

export interface Patience {
  /** @default 250 */
  readonly timeoutMs?: number
  /** The longest pause between two datagrams. @default no limit */
  readonly maxPauseMs?: number
  /** Ends the probe, with the result false. */
  readonly signal?: AbortSignal
}

/** Receives a probe's result once, unless the probe was ended first. */
type Report = (refused: boolean) => void
type End = () => void

/**
 * Resolves to true only if both TCP and UDP are refused at the address, and to false as soon as one
 * is not. The code is kept short because it runs cold, right after a crash.
 */
export function isRefused(address: Address, patience: Patience = {}): Promise<boolean> {
  const { timeoutMs = probeTimeoutMs, maxPauseMs = Number.POSITIVE_INFINITY, signal } = patience
  const target = parseAddress(address)
  if (target === undefined || isIP(target.host) === 0) return Promise.resolve(false)
  const { host, port } = target
  return new Promise((resolve) => {
    const ends: End[] = []
    let refusals = 0
    const report: Report = (refused) => {
      if (refused && ++refusals < 2) return
      clearTimeout(timer)
      for (const end of ends) end()
      resolve(refused)
    }
    const timer = setTimeout(report, timeoutMs, false)
    signal?.addEventListener('abort', () => report(false), { once: true })
    ends.push(probeTcp(host, port, report))
    ends.push(probeUdp(host, port, maxPauseMs, report))
  })
}

/**
 * The kernel of a dying process still accepts connections and resets them a moment later, so the
 * probe retries after a reset. A live peer keeps the connection open and waits for data.
 */
function probeTcp(host: string, port: number, report: Report): End {
  let tries = 0
  let socket: Socket | undefined
  let keeping: NodeJS.Timeout | undefined
  const end = () => {
    clearTimeout(keeping)
    socket?.destroy()
    socket = undefined
  }
  const answer = (refused: boolean) => {
    end()
    report(refused)
  }
  const ask = () => {
    end()
    if (tries++ === maxTcpTries) return report(false)
    const asked = connect({ host, port })
    socket = asked
    let isAccepted = false
    const dropped = () => {
      if (socket === asked) ask()
    }
    const kept = () => {
      if (socket === asked) answer(false)
    }
    asked.on('error', (error) => {
      // The connection was accepted and reset. The reset can arrive before the `connect` event.
      if (isAccepted || isReset(error)) dropped()
      else if (socket === asked) answer(isRefusal(error))
    })
    asked.once('end', dropped)
    asked.once('connect', () => {
      isAccepted = true
      // After a stall, timers run before this process reads what has arrived meanwhile.
      keeping = setTimeout(() => setImmediate(kept), keptMs)
      // A paused socket would not emit `end`.
      asked.resume()
    })
  }
  ask()
  return end
}

function probeUdp(host: string, port: number, maxPauseMs: number, report: Report): End {
  const family = isIP(host) === 6 ? 6 : 4
  const socket = createSocket({
    type: family === 6 ? 'udp6' : 'udp4',
    lookup: (name, _options, callback) => callback(null, name, family),
  })
  let isOver = false
  let sending: NodeJS.Timeout | undefined
  const end = () => {
    if (isOver) return
    isOver = true
    clearTimeout(sending)
    socket.close()
  }
  const answer = (refused: boolean) => {
    if (isOver) return
    end()
    report(refused)
  }
  // A connected socket sees the refusal as an error on its next operation. The kernel closes a
  // dying process's sockets one by one, so a datagram can be lost in a socket that is about to
  // close. Resend after 1 ms, 2 ms, 4 ms and so on.
  const send = (nextMs: number) => {
    socket.send(new Uint8Array(1), (error) => {
      if (error !== null && error !== undefined) answer(isRefusal(error))
    })
    sending = setTimeout(send, nextMs, Math.min(2 * nextMs, maxPauseMs))
  }
  socket.on('error', (error) => answer(isRefusal(error)))
  // Any answer shows that a process is listening.
  socket.on('message', () => answer(false))
  const onConnect: (error?: Error) => void = (error) => {
    if (isOver) return
    // An error here comes from the local system and says nothing about the other side.
    if (error === undefined) send(1)
    else answer(false)
  }
  socket.connect(port, host, onConnect)
  return end
}

function isRefusal(error: Error): boolean {
  return 'code' in error && error.code === 'ECONNREFUSED'
}

function isReset(error: Error): boolean {
  return 'code' in error && error.code === 'ECONNRESET'
}
