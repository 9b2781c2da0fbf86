/** Tells this machine's addresses from others. Only there can a refusal be confirmed. */
import { type Address, parseAddress } from '@quorate/kernel'
import { isLoopback, isUnspecified } from './addresses.ts'
import { hasHost } from './interfaces.ts'
import { readInterfaces } from './system-interfaces.ts'

export function isOnLoopback(address: Address): boolean {
  return isLoopback(parseAddress(address)?.host ?? '')
}

/** Whether this machine is known to have the address at this moment. */
export function isOnThisMachine(address: Address): boolean {
  const host = parseAddress(address)?.host ?? ''
  return isLoopback(host) || (!isUnspecified(host) && hasHost(readInterfaces() ?? {}, host))
}
