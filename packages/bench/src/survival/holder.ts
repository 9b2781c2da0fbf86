/** A peer that holds a lock and writes. Usage: `holder.ts OPTIONS`, with the peer's options as JSON. */
import { setTimeout as delay } from 'node:timers/promises'
import { report } from '@quorate/test-support/processes/parent'
import { createPeer, type PeerOptions } from 'quorate'
import { lock } from 'quorate/recipes'

export type Message =
  | { readonly type: 'ready' }
  | {
      readonly type: 'view'
      /** How many times this peer has acquired its lock. */
      readonly locks: number
      readonly isLeader: boolean
      readonly isSettled: boolean
    }

const writePauseMs = 200

const ignore = () => {}
const logger = { debug: ignore, info: ignore, warn: ignore, error: console.error }
const peer = await createPeer({ ...(JSON.parse(process.argv[2] ?? '{}') as PeerOptions), logger })
peer.on('fatal', () => process.exit(1))
await peer.ready()
let held: { readonly isHeld: boolean } | undefined
let locks = 0

process.on('message', () => {
  const { voters, missing } = peer.quorum
  const isSettled =
    held?.isHeld === true &&
    peer.state.session.status === 'connected' &&
    voters.length >= 3 &&
    missing.length === 0 &&
    peer.members.list().every(({ status }) => status === 'alive')
  report<Message>({ type: 'view', locks, isLeader: peer.isLeader, isSettled })
})
report<Message>({ type: 'ready' })

// Both calls fail if the session ends meanwhile.
for (; ; await delay(writePauseMs)) {
  await peer.state.text.set(`/survival/${peer.name}`, 'x').catch(ignore)
  if (held?.isHeld) continue
  held = await lock(peer, peer.name)
    .acquire()
    .catch(() => undefined)
  if (held !== undefined) locks++
}
