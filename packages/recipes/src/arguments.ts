/** Validates the arguments of recipes before anything is sent. */

import type { AbortOptions, Peer, Session, State } from '@quorate/peer'
import { checkOptions as checkPeerOptions, isWhole, requireRule } from '@quorate/peer/stateless'
import { warnOnce } from './warning.ts'

/** The part of `peer.state` that a recipe uses. */
export type RecipeState = Pick<
  State,
  'create' | 'cursor' | 'delete' | 'local' | 'sync' | 'watch'
> & { readonly session: Pick<Session, 'id' | 'isHeld' | 'signal' | 'status'> }

/** The part of a peer that a recipe uses. Every `Peer` satisfies it. */
export type RecipePeer = Pick<Peer, 'id' | 'name'> &
  Partial<Pick<Peer, 'jobs'>> & { readonly state: RecipeState }

/** Checks that the argument is a peer. The usual mistake is a missing `await` on `createPeer`. */
export function checkPeer(peer: unknown): void {
  const isPeer = typeof peer === 'object' && peer !== null && 'state' in peer
  requireRule('peer', peer, isPeer, 'what createPeer resolves with')
}

export function requireWhole(option: string, value: number, min: number, max: number): void {
  requireRule(option, value, isWhole(value, min, max), `a whole number from ${min} to ${max}`)
}

/** Validates call options. `fields` lists the options allowed besides `signal`. */
export function checkOptions(options: AbortOptions, ...fields: readonly string[]): void {
  refuseCallback(options)
  checkPeerOptions(options, ...fields)
}

/**
 * Checks the arguments after the last one that `call` takes. A callback is refused, because it
 * would never run. Options only cause a warning, because 0.1.0 ignored them.
 */
export function checkNoMore(call: string, extra: readonly unknown[], peer?: RecipePeer): void {
  for (const argument of extra) {
    refuseCallback(argument)
    if (argument === undefined || argument === null) continue
    const isOptions = typeof argument === 'object' && !(argument instanceof AbortSignal)
    const fields = isOptions ? Object.keys(argument) : []
    if (isOptions && fields.length === 0) continue
    const what = isOptions ? `the unknown options ${fields.join(', ')}` : 'a further argument'
    const isAboutTime = !isOptions || /ttl|expir|duration|lease|timeout|signal/i.test(what)
    warnOnce(peer, `${call} ignores ${what}${isAboutTime ? timeAdvice : ''}`)
  }
}

const timeAdvice =
  "; what is held lasts until its release or the end of the peer's session, and the call that waits takes { signal }"

function refuseCallback(argument: unknown): void {
  const rule = 'left out (this call would never run it; locks and elections have run(fn))'
  requireRule('callback', argument, typeof argument !== 'function', rule)
}

/** Requires a non-empty string. `recipePath` turns any such name into a valid path. */
export function checkName(name: string): string {
  requireRule('name', name, typeof name === 'string' && name !== '', 'a non-empty string')
  return name
}
