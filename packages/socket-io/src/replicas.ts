/**
 * Connects one server's namespaces with the other replicas: the live members whose metadata has the
 * adapter's field. Answers are one-way messages, because a draining peer refuses requests but still has clients.
 */
import { randomBytes } from 'node:crypto'
import type { MessageHandler, Peer } from '@quorate/peer'
import { type Answer, Calls } from './calls.ts'
import type { Channel } from './channel.ts'
import { handOver } from './farewell.ts'
import type { Group } from './group.ts'
import { Inquiry } from './inquiry.ts'
import { Losses, type Numbered } from './losses.ts'
import type { Question } from './roll-call.ts'

/** Sends some of the `total` values that a replica owes. Returns false if it cannot. */
export type Reply = (values: unknown[], total: number) => boolean

interface Receiver {
  readonly run: (command: never, reply: Reply | undefined) => void
  readonly onLoss: () => void
}

type Message =
  Answer | Question | ({ nsp: string; command: unknown; id?: number; runs?: unknown[] } & Numbered)

/** A sender that was declared dead can return within a minute, and complete a large event. */
const keepPartsMs = 90_000

export class Replicas {
  readonly peer: Peer
  readonly channel: Channel
  readonly group: Group
  readonly calls: Calls
  readonly #warn: Group['warn']
  readonly #losses: Losses
  readonly #inquiry: Inquiry
  readonly #handler: MessageHandler
  readonly #namespaces = new Map<string, Receiver>()
  /** Tells this server from others with the same peer id. */
  readonly #run = `r${randomBytes(6).toString('base64url').slice(2)}`
  #isClosed = false

  constructor(group: Group, onLoss: (from: string) => unknown) {
    const { peer, topic, field } = group
    this.group = group
    this.peer = peer
    this.channel = group.channel
    this.#warn = group.warn
    // On a shared peer, the later server may be of another copy of this module.
    const isReplaced = () =>
      group.server?.account !== this.#account || (group.runOf(peer.id) ?? this.#run) !== this.#run
    this.calls = new Calls(group, isReplaced)
    group.server?.release()
    this.#losses = new Losses(group, async (from) => {
      for (const receiver of this.#namespaces.values()) receiver.onLoss()
      await onLoss(from)
    })
    this.#handler = peer.messages.handle(topic, (bytes, { from }) => this.#receive(from, bytes), {
      catchUp: true,
      onLoss: (from) => {
        this.#losses.onNotice(from)
        this.#inquiry.onNotice(from)
      },
    })
    this.#inquiry = new Inquiry(group, this.#losses, this.#account)
    peer.messages.hooks.signListeners.add(this.#inquiry.onSign)
    const missesServer = () => this.#losses.ledger.missesServer
    group.onServer({ account: this.#account, missesServer, release: this.calls.release })
    group.memberListeners.add(this.#onMember)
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
      this.#endLedger()
      this.group.removeListener(this.#onMember)
      this.calls.close()
      // This fails only on a peer that has stopped, which no longer counts anyway.
      if (this.group.runOf(peer.id) === this.#run)
        peer.members.setMetadataField(this.group.field, undefined).catch(() => {})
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

  readonly #account = () => {
    const isFinal = this.#isClosed || this.group.isStopping
    const own = { run: this.#run, member: this.peer.id, n: 0, idleMs: 0, isFinal }
    return this.#losses.ledger.account([own, ...this.group.reports])
  }

  /** `close()` does not wait for the others, because a stop passes the account on again. */
  #endLedger(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#inquiry.stop()
    this.peer.messages.hooks.signListeners.delete(this.#inquiry.onSign)
    if (!this.group.isStopping) void handOver(this.group, this.#account)
  }

  /** Returns the answer to a question. */
  #receive(from: string, bytes: Uint8Array): Uint8Array | undefined {
    const message = this.channel.receive(from, bytes) as Message | undefined
    if (message === undefined) return undefined
    if ('sent' in message) return this.#inquiry.answer(message)
    if ('values' in message) this.calls.onAnswer(from, message)
    else this.#onCommand(from, message)
    return undefined
  }

  #onCommand(from: string, message: Extract<Message, { nsp: string }>): void {
    this.#losses.onMessage(from, message)
    const { nsp, command, id, runs } = message
    // A replica that catches up gets the fetches that have ended without it.
    if (runs?.includes(this.#run) === false) return
    const reply: Reply = (values, total) =>
      this.channel.send({ id, total, values: values.map((value) => ({ value })) }, from)
    const receiver = this.#namespaces.get(nsp)
    if (receiver) receiver.run(command as never, id ? reply : undefined)
    else if (id) reply([], 0)
  }

  readonly #onMember = (id: string): void => {
    this.#inquiry.onMember(id)
    const parts = this.channel.incoming.get(id)
    if (parts && !this.group.live(id)) {
      const forget = () =>
        this.channel.incoming.get(id) === parts && this.channel.incoming.delete(id)
      this.peer.jobs.time.setTimeout(() => this.group.live(id) || forget(), keepPartsMs).unref()
    }
    this.calls.onMember(id)
  }
}
