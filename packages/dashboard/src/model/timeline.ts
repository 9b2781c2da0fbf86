/** Records the latest elections and membership events, as the serving peer saw them. */
import { isCommand } from '@quorate/inspect'
import { type Peer, type PeerEvents, realTime } from '@quorate/peer'
import type { TimelineEvent } from '../protocol.ts'

const maxEvents = 200

const memberEvents = [
  ['member:join', 'good', 'joined'],
  ['member:suspect', 'warning', 'is suspected'],
  ['member:alive', 'good', 'is alive again'],
  ['member:dead', 'bad', 'is dead'],
  ['member:leave', 'plain', 'left'],
] as const

export class Timeline {
  readonly #peer: Peer
  readonly #events: TimelineEvent[]
  readonly #removers: (() => void)[] = []

  constructor(peer: Peer, earlier: readonly TimelineEvent[] = []) {
    this.#peer = peer
    this.#events = [...earlier]
    const { leader } = peer
    if (leader !== undefined) this.#add('leader', `leads in term ${leader.term}`, leader.name)
    for (const [event, tone, text] of memberEvents) {
      this.#on(event, ({ member }) => {
        if (!isCommand(member)) this.#add(tone, text, member.name)
      })
    }
    let knownTerm = peer.term
    this.#on('leader:change', ({ leader, term }) => {
      if (leader === undefined) {
        return this.#add('warning', `sees no leader in term ${term}`, peer.name)
      }
      // The event also comes when this peer first joins, and whenever it regains contact.
      const isNew = knownTerm > 0 && term !== knownTerm
      knownTerm = term
      this.#add('leader', `${isNew ? 'was elected' : 'leads'} in term ${term}`, leader.name)
    })
    this.#on('quorum:lost', () => this.#add('bad', 'sees no quorum, and cannot write', peer.name))
    this.#on('quorum:regained', () => this.#add('good', 'sees a quorum again', peer.name))
    this.#on('storage:full', () => this.#add('bad', 'cannot write to its disk', peer.name))
    this.#on('storage:freed', () => this.#add('good', 'can write to its disk again', peer.name))
    // There is no listener for `fatal` or `refused`, because it would silence the peer's warning.
  }

  /** Newest first. */
  get events(): readonly TimelineEvent[] {
    return this.#events
  }

  stop(): void {
    for (const remove of this.#removers.splice(0)) remove()
  }

  #on<Name extends keyof PeerEvents>(name: Name, listener: (...args: PeerEvents[Name]) => void) {
    const emitter: NodeJS.EventEmitter = this.#peer
    emitter.on(name, listener)
    this.#removers.push(() => emitter.off(name, listener))
  }

  #add(tone: TimelineEvent['tone'], text: string, subject?: string): void {
    const id = (this.#events[0]?.id ?? 0) + 1
    this.#events.unshift({ id, at: realTime.dateNow(), tone, subject, text })
    if (this.#events.length > maxEvents) this.#events.pop()
  }
}
