/**
 * Checks whether the peer at an address of this machine has ended. A refused connection does not
 * prove that, because a firewall can refuse for a live process. So the system must confirm it: a peer
 * has its UDP port until it ends, and no other socket can bind that port meanwhile. No packet is
 * involved, and the peer may be stalled, of another user, or in another PID namespace.
 */

import { connect, isIP, type Socket } from 'node:net'
import { type Address, parseAddress } from '@quorate/kernel'
import { canBind } from '../datagrams/udp-socket.ts'
import { clearTimeout, delay, setImmediate, setTimeout } from '../time/real-time.ts'

/** A refusal comes within milliseconds. A slower result proves nothing. */
const probeTimeoutMs = 250

/** The kernel closes a dying process's sockets one by one, and other peers check the same port. */
const bindPausesMs = [1, 2, 4, 8, 16, 32, 64]

/** A listener that keeps a connection this long is alive: a dead process's sockets close sooner. */
const keptMs = 25

/** A listener that drops this many connections in a row is alive and rejecting them. */
const maxTcpTries = 8

/** Receives a probe's result once, unless the probe was ended first. */
type Report = (refused: boolean) => void
type End = () => void

/** Whether a connection is refused, and the port is free. This code runs cold, right after a crash. */
export async function isRefused(address: Address, timeoutMs = probeTimeoutMs): Promise<boolean> {
  const target = parseAddress(address)
  if (target === undefined || isIP(target.host) === 0) return false
  const { promise, resolve } = Promise.withResolvers<boolean>()
  const end = probeTcp(target.host, target.port, resolve)
  const timer = setTimeout(resolve, timeoutMs, false)
  const isClosed = await promise
  clearTimeout(timer)
  end()
  return isClosed && (await isPortFree(address))
}

/** Confirms a refusal. Windows lets a socket bind a port that another has on all addresses. */
export async function isPortFree(address: Address): Promise<boolean> {
  const target = parseAddress(address)
  if (target === undefined || process.platform === 'win32') return false
  for (const pauseMs of bindPausesMs) {
    if (await canBind(target.host, target.port)) return true
    await delay(pauseMs, undefined, { ref: false })
  }
  return false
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
      else if (socket === asked) answer(isClosedPort(error))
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

function isClosedPort(error: Error): boolean {
  return 'code' in error && error.code === 'ECONNREFUSED'
}

function isReset(error: Error): boolean {
  return 'code' in error && error.code === 'ECONNRESET'
}
