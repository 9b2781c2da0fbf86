/** Explains to an operator why a peer is not ready, as far as the peer can tell. */

import { decodeTags, stalledVoters } from '@quorate/cluster'
import { majority } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { maxLearners } from '@quorate/replicated-state'
import { type ClusterView, knownName } from '../contract/view.ts'
import { fullText, stalledText, unstableText } from '../model/quorum.ts'

export interface JoiningPeer {
  readonly id: string
  /** The value of `bootstrap.expect`. Undefined if this peer only joins. */
  readonly expect: number | undefined
  readonly cluster: Pick<
    ClusterView,
    | 'membership'
    | 'clusterId'
    | 'missingVoters'
    | 'unansweredAddresses'
    | 'waitReason'
    | 'voterHints'
  > & {
    readonly state: Pick<ClusterView['state'], 'configuration'>
  }
}

export function notReadyReason(peer: JoiningPeer, env = process.env): string {
  const { waitReason, membership } = peer.cluster
  const reason = waitReason ?? mainReason(peer)
  return [reason, ...absentVoters(peer, env)].join('; ') + slowSyncs(membership.members())
}

/** Says what the main reason leaves out about voters that have not started. */
function absentVoters({ id, expect = 1, cluster }: JoiningPeer, env: NodeJS.ProcessEnv): string[] {
  const { membership, state, missingVoters, waitReason } = cluster
  const voters = state.configuration?.voters ?? []
  const hasDisk = decodeTags(membership.get(id)?.tags ?? new Uint8Array(0)).isDurable
  const isStored = hasDisk && voters.length > 0
  const lacksMajority = isStored && voters.length - missingVoters.length < majority(voters.length)
  const isAlone = membership
    .members()
    .every((one) => one.id === id || one.status !== 'alive' || decodeTags(one.tags).isObserver)
  const needsOthers = lacksMajority || (cluster.clusterId === undefined && expect > 1)
  // A StatefulSet names its pods by their numbers, but a pod with hostNetwork has its node's name.
  const mayBeInSet =
    env.KUBERNETES_SERVICE_HOST && (hasDisk || /-\d{1,4}$/.test(env.HOSTNAME ?? ''))
  return [
    ...(lacksMajority && waitReason !== undefined ? [missingText(cluster, voters)] : []),
    ...(isStored && !lacksMajority && !isAlone && waitReason === undefined ? [movedText] : []),
    ...(mayBeInSet && needsOthers && isAlone ? [orderedText] : []),
  ]
}

/** The stored voters of a peer that stopped early are out of date, and only a leader replaces them. */
const movedText =
  'after a restart of the whole cluster, the peers that stopped last may have the votes, and `quorate status` names them'

const orderedText =
  'if this is the first pod of a StatefulSet, set podManagementPolicy: Parallel, because OrderedReady starts no other pod until this one is ready'

function missingText(cluster: JoiningPeer['cluster'], voters: readonly string[]): string {
  const { membership, missingVoters } = cluster
  const stalled = stalledVoters(voters, membership)
  const missing = missingVoters.map((voter) => {
    const name = knownName(cluster, voter) ?? voter
    const tags = membership.get(voter)?.tags
    if (tags !== undefined && decodeTags(tags).isFull) return `${name} (${fullText})`
    return stalled.includes(voter) ? `${name} (${stalledText})` : name
  })
  return `${missing.length} of ${voters.length} voters are missing${listed(missing)}; restore them or their network connection`
}

/** Names the members whose disks delay elections and commits; empty if there are none. */
function slowSyncs(members: readonly Member[]): string {
  const slow = members.flatMap(({ name, status, tags }) => {
    const { slowSyncMs } = decodeTags(tags)
    return status === 'alive' && slowSyncMs !== undefined ? [`${name} (${slowSyncMs} ms)`] : []
  })
  if (slow.length === 0) return ''
  return `; disk syncs are slow on ${slow.length} of the peers${listed(slow)}; elections and writes wait for them, so use faster disks or reduce their load`
}

function mainReason({ id, expect, cluster }: JoiningPeer): string {
  const { membership, state, clusterId, missingVoters } = cluster
  const isHere = ({ status }: Member) => status === 'alive' || status === 'suspect'
  const others = membership.members().filter((member) => member.id !== id && isHere(member))
  const tagged = others.map(({ name, tags }) => ({ name, ...decodeTags(tags) }))
  const namesOf = (some: typeof tagged) => listed(some.map(({ name }) => name))
  const learners = tagged.filter((one) => one.clusterId === clusterId && !one.isVoter).length
  if (clusterId !== undefined && missingVoters.length === 0 && learners >= maxLearners) {
    return `the cluster already has ${learners} learners, and its limit is ${maxLearners}; stop a learner to let this peer join`
  }
  if (state.configuration !== undefined) {
    const { length } = state.configuration.voters
    if (missingVoters.length === 0) return unstableText(length)
    return missingText(cluster, state.configuration.voters)
  }
  if (clusterId !== undefined) {
    const voters = tagged.filter((one) => one.isVoter && one.clusterId === clusterId)
    return `the cluster that this peer is joining does not answer, or is still sending a large state; check that a majority of its voters is running (${voters.length} reachable${namesOf(voters)})`
  }
  const own = membership.get(id)
  if (expect !== undefined && own !== undefined && decodeTags(own.tags).expect === undefined) {
    return 'the cluster that this peer was joining is unreachable; its voters have disk storage, so restart them on their directories'
  }
  if (expect === undefined)
    return 'no cluster was found and this peer has no `bootstrap` option, so it only joins; if the cluster is running, check discovery and that UDP and TCP pass in both directions, which they do not through ssh -L or kubectl port-forward; only if no cluster exists yet, set `bootstrap` on its replicas, and never on a script'
  const initialVoters = tagged.filter(
    (one) => one.clusterId === undefined && one.expect !== undefined,
  )
  const unlike = initialVoters.filter((initialVoter) => initialVoter.expect !== expect)
  const left = tagged.filter((one) => one.clusterId !== undefined)
  const here =
    expect === 1
      ? searchText
      : `found ${initialVoters.length - unlike.length + 1} of ${expect} initial voters`
  return [
    here,
    ...(cluster.unansweredAddresses.length > 0
      ? [unansweredText(cluster.unansweredAddresses)]
      : []),
    ...(unlike.length > 0
      ? [`some peers have a different bootstrap.expect${namesOf(unlike)}`]
      : []),
    ...(left.length > 0
      ? [`some peers remain from a cluster that lost its voters${namesOf(left)}`]
      : []),
  ].join('; ')
}

const searchText =
  'this peer starts a cluster only after a search of a working network has found no member of one, ' +
  'which takes a minute on a link-local address; check the network, and start the voters of any earlier cluster'

function unansweredText(addresses: readonly string[]): string {
  const problem = `it will not bootstrap a cluster while these addresses accept connections but do not answer${listed(addresses.toSorted())}`
  const fix =
    'resume or stop the processes there and check that UDP reaches them; if they are not peers, remove them from discovery and restart this peer'
  return `${problem} (a cluster may be stalled there: ${fix})`
}

const maxListedNames = 5

function listed(names: readonly string[]): string {
  if (names.length === 0) return ''
  const more = names.length > maxListedNames ? `, and ${names.length - maxListedNames} more` : ''
  return `: ${names.slice(0, maxListedNames).join(', ')}${more}`
}
