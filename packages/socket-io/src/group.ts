/**
 * What the server and the emitters of one key share on a peer: a topic, a metadata field, and one
 * numbered sequence of events.
 */
import { createHash, randomInt } from 'node:crypto'
import { emitWarning, type Peer, type RealTimer } from '@quorate/peer'
import { Channel, defaultTopic } from './channel.ts'

/** As in the Redis adapter. Its group has the topic and the field of 0.7.0. */
const defaultKey = 'socket.io'
const memberEvents = ['join', 'alive', 'update', 'dead', 'leave'] as const
const warnEveryMs = 10_000
/** Markers follow an event or a replica's return for two minutes. An idle cluster sends none. */
const markEveryMs = 5_000
const maxMarkers = 24
/** A shorter pause between two events is not worth its bytes. */
const minIdleMs = 1_000
/** `peer.stop()` calls the functions in this set of `peer.jobs`, and waits for their promises. */
const beforeStopKey = Symbol.for('quorate.beforeStop')

const groupsOf = new WeakMap<Peer, Map<string, Group>>()

export function groupOf(peer: Peer, given: string | undefined): Group {
  const key = given || defaultKey
  const groups = groupsOf.get(peer) ?? new Map<string, Group>()
  if (groups.size === 0)
    for (const event of memberEvents)
      peer.on(`member:${event}`, ({ member }) => {
        for (const group of groups.values()) group.onMember(member.id)
      })
  const group = groups.get(key) ?? new Group(peer, key)
  groupsOf.set(peer, groups.set(key, group))
  return group
}

export class Group {
  readonly peer: Peer
  readonly topic: string
  readonly field: string
  readonly channel: Channel
  readonly createdAt: number
  readonly memberListeners = new Set<(id: string) => void>()
  readonly #warnedAt = new Map<string, number>()
  readonly #run = randomInt(1, 2 ** 30)
  #events = 0
  #lastEventAt = 0
  #isInUse = false
  #untilConfirmed: (() => Promise<void>) | undefined
  #markersLeft = 0
  #timer: RealTimer | undefined

  constructor(peer: Peer, key: string) {
    // A digest fits any key into a topic and into the metadata.
    const digest = createHash('sha256').update(key).digest('base64url').slice(0, 8)
    const suffix = key === defaultKey ? '' : `/${digest}`
    this.peer = peer
    this.topic = defaultTopic + suffix
    this.field = `quorate.io${suffix}`
    this.channel = new Channel(peer.messages, this.warn, this.topic)
    this.createdAt = peer.jobs.time.dateNow()
    Reflect.get(peer.jobs, beforeStopKey).add(() => {
      peer.jobs.time.clearTimeout(this.#timer)
      if (this.#events > 0 && this.#untilConfirmed) return this.#untilConfirmed()
      return this.channel.isIdle ? undefined : this.channel.flushed
    })
  }

  /** How far the sequence of events has come. */
  get marker(): { run: number; n: number; idleMs: number } {
    const idleMs = this.peer.jobs.time.dateNow() - this.#lastEventAt
    return { run: this.#run, n: this.#events, idleMs }
  }

  onServer(): void {
    this.#isInUse = true
    this.channel.untilMet = this.#untilConfirmed = undefined
  }

  /** These waits apply only without a server. */
  onEmitter(untilMet: () => Promise<void>, untilConfirmed: () => Promise<void>): void {
    if (this.#isInUse) return
    this.#isInUse = true
    this.channel.untilMet = untilMet
    this.#untilConfirmed = untilConfirmed
  }

  /** Sends a command to the other replicas. With an `id`, they answer, and the caller awaits these `runs`. */
  broadcast(nsp: string, command: unknown[], id?: number, runs?: unknown[]): void {
    // A fetch changes nothing, so missing one is no loss.
    if (command[0] === 'fetch') return void this.channel.send({ nsp, command, id, runs })
    const now = this.peer.jobs.time.dateNow()
    const idleMs = now - this.#lastEventAt >= minIdleMs ? now - this.#lastEventAt : undefined
    this.#lastEventAt = now
    const isQueued = this.channel.send({
      nsp,
      command,
      id,
      run: this.#run,
      n: this.#events,
      idleMs,
    })
    if (isQueued || this.channel.isFull) this.#events++
    this.#startMarkers()
  }

  onMember(id: string): void {
    if (this.#events > 0 && this.runOf(id)) this.#startMarkers()
    for (const listener of this.memberListeners) listener(id)
  }

  others(): string[] {
    const ids = this.peer.members.list().map(({ id }) => id)
    return ids.filter((id) => id !== this.peer.id && this.runOf(id))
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
      // No namespace has this name, so 0.7.0 ignores a marker.
      this.channel.sendIfEmpty({ nsp: '', ...this.marker })
    }, markEveryMs)
    this.#timer.unref()
  }
}
