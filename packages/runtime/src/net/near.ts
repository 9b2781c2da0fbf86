/** Decides whose refusals of a connection can be believed. */
import { type Address, parseAddress } from '@quorate/kernel'
import { isNeighbour } from './interfaces.ts'
import { isInSubnets } from './subnets.ts'
import { readInterfaces } from './system-interfaces.ts'

/**
 * Whether the address is in a local or trusted subnet. Elsewhere, a middlebox may refuse
 * connections on behalf of a live process. Returns false if the interfaces cannot be listed, for
 * example for lack of file descriptors.
 */
export function isNear(address: Address, trustedSubnets: readonly string[] = []): boolean {
  const host = parseAddress(address)?.host ?? ''
  return isInSubnets(trustedSubnets, host) || isNeighbour(host, () => readInterfaces() ?? {})
}
