/** `status` and `members`. Both also report on a cluster that has no quorum. */
import type { Command } from 'commander'
import type { Peer } from '../../peer.ts'
import { restoreMarker } from '../backup/markers.ts'
import { noQuorumFailure } from '../connection/join.ts'
import { isPresent, membersOf } from '../connection/roles.ts'
import type { Context } from '../context.ts'
import { examples } from '../help.ts'
import { table } from '../terminal/table.ts'
import { counted, shownBytes } from '../terminal/text.ts'

export function addStatusCommands(program: Command, context: Context): void {
  program
    .command('status')
    .description('show the leader, the quorum and the store; exits with 3 without a quorum')
    .addHelpText(
      'after',
      examples('quorate status -c orders', 'quorate status --json | jq .leader'),
    )
    .action(() => status(context))
  program
    .command('members')
    .description('list the peers with their roles')
    .option('-a, --all', 'include peers that have left')
    .addHelpText('after', examples('quorate members', "quorate members --json | jq '.[].address'"))
    .action(({ all }: { all?: boolean }) => members(context, all === true))
}

async function status(context: Context): Promise<void> {
  const peer = await context.find()
  const hasJoined = peer.state.session.isHeld
  if (hasJoined) await context.ask(peer, (options) => peer.state.sync(options))
  const now = statusOf(peer, hasJoined)
  const { cluster, leader, quorum, store } = now
  const names = (some: readonly { name: string }[]) => some.map(({ name }) => name).join(', ')
  await context.output.result(now, () =>
    table([
      ['Cluster', cluster.name],
      ['Id', cluster.id],
      ['Epoch', cluster.epoch ?? undefined],
      ['Leader', leader === null ? 'none' : `${leader.name} (term ${leader.term})`],
      ['Quorum', quorum.isAvailable ? 'available' : 'lost'],
      [
        'Voters',
        `${names(quorum.voters)}${now.votersWanted ? ` (target ${now.votersWanted})` : ''}`,
      ],
      ...(quorum.missing.length > 0 ? [['Missing', names(quorum.missing)]] : []),
      ['Members', `${now.members} running`],
      ['Revision', now.revision ?? undefined],
      [
        'Store',
        store === null
          ? undefined
          : `${counted(store.keys, 'key')}, ${shownBytes(store.bytes)} of ${shownBytes(store.maxBytes)}`,
      ],
      ...(now.isRestoring ? [['Restore', 'unfinished; if none is running, run it again']] : []),
    ]),
  )
  if (!quorum.isAvailable) throw noQuorumFailure(peer)
}

/** An observer that has not joined knows only what gossip says, so the other fields are null. */
function statusOf(peer: Peer, hasJoined: boolean) {
  const { cluster, log, store, votersWanted } = peer.inspect()
  const { isAvailable, voters, missing } = peer.quorum
  const all = membersOf(peer)
  const gossiped = all.filter(({ role }) => role === 'voter' || role === 'leader')
  const named = ({ id, name }: { id: string; name: string }) => ({ id, name })
  return {
    cluster: { ...cluster, epoch: hasJoined ? cluster.epoch : null },
    leader: peer.leader ?? null,
    quorum: {
      isAvailable: hasJoined && isAvailable,
      voters: (hasJoined ? voters : gossiped).map(named),
      // An observer may not have opened its links to all voters yet.
      missing: hasJoined
        ? missing
            .filter(({ id, isFull }) => isFull || peer.members.get(id)?.status !== 'alive')
            .map(named)
        : gossiped.filter((one) => !isPresent(one)).map(named),
    },
    votersWanted: votersWanted ?? null,
    members: all.filter(isPresent).length,
    revision: hasJoined ? log.revision : null,
    store: hasJoined ? { keys: store.keys, bytes: store.bytes, maxBytes: store.bytesAtMost } : null,
    isRestoring: peer.state.local.get(restoreMarker) !== undefined,
  }
}

async function members(context: Context, showsAll: boolean): Promise<void> {
  const peer = await context.find()
  const rows = membersOf(peer).filter(({ status }) => showsAll || status !== 'left')
  await context.output.result(rows, () =>
    table([
      ['NAME', 'ROLE', 'STATUS', 'ADDRESS', 'ID'],
      ...rows.map(({ name, role, status, address, id }) => [name, role, status, address, id]),
    ]),
  )
}
