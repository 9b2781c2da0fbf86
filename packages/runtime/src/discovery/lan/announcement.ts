/**
 * A peer's LAN announcement as DNS-SD records (RFC 6763): a PTR from the cluster's service to the
 * peer's instance, an SRV with its port, a TXT with its address, the address record of the SRV's
 * target, and a PTR that lists the service's type. Peers read only the TXT. The
 * other records are for standard service browsers.
 */
import { type Address, parseAddress } from '@quorate/kernel'
import type { QueryPacket, ResponseOutgoingPacket } from 'multicast-dns'
import { toString as toText } from 'uint8arrays/to-string'
import { isOfAnyCluster } from '../../net/cluster-tag.ts'

export type Answer = ResponseOutgoingPacket['answers'][number]

const timeToLiveSeconds = 120
const addressKey = 'address='

/** Browsers ask this name for all service types (RFC 6763, 9). */
const allServices = '_services._dns-sd._udp.local'

/** A Quorate packet never has more records than this. */
const maxRecords = 32

/** Returns the records of one peer. With `goodbye`, they withdraw it (RFC 6762, 10.1). */
export function announcement(options: {
  readonly service: string
  readonly instance: string
  readonly address: Address
  readonly goodbye: boolean
}): Answer[] {
  const { service, address } = options
  const name = `${options.instance}.${service}`
  const ttl = options.goodbye ? 0 : timeToLiveSeconds
  const { host = '', port = 0 } = parseAddress(address) ?? {}
  const target = `${options.instance}.local`
  // `flush` makes caches drop the peer's earlier address (RFC 6762, 10.2).
  const records: Answer[] = [
    { type: 'PTR', name: service, ttl, data: name },
    { type: 'SRV', name, ttl, flush: true, data: { port, target } },
    { type: 'TXT', name, ttl, flush: true, data: [`${addressKey}${address}`] },
    { type: host.includes(':') ? 'AAAA' : 'A', name: target, ttl, flush: true, data: host },
  ]
  // The other peers still offer the type after this one has left.
  if (!options.goodbye) records.push({ type: 'PTR', name: allServices, ttl, data: service })
  return records
}

/** The records that a query asks for, without the pointers that its sender knows (RFC 6762, 7.1). */
export function askedRecords(
  records: readonly Answer[],
  { questions = [], answers = [] }: Pick<QueryPacket, 'questions' | 'answers'>,
): Answer[] {
  const known = answers.flatMap((one) =>
    one.type === 'PTR' && (one.ttl ?? 0) >= timeToLiveSeconds / 2 ? [one.data] : [],
  )
  const isAsked = ({ name, type }: Answer) =>
    questions.some((one) => one.name.toLowerCase() === name && [type, 'ANY'].includes(one.type))
  return records.filter((one) => isAsked(one) && !(one.type === 'PTR' && known.includes(one.data)))
}

/** The unicast response to a query from a port other than 5353 (RFC 6762, 6.7; RFC 6763, 12). */
export function oneShotResponse(
  records: readonly Answer[],
  query: QueryPacket,
): ResponseOutgoingPacket {
  const brief = records.map((record) => ({ ...record, ttl: 10, flush: false }))
  const answers = askedRecords(brief, query)
  const additionals = brief.filter((record) => record.type !== 'PTR' && !answers.includes(record))
  const questions = (query.questions ?? []).filter((one) =>
    brief.some(({ name }) => name === one.name.toLowerCase()),
  )
  return { id: query.id, questions, answers, additionals }
}

/** Returns the addresses that a packet's records announce for a service, ignoring goodbyes. */
export function announcedAddresses(records: unknown, service: string): Address[] {
  if (!Array.isArray(records) || records.length > maxRecords) return []
  const addresses: Address[] = []
  for (const record of records as readonly Partial<Answer>[]) {
    if (record.type !== 'TXT' || !isOf(record.name, service) || record.ttl === 0) continue
    const texts = Array.isArray(record.data) ? record.data : [record.data]
    for (const text of texts) {
      const address = addressIn(text)
      if (address !== undefined) addresses.push(address)
    }
  }
  return addresses
}

/** Whether the questions include a query for the service. */
export function asksFor(questions: unknown, service: string): boolean {
  return (
    Array.isArray(questions) &&
    questions.length <= maxRecords &&
    questions.some(({ name, type }) => name === service && (type === 'PTR' || type === 'ANY'))
  )
}

/** Whether the questions or records concern only other Quorate clusters. */
export function isOfOtherCluster(entries: unknown, service: string): boolean {
  if (!Array.isArray(entries) || entries.length > maxRecords) return false
  const names = (entries as readonly { name?: unknown }[])
    .map(({ name }) => name)
    .filter((name) => typeof name === 'string' && isOfAnyCluster(name))
  return names.length > 0 && names.every((name) => name !== service && !isOf(name, service))
}

function isOf(name: unknown, service: string): boolean {
  return typeof name === 'string' && name.endsWith(`.${service}`)
}

function addressIn(text: unknown): Address | undefined {
  const plain = text instanceof Uint8Array ? toText(text, 'utf8') : text
  if (typeof plain !== 'string' || !plain.startsWith(addressKey)) return undefined
  const address = plain.slice(addressKey.length)
  return address.length <= 64 && parseAddress(address) !== undefined ? address : undefined
}
