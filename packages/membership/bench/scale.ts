/**
 * Measures detection time and network load in simulated groups of 10, 100 and 1,000 members that
 * lose 1 % and 5 % of their datagrams. The table gives the seconds from a crash until the first
 * member, and all members, declare it dead: the median of four crashes, and the slowest.
 *
 * `npm run bench -- scale` runs all sizes and `--members 100` runs one. `--stalls 10` instead
 * simulates ten members for ten hours, with one stalling for 1.5 s every minute.
 */
import { parseArgs } from 'node:util'
import { encode } from '../src/wire/wire.ts'
import { Network, type Peer } from '../test/support/network.ts'

const seed = 20_261

const cluster = 'production-orders'

/** The offset of the message tag in this cluster's packets, and the tag of a gossip message. */
const messageAt = 2 + (2 + cluster.length) + (2 + idOf(0).length)
const gossipTag = 0x52

/** Load is measured during a quiet period. The crashes follow one at a time. */
const quietMs = 30_000
const crashes = 4
const crashEveryMs = 12_000

/** Opening a link takes this many sequential packets, each retransmitted if lost. */
const packetsPerDial = 8
const resentAfterMs = 200

/** Ids and names have realistic lengths, because load is measured in bytes. */
function idOf(n: number): string {
  return `12D3KooW${String(n).padStart(44, 'x')}`
}

/** Returns a group whose members know each other and have almost no gossip left. */
function settled(members: number): Network {
  const network = new Network({ seed })
  const peers = Array.from({ length: members }, (_, n) =>
    network.add(idOf(n), {
      cluster,
      name: `orders-${n}`,
      address: `10.0.${n >> 8}.${n & 255}:7400`,
    }),
  )
  introduceAll(peers)
  // Every member already has these updates, so skip their delivery to save time.
  let gossiped: number
  network.intercept = (_from, _to, bytes) => {
    const isGossip = bytes[messageAt] === gossipTag
    if (isGossip) gossiped++
    return isGossip
  }
  do {
    gossiped = 0
    network.run(5_000)
  } while (gossiped > 0)
  network.intercept = () => false
  network.streamPasses = () => true
  network.streamMs = () => dialMs(network)
  network.run(5_000)
  return network
}

function dialMs({ random, faults }: Network): number {
  let ms = packetsPerDial
  for (let packet = 0; packet < packetsPerDial; packet++) {
    if (random.next() < faults.loss) ms += resentAfterMs
  }
  return ms
}

function introduceAll(peers: readonly Peer[]): void {
  for (const from of peers) {
    const self = from.machine.get(from.id)
    if (self === undefined) throw new Error('a member must be in its own view')
    const updates = [{ member: self, accuser: undefined, isCrash: false }]
    const message = { type: 'gossip' } as const
    const bytes = encode({ cluster, from: from.id, message, updates })
    for (const to of peers) {
      if (to !== from) to.input({ type: 'stream', from: from.id, bytes })
    }
  }
}

interface Row {
  readonly members: number
  readonly loss: number
  readonly firstMs: number[]
  readonly allMs: number[]
  readonly falseDeaths: number
  readonly bytesPerSecond: number
  readonly datagramsPerSecond: number
}

function measure(network: Network, members: number, loss: number): Row {
  network.faults = { ...network.faults, loss }
  for (const peer of network.up) peer.events.length = 0
  const load = loadOf(network)
  const crashed = new Set<string>()
  const firstMs: number[] = []
  const allMs: number[] = []
  for (let crash = 0; crash < crashes; crash++) {
    const { id, at } = crashOne(network)
    crashed.add(id)
    network.run(crashEveryMs)
    const heardMs = network.up
      .map((peer) => peer.events.find((event) => event.id === id && event.change === 'dead'))
      .map((event) => (event === undefined ? Number.POSITIVE_INFINITY : event.at - at))
    firstMs.push(Math.min(...heardMs))
    allMs.push(Math.max(...heardMs))
  }
  const falseDeaths = network.up
    .flatMap(({ events }) => events)
    .filter(({ id, change }) => change === 'dead' && !crashed.has(id)).length
  return { members, loss, firstMs, allMs, falseDeaths, ...load }
}

/** Measures what the average member sends while idle. */
function loadOf(network: Network): Pick<Row, 'bytesPerSecond' | 'datagramsPerSecond'> {
  const peers = network.up
  const sent = () => ({
    bytes: peers.reduce((sum, { bytesSent }) => sum + bytesSent, 0),
    packets: peers.reduce((sum, { packetsSent }) => sum + packetsSent, 0),
  })
  const before = sent()
  network.run(quietMs)
  const after = sent()
  const memberSeconds = (peers.length * quietMs) / 1_000
  return {
    bytesPerSecond: (after.bytes - before.bytes) / memberSeconds,
    datagramsPerSecond: (after.packets - before.packets) / memberSeconds,
  }
}

function crashOne(network: Network): { id: string; at: number } {
  const peers = network.up
  const peer = peers[Math.floor(network.random.next() * peers.length)] as Peer
  peer.crash()
  return { id: peer.id, at: network.now }
}

/** Stalls one member for 1.5 s each minute. */
function stalls(hours: number): void {
  const network = settled(10)
  network.faults = { ...network.faults, loss: 0.05 }
  for (const peer of network.up) peer.events.length = 0
  for (let minute = 0; minute < hours * 60; minute++) {
    const peers = network.up
    const paused = peers[Math.floor(network.random.next() * peers.length)] as Peer
    paused.pause(1_500)
    network.run(60_000)
  }
  const suspicions = network.changes('suspect').length
  const deaths = network.changes('dead').length
  console.log(`${hours} simulated hours, 10 members, 5 % loss, a stall of 1.5 s every minute:`)
  console.log(`${suspicions} suspicions, ${deaths} false deaths.`)
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN
}

function seconds(ms: number): string {
  return (ms / 1_000).toFixed(2)
}

function print(row: Row): void {
  const cells = [
    row.members,
    `${row.loss * 100} %`,
    seconds(median(row.firstMs)),
    seconds(median(row.allMs)),
    seconds(Math.max(...row.allMs)),
    row.falseDeaths,
    row.datagramsPerSecond.toFixed(1),
    row.bytesPerSecond.toFixed(0),
  ]
  console.log(`| ${cells.join(' | ')} |`)
}

const { values } = parseArgs({
  options: { members: { type: 'string', multiple: true }, stalls: { type: 'string' } },
})
if (values.stalls !== undefined) {
  stalls(Number(values.stalls))
} else {
  console.log('| members | loss | first | all | slowest | false deaths | datagrams/s | bytes/s |')
  console.log('| --- | --- | --- | --- | --- | --- | --- | --- |')
  for (const members of (values.members ?? ['10', '100', '1000']).map(Number)) {
    let network = settled(members)
    for (const loss of [0.01, 0.05]) {
      print(measure(network, members, loss))
      // A few earlier crashes do not affect a large group, so it is reused.
      if (members <= 100) network = settled(members)
    }
  }
}
