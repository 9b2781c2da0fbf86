/**
 * Notices when a peer with `host: 'lan'` needs another address. It polls, because Node has no event for
 * that. While the machine is on no LAN, the sockets stay: they work again if the address returns.
 */
import type { Clock } from '@quorate/kernel'
import { repeat } from '../time/repeat.ts'
import type { InterfaceTable } from './interfaces.ts'
import { chooseLanAddress } from './lan-address.ts'
import { noLanWarning } from './lan-wait.ts'

const pollMs = 500

/** A lasting problem is reported once a minute. */
const pollsPerWarning = 120

export interface FollowLanOptions {
  readonly interfaces: readonly string[]
  /** The IP address that the peer listens on at first. */
  readonly host: string
  readonly clock: Clock
  readonly table: () => InterfaceTable | undefined
  /** If it rejects, the peer has kept its address. Calls never overlap. */
  readonly move: (host: string) => Promise<void>
  /** Called at each poll that leaves the peer without a usable address. */
  readonly offline: () => void
  readonly warn: (error: Error) => void
}

/** Returns a function that stops the polling, and waits for a move that has begun. */
export function followLan(options: FollowLanOptions): () => Promise<void> {
  const { interfaces, clock, move, offline, warn } = options
  let current = options.host
  let polling: Promise<void> | undefined
  let problem = { text: '', polls: 0 }
  const report = (error: Error): void => {
    offline()
    if (error.message !== problem.text) problem = { text: error.message, polls: 0 }
    if (problem.polls++ % pollsPerWarning === 0) warn(error)
  }
  const poll = async (): Promise<void> => {
    const table = options.table()
    const host = table === undefined ? current : chooseLanAddress({ interfaces, current, table })
    if (host === undefined) return report(noLanWarning(interfaces, table))
    if (host !== current) {
      await move(host)
      warn(new Error(`this peer has moved from ${current} to ${host}, which ends its session`))
      current = host
    }
    problem.polls = 0
  }
  const stop = repeat(clock, [pollMs], () => {
    polling = poll().catch((cause: Error) => {
      const text = `this peer cannot use the machine's new address, and keeps trying: ${cause.message}`
      report(new Error(text, { cause }))
    })
    return polling
  })
  return async () => {
    stop()
    await polling
  }
}
