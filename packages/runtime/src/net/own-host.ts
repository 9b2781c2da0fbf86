/**
 * Chooses the address that a peer advertises when it listens on a wildcard and has no `advertise`.
 * A wrong guess would cut the peer off with no error, so it chooses only when one address remains, or
 * when the list of replicas names exactly one.
 */
import { isIP } from 'node:net'
import { optionError } from '@quorate/kernel'
import { canonicalIp, isUnspecified } from './addresses.ts'
import type { InterfaceTable } from './interfaces.ts'
import { isInSubnets } from './subnets.ts'

/** Every IPv6 interface has a link-local address, and an IPv4 one gets it when DHCP fails. */
const linkLocal = ['169.254.0.0/16', 'fe80::/10']

/** The default names of bridges that lead only to this machine's containers and virtual machines. */
export const guestBridge =
  /^(?:(?:docker|podman|cni|virbr|lxcbr|lxdbr)\d+|docker_gwbridge|br-[\da-f]{12})$/

interface Candidate {
  readonly name: string
  readonly address: string
}

/** What the list of replicas says about this machine's addresses. */
export interface Listed {
  /** Those that it names. */
  readonly hosts: readonly string[]
  /** Why it could not be read. */
  readonly problem?: string | undefined
}

/** The addresses among which only the list of replicas can choose. Empty if `ownHost` needs no list. */
export function ambiguousHosts(listened: string, table: InterfaceTable | undefined): string[] {
  if (!isUnspecified(listened) || table === undefined) return []
  const candidates = candidatesOf(table).filter(({ address }) => isIP(address) === isIP(listened))
  const hosts = new Set(candidates.map(({ address }) => address))
  return outwardHosts(candidates).length > 1 ? [...hosts] : []
}

/**
 * Returns the IP address at which others reach a peer that listens on `listened`. Loopback is never
 * chosen: a machine whose network is not up yet would start a peer that no other machine can reach.
 *
 * @throws QuorateError ERR_QUORATE_OPTION, which lists the candidates.
 */
export function ownHost(
  listened: string,
  table: InterfaceTable | undefined,
  listed?: Listed,
): string {
  if (!isUnspecified(listened)) return listened
  const family = isIP(listened)
  const all = table === undefined ? [] : candidatesOf(table)
  const candidates = all.filter(({ address }) => isIP(address) === family)
  const [host, ...others] = outwardHosts(candidates)
  if (host !== undefined && others.length === 0) return host
  const [named, ...alsoNamed] = listed?.hosts ?? []
  if (named !== undefined && alsoNamed.length === 0) return named
  const finding =
    table === undefined
      ? "the system does not list this machine's addresses"
      : host === undefined
        ? `this machine has no IPv${family} address for other machines${listOf(all)}`
        : `this machine has several addresses${listOf(candidates)}${findingOf(listed)}`
  const rule = `[host:port] where others reach this peer, since listen.host is ${listened} and ${finding}`
  throw optionError('advertise', undefined, rule)
}

function outwardHosts(candidates: readonly Candidate[]): string[] {
  const outward = candidates.filter(({ name }) => !guestBridge.test(name))
  return [...new Set(outward.map(({ address }) => address))]
}

function findingOf(listed: Listed | undefined): string {
  if (listed === undefined) return ''
  if (listed.problem !== undefined) return `, and discovery fails (${listed.problem})`
  return `, of which discovery lists ${listed.hosts.join(' and ') || 'none'}`
}

function candidatesOf(table: InterfaceTable): Candidate[] {
  return Object.entries(table).flatMap(([name, infos = []]) =>
    infos
      .filter(({ internal, address }) => !internal && !isInSubnets(linkLocal, address))
      .map(({ address }) => ({ name, address: canonicalIp(address) })),
  )
}

function listOf(candidates: readonly Candidate[]): string {
  const list = candidates.map(({ name, address }) => `${address} on ${name}`).join(', ')
  return list === '' ? '' : ` (it has ${list})`
}
