/** Tracks this peer's administrative requests, which the machine answers under their ids. */
import type { AdminCommand, AdminNotice, RecoveryOutcome, SettingsChange } from '@quorate/cluster'
import type { PeerId } from '@quorate/kernel'
import { stoppedError } from '../errors.ts'
import { onAbort } from '../on-abort.ts'

type Answer = Extract<AdminNotice, { id: number }>

export class AdminRequests {
  readonly #dispatch: (command: AdminCommand) => void
  readonly #pending = new Map<number, PromiseWithResolvers<Answer>>()
  #lastId = 0
  #isStopped = false

  constructor(dispatch: (command: AdminCommand) => void) {
    this.#dispatch = dispatch
  }

  /** Resolves with no peers once the change is applied here, or with those that lack its feature. */
  async changeSettings(change: SettingsChange, signal?: AbortSignal): Promise<readonly PeerId[]> {
    const answer = await this.#ask((id) => ({ type: 'change-settings', id, change }), signal)
    return (answer as Extract<Answer, { type: 'settings-answer' }>).lacking
  }

  async askRecovery(peer: PeerId, signal?: AbortSignal): Promise<RecoveryOutcome> {
    const answer = await this.#ask((id) => ({ type: 'ask-recovery', id, peer }), signal)
    return (answer as Extract<Answer, { type: 'recovery-answer' }>).outcome
  }

  onAnswer(answer: Answer): void {
    this.#pending.get(answer.id)?.resolve(answer)
  }

  /** Rejects all pending and future requests, because the peer has stopped. */
  stop(): void {
    this.#isStopped = true
    for (const { reject } of this.#pending.values()) reject(stoppedError())
  }

  async #ask(command: (id: number) => AdminCommand, signal?: AbortSignal): Promise<Answer> {
    if (this.#isStopped) throw stoppedError()
    signal?.throwIfAborted()
    const id = ++this.#lastId
    const answer = Promise.withResolvers<Answer>()
    this.#pending.set(id, answer)
    const removeListener =
      signal &&
      onAbort(signal, () => {
        answer.reject(signal.reason)
        this.#dispatch({ type: 'withdraw-request', id })
      })
    try {
      this.#dispatch(command(id))
      return await answer.promise
    } finally {
      removeListener?.()
      this.#pending.delete(id)
    }
  }
}
