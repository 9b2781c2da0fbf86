/** Validates the `discovery` option: which sources are enabled, and the settings of each. */
import { resolve } from 'node:path'
import { type Address, optionError, parseAddress } from '@quorate/kernel'
import { type KubernetesSource, resolveKubernetes } from '../kubernetes/options.ts'
import { type DnsName, dnsNameRule, parseDnsName } from '../names/dns-name.ts'
import { type InterfaceTable, requireInterfaces } from '../net/interfaces.ts'
import { lanInterfaces } from '../net/interfaces-option.ts'
import type { PortsOptions, ResolveFunction } from '../options.ts'
import { mapEntries } from '../typed-list.ts'

export interface DiscoverySources {
  /** `true` uses the interface that the peer listens on. Undefined disables LAN discovery. */
  readonly lan: true | readonly string[] | undefined
  readonly seeds: readonly Address[]
  readonly dns: readonly DnsName[]
  /** An absolute path. */
  readonly file: string | undefined
  readonly resolve?: ResolveFunction | undefined
  readonly kubernetes?: KubernetesSource | undefined
}

/**
 * `table` is undefined if the system does not list its interfaces. Their names are not checked then.
 *
 * @throws QuorateError ERR_QUORATE_OPTION, ERR_QUORATE_KUBERNETES
 */
export function resolveSources(
  options: PortsOptions,
  table: InterfaceTable | undefined,
): DiscoverySources {
  const { lan, seeds, file: path } = options.discovery
  const dns = resolveDnsNames(options.discovery.dns)
  if (path !== undefined && !isPath(path)) {
    throw optionError('discovery.file', path, 'the path of a file')
  }
  // Resolve against the working directory now, so that a removed directory is reported here.
  const file = path === undefined ? undefined : resolve(path)
  const { resolve: call, kubernetes } = options.discovery
  const peer = { port: options.listen.port, isReplica: options.list !== undefined }
  const lists = {
    seeds,
    dns,
    file,
    ...(call !== undefined && { resolve: call }),
    ...(kubernetes !== undefined && { kubernetes: resolveKubernetes(kubernetes, peer) }),
  }
  if (typeof lan === 'boolean') return { lan: lan || undefined, ...lists }
  const wanted = lanInterfaces(lan)
  const interfaces = mapEntries(wanted, (entry) => entry)
  // The list has chosen the listen address, and its other interfaces may be down.
  if (options.onLan !== undefined) return { lan: interfaces.length > 0 || undefined, ...lists }
  const host = parseAddress(options.advertise ?? '')?.host ?? options.listen.host
  if (table !== undefined) requireInterfaces(table, { host, wanted })
  return { lan: interfaces.length === 0 ? undefined : interfaces, ...lists }
}

/** Accepts an array of names, or a string of one or more names with commas between them. */
export function resolveDnsNames(dns: PortsOptions['discovery']['dns']): DnsName[] {
  if (dns === undefined) return []
  const list: unknown = typeof dns === 'string' && dns !== '' ? dns.split(',') : dns
  if (!Array.isArray(list)) throw optionError('discovery.dns', dns, dnsNameRule)
  const names = mapEntries(list, (entry, i) => {
    const name = parseDnsName(entry)
    if (name !== undefined) return name
    throw optionError(list === dns ? `discovery.dns[${i}]` : 'discovery.dns', entry, dnsNameRule)
  })
  return [...new Map(names.map((name) => [name.text, name])).values()]
}

function isPath(file: unknown): file is string {
  return typeof file === 'string' && file !== '' && !file.includes('\0')
}
