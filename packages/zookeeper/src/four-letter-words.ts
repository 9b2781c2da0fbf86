/** ZooKeeper's monitoring commands. A client sends one in place of the first frame's length. */
import { putText, tokenOf } from '@quorate/kernel'
import type { Context } from './connections/context.ts'

/** The gateway, as these commands see it. */
export interface Monitored {
  readonly context: Context
  readonly connectionCount: number
  readonly watches: { readonly size: number }
}

/** Clients choose their features by this version. */
const version = '3.8.0-quorate'
const notServing = 'This ZooKeeper instance is not currently serving requests\n'

const words: Record<string, (gateway: Monitored) => string> = {
  ruok: () => 'imok',
  isro: ({ context }) => (context.options.peer.isSessionHeld ? 'rw' : 'null'),
  envi: () => `Environment:\nzookeeper.version=${version}\n`,
  srvr: (gateway) => summary(gateway, ''),
  // The list of clients stays empty, because these commands need no credential.
  stat: (gateway) => summary(gateway, 'Clients:\n\n'),
  mntr: metrics,
}

/** Returns the reply if these four bytes, read as a number, are a known word. */
export function answerWord(first: number, gateway: Monitored): Uint8Array | undefined {
  const word = String.fromCharCode(...[24, 16, 8, 0].map((shift) => (first >>> shift) & 0xff))
  const text = Object.hasOwn(words, word) ? words[word]?.(gateway) : undefined
  if (text === undefined) return undefined
  const bytes = new Uint8Array(text.length)
  putText(text, bytes)
  return bytes
}

function summary({ context, connectionCount }: Monitored, clients: string): string {
  if (!context.options.peer.isSessionHeld) return notServing
  const { epoch, tree } = context.replica
  const lines = [
    `Received: ${context.received}`,
    `Sent: ${context.sent}`,
    `Connections: ${connectionCount}`,
    `Outstanding: ${context.outstanding}`,
    `Zxid: 0x${tokenOf(epoch, tree.revision).toString(16)}`,
    `Mode: ${modeOf(context)}`,
    `Node count: ${tree.size}`,
  ]
  return `Zookeeper version: ${version}\n${clients}${lines.join('\n')}\n`
}

function metrics({ context, connectionCount, watches }: Monitored): string {
  if (!context.options.peer.isSessionHeld) return notServing
  const { tree, records, leases } = context.replica
  const values = {
    version,
    server_state: modeOf(context),
    packets_received: context.received,
    packets_sent: context.sent,
    num_alive_connections: connectionCount,
    outstanding_requests: context.outstanding,
    znode_count: tree.size,
    watch_count: watches.size,
    global_sessions: leases.size,
    approximate_data_size: tree.bytes + records.bytes,
  }
  const closed = [...context.closed].map(([why, count]) => [
    `closed_${why.replaceAll('-', '_')}`,
    count,
  ])
  return [...Object.entries(values), ...closed]
    .map(([name, value]) => `zk_${name}\t${value}\n`)
    .join('')
}

function modeOf({ options }: Context): string {
  return options.peer.cluster.election.role === 'leader' ? 'leader' : 'follower'
}
