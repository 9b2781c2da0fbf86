/**
 * A cluster's name can be any text, so protocol names and DNS labels use a hash of it. Clusters
 * with different names have different tags and never see each other.
 */
import { createHash } from 'node:crypto'

/** The libp2p protocol of the frames of this cluster. */
export function frameProtocol(cluster: string): string {
  return `/quorate/1/${hash(cluster).slice(0, 32)}`
}

/** The topic that this cluster publishes on. */
export function pubsubTopic(cluster: string): string {
  return `/quorate/1/${cluster}`
}

/** The DNS-SD service of this cluster; RFC 6335 allows 15 characters after the underscore. */
export function lanService(cluster: string): string {
  return `_q${hash(cluster).slice(0, 14)}._udp.local`
}

/** The name under which the replicas of this cluster register on one machine. */
export function registryName(cluster: string): string {
  return `quorate-replicas-${hash(cluster).slice(0, 24)}`
}

/** Whether a DNS name belongs to the service of any Quorate cluster, or to one of its instances. */
export function isOfAnyCluster(name: string): boolean {
  return /(?:^|\.)_q[0-9a-f]{14}\._udp\.local$/.test(name)
}

function hash(text: string): string {
  return createHash('sha256').update(text, 'utf8').digest('hex')
}
