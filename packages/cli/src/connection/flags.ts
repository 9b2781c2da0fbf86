/** The flags that all commands share, and the peer options that they stand for. */

import { parseAddress } from '@quorate/kernel'
import type { PeerOptions } from '@quorate/peer'
import { parsers } from '@quorate/peer/internal'
import { chooseLanAddress, readAddressFile } from '@quorate/runtime'
import { type Command, Option } from 'commander'
import {
  type Listen,
  parseInteger,
  parseInterfaces,
  parseList,
  parseListen,
  parseTimeout,
} from '../arguments.ts'
import { pause } from '../deadline.ts'
import { exitCodes, Failure } from '../failure.ts'
import { dualStackHost } from './dual-stack.ts'
import { apiServerTargets, type KubernetesFlags, kubernetesOf } from './kubernetes.ts'
import { localHostFor } from './local-host.ts'
import { readSecrets } from './secret.ts'

/** How many entries of a file are tried for a route. Each takes a socket and perhaps a lookup. */
const maxRoutes = 64

export interface SharedFlags extends KubernetesFlags {
  readonly cluster?: string
  readonly seeds?: readonly string[]
  readonly dns?: readonly string[]
  readonly peersFile?: string
  readonly lan: boolean
  /** Set by `observerFlags`, whose added seed must not end multicast. */
  readonly isLanKept?: boolean
  readonly lanInterfaces?: { readonly interfaces: readonly string[] }
  readonly secretFile?: readonly string[]
  readonly listen?: Listen
  readonly advertise?: string
  readonly transport?: 'tcp' | 'quic'
  readonly timeout: number
  readonly json?: boolean
  readonly verbose?: boolean
}

/** A flag that can also be set by its variable: `--secret-file` by `QUORATE_SECRET_FILE`. */
export function flag(flags: string, description: string): Option {
  const option = new Option(flags, description)
  return option.env(`QUORATE_${option.name().toUpperCase().replaceAll('-', '_')}`)
}

export function addSharedFlags(program: Command): void {
  const options = [
    flag('-c, --cluster <name>', "the cluster's name"),
    flag('--seeds <host:port,…>', 'addresses of some peers').argParser(parseList),
    flag('--dns <name[:port],…>', 'DNS names that list the peers').argParser(parseList),
    flag('--peers-file <file>', 'a file that lists the peers'),
    flag('--kubernetes <selector>', 'labels of the pods that are peers; only in a pod'),
    flag('--kubernetes-namespace <name>', "by default, this pod's"),
    flag('--kubernetes-port <port>', "the peers' port in those pods").argParser(parseInteger),
    flag('--kubernetes-container <name>', 'the container that runs the peer'),
    new Option('--no-lan', 'do not use multicast DNS (env: QUORATE_LAN=false)'),
    flag('--lan-interfaces <name,…>', 'the interfaces of the LAN, best first').argParser(
      parseInterfaces,
    ),
    flag(
      '--secret-file <file>',
      'the secret, or set QUORATE_SECRET; twice during a rotation',
    ).argParser((file, earlier: readonly string[] = []) => [...earlier, file]),
    flag('--listen <host[:port]>', 'an IP or lan; by default, the route to the peers').argParser(
      parseListen,
    ),
    flag('--advertise <host:port>', 'where the peers reach this process, behind NAT'),
    flag('--transport <name>', "the cluster's transport").choices(['tcp', 'quic']),
    flag('--timeout <duration>', 'how long to wait for the cluster')
      .argParser(parseTimeout)
      .default(5_000, '5s'),
    new Option('--json', 'print JSON, one document on each line'),
    new Option('-v, --verbose', "print the peer's log to stderr"),
  ]
  for (const option of options) program.addOption(option)
}

/**
 * The flags for an observer. It may run in the environment of `quorate serve`, as under
 * `docker exec`. The address in the variables then belongs to that peer, and serves as a seed.
 */
export function observerFlags(program: Command): SharedFlags {
  const flags = program.opts<SharedFlags>()
  const { host: given = '127.0.0.1', port } = flags.listen ?? {}
  if (program.getOptionValueSource('listen') !== 'env' || !port) return flags
  const { advertise, listen: _, ...rest } = flags
  const host =
    given === 'lan'
      ? (parseAddress(advertise ?? '')?.host ?? chooseLanAddress(flags.lanInterfaces))
      : given
  if (host === undefined) return { ...rest, listen: { host: given } }
  const isWildcard = host === '0.0.0.0' || host === '::'
  const own = isWildcard ? advertise : `${host.includes(':') ? `[${host}]` : host}:${port}`
  const seeds = [...(own === undefined ? [] : [own]), ...(flags.seeds ?? [])]
  const beside = { ...rest, seeds, ...(own !== undefined && { isLanKept: usesLan(flags) }) }
  // Without a target to route to, the observer would listen on loopback.
  const hasTarget = own !== undefined || hasList(flags)
  const isOnLan = given === 'lan' && advertise === undefined
  if (isOnLan || !hasTarget) return { ...beside, listen: { host: given } }
  return { ...(flags.kubernetes !== undefined && { kubernetesPort: port }), ...beside }
}

function hasList({ seeds = [], dns = [], peersFile, kubernetes }: SharedFlags): boolean {
  return seeds.length + dns.length > 0 || (peersFile ?? kubernetes) !== undefined
}

export function usesLan(flags: SharedFlags): boolean {
  const { QUORATE_LAN = '' } = process.env
  if (!flags.lan || parsers.isOff(QUORATE_LAN)) return false
  const isAsked = flags.isLanKept || parsers.isOn(QUORATE_LAN) || flags.lanInterfaces !== undefined
  return isAsked || flags.listen?.host === 'lan' || !hasList(flags)
}

export async function peerOptionsOf(flags: SharedFlags): Promise<PeerOptions> {
  const { cluster, seeds = [], dns = [], peersFile, listen, advertise, transport } = flags
  if (cluster === undefined) {
    throw new Failure(exitCodes.usage, 'name the cluster with --cluster or QUORATE_CLUSTER')
  }
  const secret = await readSecrets(flags.secretFile)
  const kubernetes = kubernetesOf(flags)
  const listed = [...seeds, ...dns, ...(await addressesIn(peersFile))]
  const targets = kubernetes === undefined ? listed : [...apiServerTargets(), ...listed]
  const host =
    listen?.host ??
    (await dualStackHost(kubernetes, listen?.port ?? 0)) ??
    (await Promise.race([localHostFor(targets), pause(flags.timeout).then(() => undefined)]))
  // Debian maps a machine's own name to 127.0.1.1. Such a choice counts as no host.
  const isNamed = listen?.host ?? listed.find((target) => /^(127\.|localhost:)/.test(target))
  return {
    cluster,
    secret,
    transport,
    listen: { host: host === '127.0.0.1' && !isNamed ? undefined : host, port: listen?.port },
    advertise: advertise === undefined ? undefined : [advertise],
    discovery: {
      lan: usesLan(flags) && (flags.lanInterfaces ?? true),
      seeds,
      dns: dns.length > 0 ? dns : undefined,
      file: peersFile,
      kubernetes,
    },
  }
}

/** Only helps to choose a route. The peer reads the file itself, and reports its problems. */
async function addressesIn(file: string | undefined): Promise<string[]> {
  const text = file === undefined ? '' : await readAddressFile(file).catch(() => '')
  const entries = parseList(text.replace(/#.*/g, '')).filter((entry) => /:\d+$/.test(entry))
  return [...new Set(entries)].slice(0, maxRoutes)
}
