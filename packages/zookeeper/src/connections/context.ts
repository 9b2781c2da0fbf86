/** What all connections of a gateway share: the peer's requests, the watches and the effects. */
import type { Instant } from '@quorate/kernel'
import {
  type LeaseAction,
  type Operation,
  type OperationResult,
  type StateCopy,
  type Submission,
  sizeOf,
} from '@quorate/replicated-state'
import { Attempts } from '../access/attempts.ts'
import { Subtrees } from '../access/subtrees.ts'
import type { GatewayEffect, GatewayOptions, PeerCommand } from '../contract.ts'
import { defaultWorkPerTurn, maxWriteBytesInFlight, maxWritesInFlight } from '../limits.ts'
import { Traffic } from '../monitoring/traffic.ts'
import { Budget } from '../turns/budget.ts'
import { EventBacklog } from '../turns/event-backlog.ts'
import { LongReplies } from '../turns/long-replies.ts'

export class GatewayContext {
  readonly options: GatewayOptions
  readonly subtrees: Subtrees
  readonly attempts = new Attempts()
  readonly workPerTurn: number
  readonly budget = new Budget()
  readonly backlog = new EventBacklog()
  readonly longReplies = new LongReplies()
  /** The time of the current step, including the time that suspensions hid from the clock. */
  now: Instant = 0
  /** Whether full disks block writes, as of the last sweep. */
  lacksDiskSpace = false
  /** Of all connections, for the four-letter words. */
  readonly traffic = new Traffic()
  /** How many connections were closed for each reason. */
  readonly closed = new Map<string, number>()
  #effects: GatewayEffect[] = []
  #submissions: Submission[] = []
  readonly #operations = new Map<
    number,
    { size: number; done: (result: OperationResult) => void }
  >()
  readonly #reads = new Map<number, (isReadable: boolean) => void>()
  #bytesInFlight = 0

  constructor(options: GatewayOptions) {
    this.options = options
    this.workPerTurn = options.workPerTurn ?? defaultWorkPerTurn
    this.subtrees = new Subtrees(options.subtrees)
  }

  get copy(): StateCopy {
    return this.options.peer.cluster.state.replica
  }

  /** Whether writes must wait. They wait for unsent events too, so that those cannot pile up. */
  get isFull(): boolean {
    if (this.backlog.revision !== undefined) return true
    return (
      this.#operations.size >= maxWritesInFlight || this.#bytesInFlight >= maxWriteBytesInFlight
    )
  }

  get outstanding(): number {
    return this.#operations.size + this.#reads.size
  }

  emit(effect: GatewayEffect): void {
    if (effect.type === 'close')
      this.closed.set(effect.reason, 1 + (this.closed.get(effect.reason) ?? 0))
    this.#effects.push(effect)
  }

  command(command: PeerCommand): void {
    this.emit({ type: 'command', command })
  }

  /** Returns the effects of this step. Its operations go to the peer as one batch. */
  takeEffects(): readonly GatewayEffect[] {
    if (this.#submissions.length > 0) {
      this.command({ type: 'operate', operations: this.#submissions })
      this.#submissions = []
    }
    const effects = this.#effects
    this.#effects = []
    return effects
  }

  /** Returns the id of the command. */
  operate(action: LeaseAction, done: (result: OperationResult) => void): number {
    return this.submit({ type: 'lease', action }, done)
  }

  /** Like `operate`, for any operation. */
  submit(operation: Operation, done: (result: OperationResult) => void): number {
    const id = this.options.nextId()
    const size = sizeOf(operation)
    this.#operations.set(id, { size, done })
    this.#bytesInFlight += size
    this.#submissions.push({ id, operation })
    return id
  }

  /** Asks for a linearizable read, and returns the id of the command. */
  sync(done: (isReadable: boolean) => void): number {
    const id = this.options.nextId()
    this.#reads.set(id, done)
    this.command({ type: 'read', id })
    return id
  }

  /** Cancels a command, unless it has ended or was sent. */
  withdraw(id: number): void {
    if (this.#reads.delete(id)) this.command({ type: 'withdraw-read', id })
    else if (this.#operations.has(id)) this.command({ type: 'withdraw', id })
  }

  onResult(id: number, result: OperationResult): void {
    const pending = this.#operations.get(id)
    if (pending === undefined) return
    this.#operations.delete(id)
    this.#bytesInFlight -= pending.size
    pending.done(result)
  }

  onRead(id: number, isReadable: boolean): void {
    const done = this.#reads.get(id)
    this.#reads.delete(id)
    done?.(isReadable)
  }
}
