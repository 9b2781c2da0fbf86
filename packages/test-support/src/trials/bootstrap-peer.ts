/**
 * One process of a bootstrap trial. It loads its modules, waits for the order to start, and reports
 * when it is ready. On request it reports which cluster it belongs to.
 */
import process from 'node:process'
import { createPeer, type Peer, type PeerOptions } from 'quorate'
import { monotonicMs } from '../monotonic.ts'
import { report } from '../processes/parent.ts'

export type Order =
  { readonly type: 'start'; readonly options: PeerOptions } | { readonly type: 'look' }

/** A peer's status. `founding` has its bootstrap counters, which show why a peer is not ready. */
export interface PeerStatus {
  readonly cluster: string | undefined
  readonly leader: string | undefined
  readonly term: number
  readonly founding: Readonly<Record<string, number>>
}

export type ChildMessage =
  | { readonly type: 'loaded' }
  | { readonly type: 'ready'; readonly at: number }
  | { readonly type: 'status'; readonly status: PeerStatus }

let peer: Peer | undefined
process.on('message', (order: Order) => {
  if (order.type === 'start') void start(order.options)
  else report<ChildMessage>({ type: 'status', status: status() })
})
report<ChildMessage>({ type: 'loaded' })

async function start(options: PeerOptions): Promise<void> {
  peer = await createPeer(options)
  await peer.ready()
  report<ChildMessage>({ type: 'ready', at: monotonicMs() })
}

function status(): PeerStatus {
  const inspected = peer?.inspect() as
    | { cluster: { id?: string }; marks: Record<string, number> }
    | undefined
  const marks = Object.entries(inspected?.marks ?? {})
  return {
    cluster: inspected?.cluster.id,
    leader: peer?.leader?.id,
    term: peer?.term ?? 0,
    founding: Object.fromEntries(marks.filter(([mark]) => mark.startsWith('founding-'))),
  }
}
