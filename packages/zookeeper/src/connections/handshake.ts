/** Turns a client's handshake into the operation that opens or attaches its lease. */
import { tokenOf } from '@quorate/kernel'
import type { LeaseAction } from '@quorate/replicated-state'
import type { GatewaySettings } from '../contract.ts'
import { passwordBytes } from '../wire/codes.ts'
import type { Handshake } from '../wire/requests.ts'
import type { Context } from './context.ts'

export function negotiatedTimeoutMs({ timeoutMs }: Handshake, settings: GatewaySettings): number {
  return Math.min(Math.max(timeoutMs, settings.minSessionTimeoutMs), settings.maxSessionTimeoutMs)
}

/** Whether the client has seen a later state than this replica has. */
export function isAhead({ lastZxid }: Handshake, { replica }: Context): boolean {
  return lastZxid > tokenOf(replica.epoch, replica.tree.revision)
}

/** Only the log decides that a session has expired, so an unknown id is submitted too. */
export function actionOf(
  handshake: Handshake,
  { options, replica }: Context,
): { action: LeaseAction; password: Uint8Array } {
  const { crypto } = options
  const timeoutMs = negotiatedTimeoutMs(handshake, options)
  const isNew = handshake.sessionId === 0n
  const password = isNew ? crypto.randomBytes(passwordBytes) : handshake.password
  const secret = crypto.hash('sha256', password)
  if (isNew) {
    const wallMs = Math.max(1, Math.floor(options.wall()))
    return { action: { type: 'open', secret, timeoutMs, wallMs }, password }
  }
  const handle = Number(handshake.sessionId - tokenOf(replica.epoch, 0))
  const lease = Number.isSafeInteger(handle) && handle > 0 ? handle : 0
  return { action: { type: 'attach', lease, secret, timeoutMs }, password }
}
