/**
 * A peer of the failover benchmark. It timestamps events on the clock that all processes share, and
 * reports them only when asked, so that nothing but the peer runs during a measurement.
 */

import { economyTiming, lanTiming, type NetworkInput } from '@quorate/kernel'
import { openPorts } from '@quorate/runtime'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { report } from '@quorate/test-support/processes/parent'
import { onPorts, Peer } from 'quorate'
import type { LeaderMessage } from './cluster-peer.ts'

/** An event recorded at one peer. `peer` is the peer that the event is about. */
export interface RecordedEvent {
  readonly at: number
  readonly what: 'closed' | 'refused' | 'accepted' | 'leader' | 'acknowledged'
  readonly peer: string
  readonly term: number
}

export type PeerRequest =
  | { readonly type: 'write' }
  | { readonly type: 'rest' }
  /** Requests all events since this time. The answer waits for a write acknowledged after it. */
  | { readonly type: 'noted'; readonly since: number; readonly laterThanTerm: number }

export type PeerMessage =
  | LeaderMessage
  /** The number of writes acknowledged since `write`. */
  | { readonly type: 'wrote'; readonly count: number }
  | { readonly type: 'noted'; readonly noted: readonly RecordedEvent[] }

const [cluster = '', name = '', expect = '5', given, preset] = process.argv.slice(2)
const timing = preset === 'economy' ? economyTiming : lanTiming
const transport = given === 'quic' ? 'quic' : 'tcp'
const warmWrites = 200
const writeEveryMs = 2
const value = new Uint8Array(100)
const keptNotes = 20_000

let noted: RecordedEvent[] = []
let isWriting = false
let waiting: Extract<PeerRequest, { type: 'noted' }> | undefined

const listen = { host: '127.0.0.1', port: 0 }
const ports = await openPorts({ cluster, listen, transport, discovery: { lan: true, seeds: [] } })
const open = ports.open.bind(ports)
const observed = Object.assign(ports, {
  open: (handle: (input: NetworkInput) => void) => {
    open((input) => {
      noteInput(input)
      handle(input)
    })
  },
})
const bootstrap = { expect: Number(expect) }
const logger = { debug() {}, info() {}, warn() {}, error: console.error }
const settings = { cluster, name, transport, timing, bootstrap, logger } as const
const peer = new Peer(onPorts(observed, settings), settings)

process.on('message', (asked: PeerRequest) => {
  if (asked.type === 'write') write()
  else if (asked.type === 'rest') isWriting = false
  else {
    waiting = asked
    answer()
  }
})
peer.on('leader:change', ({ leader, term }) => {
  note('leader', leader?.id ?? '')
  report<PeerMessage>({ type: 'leader', id: leader?.id, term })
})
await peer.ready()
report<PeerMessage>({ type: 'ready', id: peer.id })

function note(what: RecordedEvent['what'], about: string): void {
  noted.push({ at: monotonicMs(), what, peer: about, term: peer.term })
  if (noted.length > keptNotes) noted = noted.slice(keptNotes / 2)
}

function noteInput(input: NetworkInput): void {
  if (input.type === 'link-closed' && input.by === 'remote') note('closed', input.peer)
  else if (input.type === 'verified') note(input.refused ? 'refused' : 'accepted', input.peer)
}

/** Writes at a fixed interval without waiting for earlier writes, as outside requests would. */
function write(): void {
  isWriting = true
  let acknowledged = 0
  const timer = setInterval(() => {
    if (!isWriting) return clearInterval(timer)
    void submit(() => {
      if (++acknowledged === warmWrites) report<PeerMessage>({ type: 'wrote', count: acknowledged })
    })
  }, writeEveryMs)
}

/** Records each acknowledgement with the time at which the write was submitted. */
async function submit(acknowledged: () => void): Promise<void> {
  const submittedAt = monotonicMs()
  try {
    await peer.state.set('/bench', value)
  } catch {
    return
  }
  note('acknowledged', String(submittedAt))
  acknowledged()
  answer()
}

function answer(): void {
  if (waiting === undefined) return
  const { since, laterThanTerm } = waiting
  const isAfter = (it: RecordedEvent) =>
    it.what === 'acknowledged' && it.term > laterThanTerm && Number(it.peer) > since
  if (isWriting && !noted.some(isAfter)) return
  waiting = undefined
  report<PeerMessage>({ type: 'noted', noted: noted.filter(({ at }) => at >= since) })
}
