/** The worker's side of the channel to the tour. Without a tour, events go to the terminal. */
import type { Peer } from 'quorate'
import type { WorkerEvent, WorkerMessage } from '../messages.ts'
import { monotonicMs } from '../monotonic.ts'

export function emitEvent(event: WorkerEvent): void {
  const at = monotonicMs()
  if (process.send === undefined) console.log(JSON.stringify(event))
  else send({ at, event })
}

/** Ignores send errors: a message may be lost while the tour is exiting. */
export function send(reported: WorkerMessage): void {
  if (process.connected) process.send?.(reported, undefined, undefined, () => {})
}

/** Reports this peer's events, and stops the peer on Ctrl-C or when the tour ends. */
export function report(peer: Peer): void {
  emitEvent({ type: 'started', name: peer.name, address: peer.address })
  peer.on('leader:change', ({ leader, term }) => {
    emitEvent({ type: 'leader', leader: leader?.name, term })
  })
  for (const change of ['join', 'suspect', 'alive', 'dead', 'leave'] as const) {
    peer.on(`member:${change}`, ({ member }) => {
      emitEvent({ type: 'member', change, member: member.name })
    })
  }
  for (const change of ['open', 'suspend', 'resume', 'expire'] as const) {
    peer.on(`session:${change}`, () => emitEvent({ type: 'session', change }))
  }
  peer.on('refused', ({ reason }) => emitEvent({ type: 'refused', text: reason }))
  peer.on('fatal', ({ error }) => emitEvent({ type: 'problem', text: String(error) }))

  const stop = () => void peer.stop().then(() => process.exit())
  process.once('SIGINT', stop)
  process.once('SIGTERM', stop)
  process.once('disconnect', () => process.exit())
  // The tour may have died while this process was starting.
  if (process.send !== undefined && !process.connected) process.exit()
}
