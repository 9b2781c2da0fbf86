/** Decides whose refusals of a connection can be believed. */
import { type Address, parseAddress } from '@quorate/kernel'
import { isLoopback, isUnspecified } from './addresses.ts'
import { hasHost, isNeighbour } from './interfaces.ts'
import { isInSubnets } from './subnets.ts'
import { readInterfaces } from './system-interfaces.ts'

/**
 * Whether a refusal counts for the census of `'auto'`: the address is in an attached or trusted subnet.
 * Elsewhere, a middlebox may refuse connections on behalf of a live process. Returns false if the
 * interfaces cannot be listed, for example for lack of file descriptors.
 */
export function isNear(address: Address, trustedSubnets: readonly string[] = []): boolean {
  const host = parseAddress(address)?.host ?? ''
  return isInSubnets(trustedSubnets, host) || isNeighbour(host, () => readInterfaces() ?? {})
}

/** Whether no other device can answer at the address: it is on loopback, or in a trusted subnet. */
export function isTrusted(address: Address, trustedSubnets: readonly string[] = []): boolean {
  const host = parseAddress(address)?.host ?? ''
  return isLoopback(host) || isInSubnets(trustedSubnets, host)
}

/** Whether an interface of this machine is known to have the address at this moment. */
export function isOnThisMachine(address: Address): boolean {
  const host = parseAddress(address)?.host ?? ''
  return !isUnspecified(host) && hasHost(readInterfaces() ?? {}, host)
}
