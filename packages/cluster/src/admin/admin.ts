/** Routes administrative commands and messages to the component that handles them. */
import { earliest, type Instant, type PeerId, unreachable } from '@quorate/kernel'
import type { Connections } from '../connections/connections.ts'
import type { AdminCommand } from './contract.ts'
import { AdminMessage } from './generated/admin.js'
import { RemoteRecoveries } from './remote-recoveries.ts'
import { RemoteTransfers } from './remote-transfers.ts'
import { type AdminOptions, SettingsChanges } from './settings-changes.ts'

export class Admin {
  readonly transfers: RemoteTransfers
  readonly #context: AdminOptions['context']
  readonly #changes: SettingsChanges
  readonly #recoveries: RemoteRecoveries

  constructor(
    options: Omit<AdminOptions, 'send'>,
    connections: Pick<Connections, 'isOpen' | 'demand'>,
    bootNonce: string,
  ) {
    const { context } = options
    const send: AdminOptions['send'] = (to, message, now) => {
      connections.demand(to, now)
      if (!connections.isOpen(to)) return
      context.send(to, { room: 'admin', message: AdminMessage.encode(message) }, undefined, 0)
    }
    this.#context = context
    this.transfers = new RemoteTransfers({ ...options, send })
    this.#changes = new SettingsChanges({ ...options, send })
    this.#recoveries = new RemoteRecoveries({ ...options, send }, bootNonce)
  }

  on(command: AdminCommand, now: Instant): void {
    switch (command.type) {
      case 'change-settings':
        return this.#changes.ask(command.id, command.change)
      case 'ask-recovery':
        return this.#recoveries.ask(command.id, command.peer)
      case 'ask-transfer':
        return this.transfers.ask(command.to)
      case 'withdraw-request':
        this.#changes.withdraw(command.id)
        return this.#recoveries.withdraw(command.id, now)
      case 'answer-recovery':
        return this.#recoveries.answer(command.key, command.outcome, now)
      default:
        return unreachable(command)
    }
  }

  onMessage(from: PeerId, bytes: Uint8Array, now: Instant): void {
    const { setSettings, recover, recoveryReply, transfer, transferReply } = decode(bytes)
    if (setSettings !== undefined) this.#changes.onRequest(setSettings)
    else if (recover !== undefined) this.#recoveries.onRequest(from, recover, now)
    else if (recoveryReply !== undefined) this.#recoveries.onReply(from, recoveryReply)
    else if (transfer !== undefined) this.transfers.onRequest(from, transfer)
    else if (transferReply !== undefined) this.transfers.onReply(from, transferReply)
    else this.#context.mark('message-unreadable')
  }

  /** Call after every step. */
  work(now: Instant): void {
    this.#changes.work(now)
    this.#recoveries.work(now)
    this.transfers.work(now)
  }

  deadline(): Instant | undefined {
    return earliest(
      this.#changes.deadline(),
      this.#recoveries.deadline(),
      this.transfers.deadline(),
    )
  }
}

function decode(bytes: Uint8Array): Partial<AdminMessage> {
  try {
    return AdminMessage.decode(bytes)
  } catch {
    return {}
  }
}
