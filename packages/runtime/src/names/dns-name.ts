/** The parsed `discovery.dns` option: the name and record type that hold peer addresses. */
export interface DnsName {
  /** The name as given. */
  readonly text: string
  /** With a port, the host to query for A and AAAA records. Without one, the SRV service name. */
  readonly host: string
  readonly port: number | undefined
}

/** A `host:port` whose host is a name. */
export interface HostName extends DnsName {
  readonly port: number
}

/** A name without a port is the domain of this service (RFC 2782). */
const service = '_quorate._tcp'

export const dnsNameRule =
  'a DNS name, or name:port with a port from 1 to 65535 (without a port, SRV records are asked for)'

const label = /^[A-Za-z0-9_](?:[A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?$/

/** Returns undefined if the value is not a valid name. */
export function parseDnsName(text: unknown): DnsName | undefined {
  if (typeof text !== 'string' || text.length > 253) return undefined
  const [name = '', digits, ...rest] = text.split(':')
  if (
    rest.length > 0 ||
    !name
      .replace(/\.$/, '')
      .split('.')
      .every((part) => label.test(part))
  ) {
    return undefined
  }
  if (digits === undefined) {
    return { text, host: name.startsWith('_') ? name : `${service}.${name}`, port: undefined }
  }
  const port = /^\d{1,5}$/.test(digits) ? Number(digits) : 0
  return port >= 1 && port <= 65_535 ? { text, host: name, port } : undefined
}

/**
 * Parses `name:port`. Returns undefined for `localhost`, which needs no lookup, and for a host that
 * ends in a number: the system would read a mistyped IP address such as `10.0.1` as another one.
 */
export function parseHostName(text: unknown): HostName | undefined {
  const name = parseDnsName(text)
  if (name?.port === undefined || name.host.toLowerCase() === 'localhost') return undefined
  const endsInNumber = /(?:^|\.)(?:\d+|0x[\da-f]*)\.?$/i.test(name.host)
  return endsInNumber ? undefined : { ...name, port: name.port }
}
