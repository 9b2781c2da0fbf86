/**
 * What the server and the emitters of one key share on a peer: a topic, a metadata field, and one
 * numbered sequence of events.
 */
import { createHash, randomInt } from 'node:crypto'
import { emitWarning, type Peer, type RealTimer } from '@quorate/peer'
import type { Account, Report } from './account.ts'
import { Channel, defaultTopic } from './channel.ts'

/** As in the Redis adapter. */
export const defaultKey = 'socket.io'
const warnEveryMs = 10_000
/** Markers follow an event or a replica's return for two minutes. An idle cluster sends none. */
const markEveryMs = 5_000
const maxMarkers = 24
/** A shorter pause between two events is not worth its bytes. */
const minIdleMs = 1_000

interface Server {
  readonly account: () => Account
  readonly missesServer: () => boolean
  /** If the server has closed, ends its calls and frees the topic. */
  readonly release: () => void
}

export class Group {
  readonly peer: Peer
  readonly topic: string
  readonly field: string
  readonly channel: Channel
  readonly memberListeners = new Set<(id: string) => void>()
  /** Names the sequence of events. It must be negative: the previous release expects no farewell from any other. */
  readonly run: number = -randomInt(1, 2 ** 40)
  /** The latest server, even if it has closed. */
  server: Server | undefined
  /** Defined from the first event on; see `meet`. */
  met: Promise<void> | undefined
  isStopping = false
  /** Whether the stop takes no further events. */
  hasStopped = false
  readonly #meet: (group: Group) => Promise<void>
  readonly #warnedAt = new Map<string, number>()
  #events = 0
  #lastEventAt = 0
  #markersLeft = 0
  #timer: RealTimer | undefined

  constructor(peer: Peer, key: string, meet: (group: Group) => Promise<void>) {
    // A digest fits any key into a topic and into the metadata.
    const digest = createHash('sha256').update(key).digest('base64url').slice(0, 8)
    const suffix = key === defaultKey ? '' : `/${digest}`
    this.peer = peer
    this.topic = defaultTopic + suffix
    this.field = `quorate.io${suffix}`
    this.channel = new Channel(peer.messages, this.warn, this.topic)
    this.#meet = meet
  }

  /** How far the sequence of events has come. */
  get marker(): { run: number; n: number; idleMs: number } {
    const idleMs = this.peer.jobs.time.dateNow() - this.#lastEventAt
    return { run: this.run, n: this.#events, idleMs }
  }

  /** What this peer says of its own events. */
  get reports(): Report[] {
    if (this.#events === 0) return []
    return [{ ...this.marker, member: this.peer.id, isFinal: this.isStopping }]
  }

  onServer(server: Server): void {
    this.server = server
    this.channel.met = undefined
  }

  /** Without a listener, no handler is left to complete a large value. */
  removeListener(listener: (id: string) => void): void {
    this.memberListeners.delete(listener)
    if (this.memberListeners.size === 0) this.channel.incoming.clear()
  }

  beginStop(): void {
    this.isStopping = true
    this.peer.jobs.time.clearTimeout(this.#timer)
  }

  /** Sends a command to the other replicas. With an `id`, they answer, and the caller awaits these `runs`. */
  broadcast(nsp: string, command: unknown[], id?: number, runs?: unknown[]): void {
    // A fetch changes nothing, so missing one is no loss.
    if (command[0] === 'fetch') return void this.channel.send({ nsp, command, id, runs })
    if (this.hasStopped) return this.warn('cannot reach other replicas', 'the peer has stopped')
    if (this.met === undefined) {
      this.met = this.#meet(this)
      if (this.server === undefined) this.channel.met = this.met
    }
    const now = this.peer.jobs.time.dateNow()
    const idleMs = now - this.#lastEventAt >= minIdleMs ? now - this.#lastEventAt : undefined
    this.#lastEventAt = now
    const isQueued = this.channel.send({
      nsp,
      command,
      id,
      run: this.run,
      n: this.#events,
      idleMs,
    })
    if (isQueued || this.channel.isFull) this.#events++
    this.#startMarkers()
  }

  /** No namespace has this name, so a marker reaches none. */
  mark(): void {
    this.channel.sendIfEmpty({ nsp: '', ...this.marker })
  }

  onMember(id: string): void {
    if (this.#events > 0 && this.runOf(id)) this.#startMarkers()
    for (const listener of this.memberListeners) listener(id)
  }

  others(): string[] {
    const ids = this.peer.members.list().map(({ id }) => id)
    return ids.filter((id) => id !== this.peer.id && this.runOf(id))
  }

  /** The replicas that this peer takes for dead. */
  away(): string[] {
    const dead = this.peer.members.list().filter(({ status }) => status === 'dead')
    return dead.filter(({ metadata }) => metadata[this.field]).map(({ id }) => id)
  }

  live(id: string) {
    const member = this.peer.members.get(id)
    return member?.status === 'dead' || member?.status === 'left' ? undefined : member
  }

  runOf(id: string): unknown {
    return this.live(id)?.metadata[this.field]
  }

  readonly warn = (problem: string, detail?: unknown): void => {
    const { logger, time } = this.peer.jobs
    if (Math.abs(time.dateNow() - (this.#warnedAt.get(problem) ?? 0)) < warnEveryMs) return
    this.#warnedAt.set(problem, time.dateNow())
    const text = `the Socket.IO adapter ${problem}${detail ? ` (${detail})` : ''}`
    if (logger) logger.warn({ peer: this.peer.name, topic: this.topic }, text)
    else emitWarning(`${this.peer.name}: ${text}`)
  }

  #startMarkers(count = maxMarkers): void {
    this.#markersLeft = count
    if (this.#timer !== undefined || count === 0) return
    this.#timer = this.peer.jobs.time.setTimeout(() => {
      this.#timer = undefined
      this.#startMarkers(this.#markersLeft - 1)
      this.mark()
    }, markEveryMs)
    this.#timer.unref()
  }
}
