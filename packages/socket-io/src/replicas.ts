/**
 * Connects one server's namespaces with the other replicas: the live members whose metadata has the
 * adapter's field. Answers are one-way messages, because a draining peer refuses requests but still has clients.
 */
import { randomInt } from 'node:crypto'
import { emitWarning, type MessageHandler, type Peer } from '@quorate/peer'
import { Channel, topic } from './channel.ts'

/** Sends some of the `total` values that a replica owes. Returns false if it cannot. */
export type Reply = (values: unknown[], total: number) => boolean
type Receiver = (command: never, reply: Reply | undefined) => void

/** JSON would turn a bare `undefined` in a list into null. */
type Answer = { id: number; total: number; values: { value?: unknown }[] }
type Message = Answer | { nsp: string; command: unknown; id?: number }

interface Listener {
  readonly onValue: (value: unknown) => void
  /** Called for each replica that has sent all its values or is gone. */
  readonly onReplica?: (count: number) => void
  readonly onEnd?: (error: Error | null) => void
}

interface Call extends Listener {
  readonly missing: Map<string, { readonly run: unknown; count: number }>
  readonly end: (error: Error | null) => void
}

const field = 'quorate.io'
const memberEvents = ['member:join', 'member:update', 'member:dead', 'member:leave'] as const
const warnEveryMs = 10_000

export class Replicas {
  readonly peer: Peer
  readonly channel: Channel
  readonly #handler: MessageHandler
  readonly #namespaces = new Map<string, Receiver>()
  readonly #calls = new Map<number, Call>()
  readonly #warnedAt = new Map<string, number>()
  /** Tells this server from an earlier or later one with the same peer id. */
  readonly #run = randomInt(1, 1e9)
  #lastId = randomInt(2 ** 47)

  constructor(peer: Peer) {
    this.peer = peer
    this.channel = new Channel(peer.messages, this.#warn)
    this.#handler = peer.messages.handle(topic, (bytes, { from }) => this.#receive(from, bytes), {
      onLoss: (from) =>
        this.#warn('may have missed events, because a member died, stalled or was cut off', from),
    })
    for (const event of memberEvents) peer.on(event, this.#onMember)
    peer.members
      .setMetadataField(field, this.#run)
      .catch((error) => this.#warn('does not count as a replica; shorten the metadata', error))
  }

  /** Returns a function that removes the namespace. Removing the last one ends this replica. */
  add(name: string, receiver: Receiver): () => Promise<void> {
    const { peer } = this
    this.#namespaces.set(name, receiver)
    return async () => {
      if (this.#namespaces.get(name) === receiver) this.#namespaces.delete(name)
      if (this.#namespaces.size > 0) return
      this.#handler.stop()
      for (const event of memberEvents) peer.off(event, this.#onMember)
      // An error would end a process that awaits `fetchSockets` in its listener for `disconnect`.
      if (this.#calls.size > 0) this.#warn('closes, and ends its calls without all answers')
      for (const call of this.#calls.values())
        for (const [id, { count }] of call.missing) this.#finish(call, id, count)
      // This fails only on a peer that has stopped, which no longer counts anyway.
      if (this.#runOf(peer.id) === this.#run)
        peer.members.setMetadataField(field, undefined).catch(() => {})
      await this.channel.flushed
    }
  }

  /** Socket.IO can remove an empty namespace while a client is still in its middleware. */
  warnIfRemoved({ name }: { name: string }): void {
    if (!this.#namespaces.has(name))
      this.#warn(
        'cannot serve a client of a removed namespace; turn off cleanupEmptyChildNamespaces',
      )
  }

  others(): string[] {
    const members = this.#namespaces.size > 0 ? this.peer.members.list() : []
    return members.map(({ id }) => id).filter((id) => id !== this.peer.id && this.#runOf(id))
  }

  /** Sends a command to all replicas, and passes on their answers. */
  ask(nsp: string, command: unknown, timeoutMs: number, listener: Listener): void {
    const { time } = this.peer.jobs
    const id = ++this.#lastId
    const missing = new Map(this.others().map((one) => [one, { run: this.#runOf(one), count: 0 }]))
    const late = () => end(new Error(`timeout reached: missing ${missing.size} responses`))
    const timer = time.setTimeout(late, timeoutMs)
    const end = (error: Error | null) => {
      time.clearTimeout(timer)
      if (this.#calls.delete(id)) listener.onEnd?.(error)
    }
    this.#calls.set(id, { ...listener, missing, end })
    this.channel.send({ nsp, command, id })
    if (missing.size === 0) end(null)
  }

  #receive(from: string, bytes: Uint8Array): void {
    const message = this.channel.receive(from, bytes) as Message | undefined
    if (message === undefined) return
    if ('values' in message) return this.#onAnswer(from, message)
    const { nsp, command, id } = message
    const reply: Reply = (values, total) =>
      this.channel.send({ id, total, values: values.map((value) => ({ value })) }, from)
    const receiver = this.#namespaces.get(nsp)
    if (receiver) receiver(command as never, id ? reply : undefined)
    else if (id) reply([], 0)
  }

  #onAnswer(from: string, { id, total, values }: Answer): void {
    const call = this.#calls.get(id)
    const replica = call?.missing.get(from)
    if (!call || !replica) return
    for (const { value } of values) call.onValue(value)
    replica.count += values.length
    if (replica.count === total) this.#finish(call, from, total)
  }

  readonly #onMember = ({ member: { id } }: { member: { id: string } }): void => {
    const run = this.#runOf(id)
    if (!this.#live(id) && this.channel.incoming.delete(id))
      this.#warn('missed the end of a large event, whose sender is gone', id)
    for (const call of this.#calls.values()) {
      const replica = call.missing.get(id)
      if (replica === undefined || replica.run === run) continue
      this.#warn('ends a call without the answer of a replica that is gone', id)
      this.#finish(call, id, replica.count)
    }
  }

  #finish(call: Call, id: string, count: number): void {
    call.missing.delete(id)
    call.onReplica?.(count)
    if (call.missing.size === 0) call.end(null)
  }

  #live(id: string) {
    const member = this.peer.members.get(id)
    return member?.status === 'dead' || member?.status === 'left' ? undefined : member
  }

  #runOf(id: string): unknown {
    return this.#live(id)?.metadata[field]
  }

  readonly #warn = (problem: string, detail?: unknown): void => {
    const { logger, time } = this.peer.jobs
    if (Math.abs(time.dateNow() - (this.#warnedAt.get(problem) ?? 0)) < warnEveryMs) return
    this.#warnedAt.set(problem, time.dateNow())
    const text = `the Socket.IO adapter ${problem}${detail ? ` (${detail})` : ''}`
    if (logger) logger.warn({ peer: this.peer.name, topic }, text)
    else emitWarning(`${this.peer.name}: ${text}`)
  }
}
