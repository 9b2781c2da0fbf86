/** Asks the reachable peers what they know, and explains why this peer has no quorum. */
import { decodeTags, type PeerReport } from '@quorate/cluster'
import type { Peer } from '@quorate/peer'
import { diagnose } from './diagnosis.ts'
import type { Outage } from './outage.ts'
import { type Seen, survey } from './survey.ts'

/** Takes up to 2 s if a peer is slow to answer. Rejects only with the signal's reason. */
export async function lookAtOutage(peer: Peer, signal?: AbortSignal): Promise<Outage> {
  const reports = await reportsOf(peer, signal)
  const members = peer.members.list().map(({ id, name, address, status, tags }): Seen => {
    const answer = reports.get(id)?.report
    return { id, name, address, status, tags: decodeTags(tags), answer }
  })
  const self = members.find(({ id }) => id === peer.id)
  if (self === undefined || peer.state.session.status === 'closed') return stopped(peer)
  return diagnose(survey(self, members))
}

async function reportsOf(
  peer: Peer,
  signal: AbortSignal | undefined,
): Promise<Map<string, PeerReport>> {
  try {
    return new Map((await peer.reports({ signal })).map((one) => [one.peer.id, one]))
  } catch {
    signal?.throwIfAborted()
    // The peer has stopped.
    return new Map()
  }
}

function stopped({ name }: Peer): Outage {
  return {
    cause: 'stopped',
    summary: `${name} has stopped, so it knows nothing about the cluster as it is now.`,
    steps: [`Restart the process of ${name}, or run \`quorate status\`.`],
    voters: null,
    missing: null,
    reachable: [],
    newest: null,
    term: null,
  }
}
