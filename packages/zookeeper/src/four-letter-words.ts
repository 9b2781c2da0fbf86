/** ZooKeeper's monitoring commands. A client sends one in place of the first frame's length. */
import { putText } from '@quorate/kernel'

export interface Figures {
  readonly isServing: boolean
  readonly isLeader: boolean
  readonly connections: number
  readonly received: number
  readonly sent: number
  readonly outstanding: number
  readonly closed: ReadonlyMap<string, number>
  readonly zxid: bigint
  readonly nodes: number
  readonly bytes: number
  readonly watches: number
  readonly sessions: number
}

/** Clients choose their features by this version. */
const version = '3.8.0-quorate'
const notServing = 'This ZooKeeper instance is not currently serving requests\n'

const words: Record<string, (figures: Figures) => string> = {
  ruok: () => 'imok',
  isro: ({ isServing }) => (isServing ? 'rw' : 'null'),
  envi: () => `Environment:\nzookeeper.version=${version}\n`,
  srvr: (figures) => summary(figures, ''),
  // The list of clients stays empty, because these commands need no credential.
  stat: (figures) => summary(figures, 'Clients:\n\n'),
  mntr: (figures) => (figures.isServing ? metrics(figures) : notServing),
}

/** Returns the reply if these four bytes, read as a number, are a known word. */
export function answerWord(first: number, figures: () => Figures): Uint8Array | undefined {
  const word = String.fromCharCode(...[24, 16, 8, 0].map((shift) => (first >>> shift) & 0xff))
  const text = Object.hasOwn(words, word) ? words[word]?.(figures()) : undefined
  if (text === undefined) return undefined
  const bytes = new Uint8Array(text.length)
  putText(text, bytes)
  return bytes
}

function summary(figures: Figures, clients: string): string {
  if (!figures.isServing) return notServing
  const lines = [
    `Received: ${figures.received}`,
    `Sent: ${figures.sent}`,
    `Connections: ${figures.connections}`,
    `Outstanding: ${figures.outstanding}`,
    `Zxid: 0x${figures.zxid.toString(16)}`,
    `Mode: ${modeOf(figures)}`,
    `Node count: ${figures.nodes}`,
  ]
  return `Zookeeper version: ${version}\n${clients}${lines.join('\n')}\n`
}

function metrics(figures: Figures): string {
  const values = {
    version,
    server_state: modeOf(figures),
    packets_received: figures.received,
    packets_sent: figures.sent,
    num_alive_connections: figures.connections,
    outstanding_requests: figures.outstanding,
    znode_count: figures.nodes,
    watch_count: figures.watches,
    global_sessions: figures.sessions,
    approximate_data_size: figures.bytes,
  }
  const closed = [...figures.closed].map(([why, count]) => [
    `closed_${why.replaceAll('-', '_')}`,
    count,
  ])
  return [...Object.entries(values), ...closed]
    .map(([name, value]) => `zk_${name}\t${value}\n`)
    .join('')
}

function modeOf({ isLeader }: Figures): string {
  return isLeader ? 'leader' : 'follower'
}
