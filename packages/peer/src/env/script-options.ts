/** Turns a replica's options into those of a script, which may run beside that replica. */
import { isIP } from 'node:net'
import { formatAddress, parseAddress } from '@quorate/kernel'
import { chooseLanAddress, readInterfaces } from '@quorate/runtime'
import { defaultLan } from '../options/lists.ts'
import type { PeerOptions } from '../options/peer-options.ts'

type Options = Partial<PeerOptions>

/**
 * `listed` is the discovery that the variables name. The fields that are undefined override those of
 * the code, when the result is spread after them.
 */
export function scriptOptions(read: Options, code: Options, listed: Options['discovery']): Options {
  const replica = {
    ...read,
    listen: { ...read.listen, host: read.listen?.host ?? hostForList(listed) },
  }
  const discovery = discoveryOf({ discovery: code.discovery, ...replica })
  return {
    ...read,
    ...(discovery && { discovery }),
    listen: { host: hostOf(replica), port: 0 },
    voter: false,
    name: code.name,
    storage: undefined,
    bootstrap: undefined,
    advertise: undefined,
  }
}

/** The script cannot advertise a free port, so it listens on the advertised address if it can. */
function hostOf({ listen, advertise }: Options): string | undefined {
  const host = listen?.host
  const advertised = parseAddress(advertise?.[0] ?? '')?.host
  const isOpen = host === 'lan' || isWildcard(host)
  return isOpen && advertised !== undefined && isOwnAddress(advertised) ? advertised : host
}

/** An operator's shell lists the replicas, but has no `QUORATE_LISTEN`. */
function hostForList({ seeds, dns, file, kubernetes, lan }: Options['discovery'] = {}) {
  if (!(seeds ?? dns ?? file ?? kubernetes)) return lan ? 'lan' : undefined
  const first = parseAddress(seeds?.[0] ?? '')?.host ?? ''
  if (/^(127\.[\d.]+|localhost)$/.test(first)) return '127.0.0.1'
  if (first === '::1') return first
  return isIP(first) === 6 ? '::' : '0.0.0.0'
}

/** The replica's address becomes a seed, which must not end multicast. Its port stays the port of the pods. */
function discoveryOf({ listen = {}, advertise, discovery }: Options): Options['discovery'] {
  const { port } = listen
  if (!port) return discovery
  const lan = typeof discovery?.lan === 'object' ? discovery.lan : {}
  const host = listen.host === 'lan' ? chooseLanAddress(lan) : listen.host
  const isOpen = listen.host === 'lan' || isWildcard(host)
  const bound = host === undefined || isWildcard(host) ? undefined : formatAddress(host, port)
  const own = (isOpen ? advertise?.[0] : undefined) ?? bound
  if (own === undefined && discovery === undefined) return undefined
  const { seeds = [], kubernetes } = discovery ?? {}
  return {
    ...discovery,
    ...(discovery?.lan === undefined && defaultLan({ listen, discovery }) && { lan: true }),
    ...(own !== undefined && { seeds: [...new Set([own, ...seeds])] }),
    ...(kubernetes && { kubernetes: { port, ...kubernetes } }),
  }
}

function isWildcard(host: string | undefined): boolean {
  return host === '0.0.0.0' || host === '::'
}

function isOwnAddress(host: string): boolean {
  return Object.values(readInterfaces() ?? {}).some((infos) =>
    infos?.some(({ address }) => address === host),
  )
}
