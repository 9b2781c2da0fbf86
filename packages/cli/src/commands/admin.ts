/** `transfer`, `voters`, `reconfigure` and `recover`. */

import { isDeepStrictEqual } from 'node:util'
import { decodeTags } from '@quorate/cluster'
import { lookAtOutage } from '@quorate/inspect'
import type { Command } from 'commander'
import { parseInteger, parseNumbers, parseTiming, type TimingFlag } from '../arguments.ts'
import { noQuorumFailure } from '../connection/join.ts'
import { LeaderWatch } from '../connection/leader-watch.ts'
import { findMember, isPresent, membersOf } from '../connection/roles.ts'
import { keepTransferring } from '../connection/transfer.ts'
import type { CommandContext } from '../context.ts'
import { exitCodes, Failure } from '../failure.ts'
import { examples } from '../help.ts'
import { confirm } from '../terminal/confirm.ts'
import { table } from '../terminal/table.ts'

/** Changes that wait for old sessions and leases take a few safety periods. */
const slowChangeMs = 90_000

interface Settings {
  readonly timing?: TimingFlag
  readonly limits?: Record<string, number>
}

export function addAdminCommands(program: Command, context: CommandContext): void {
  program
    .command('transfer')
    .description('transfer the leadership to another voter')
    .argument('<peer>', 'its name, address or id')
    .addHelpText('after', examples('quorate transfer api-2'))
    .action((name: string) => transfer(context, name))
  program
    .command('voters')
    .description('list the voters, or set their target number')
    .argument('[count]', 'an odd number from 1 to 63', parseInteger)
    .addHelpText('after', examples('quorate voters', 'quorate voters 3'))
    .action((count: number | undefined) => voters(context, count))
  program
    .command('reconfigure')
    .description("change the cluster's timing or limits")
    .option(
      '--timing <preset|name=ms,…>',
      'datacenter, local, lan, wan, economy, or single values',
      parseTiming,
    )
    .option('--limits <name=number,…>', 'such as valueBytes or storeBytes', parseNumbers)
    .addHelpText(
      'after',
      examples(
        'quorate reconfigure --timing wan',
        'quorate reconfigure --timing sessionTimeoutMs=8000 --limits storeBytes=536870912',
      ),
    )
    .action((settings: Settings) => reconfigure(context, settings))
  program
    .command('recover')
    .description('make a running peer start a new cluster after the majority is lost (unsafe)')
    .argument('[peer]', 'its name, address or id; needed if several peers are running')
    .option('--accept-data-loss', 'do not ask for confirmation')
    .addHelpText('after', examples('quorate recover api-1', 'quorate recover --accept-data-loss'))
    .action((name: string | undefined, flags: { acceptDataLoss?: boolean }) =>
      recover(context, name, flags.acceptDataLoss === true),
    )
}

async function transfer(context: CommandContext, text: string): Promise<void> {
  const { peer, overview } = await context.findWithoutKeys()
  if (overview === undefined && !peer.state.session.isHeld) throw noQuorumFailure(peer)
  const { id, name } = findMember(membersOf(peer), text)
  // A peer without a log learns of the new leader only from reports.
  const watch = overview && new LeaderWatch(peer)
  const isRunning = () => membersOf(peer).some((one) => one.id === id && isPresent(one))
  await keepTransferring(context, peer, id, isRunning).finally(() => watch?.stop())
  await context.output.result({ leader: { id, name }, term: peer.term }, () => [
    `${name} is the leader in term ${peer.term}`,
  ])
}

async function voters(context: CommandContext, count: number | undefined): Promise<void> {
  // A change names the configuration in the log that it replaces.
  const { peer, overview } =
    count === undefined ? await context.findWithoutKeys() : { peer: await context.find() }
  if (overview === undefined) {
    if (!peer.state.session.isHeld) throw noQuorumFailure(peer)
    await context.ask(peer, (options) =>
      count === undefined ? peer.state.sync(options) : peer.setVoters(count, options),
    )
  }
  const target = overview?.report.targetVoters ?? peer.inspect().votersWanted
  const rows = (overview ?? peer).quorum.voters.map(({ id, name }) => {
    const status = peer.members.get(id)?.status ?? 'unknown'
    return { id, name, status, isLeader: id === peer.leader?.id }
  })
  await context.output.result({ target, voters: rows }, () => [
    ...table([
      ['NAME', 'ROLE', 'STATUS', 'ID'],
      ...rows.map((one) => [one.name, one.isLeader ? 'leader' : 'voter', one.status, one.id]),
    ]),
    `The target is ${target}. The cluster approaches it as far as it has peers.`,
  ])
}

async function reconfigure(context: CommandContext, settings: Settings): Promise<void> {
  if (settings.timing === undefined && settings.limits === undefined) {
    throw new Failure(exitCodes.usage, 'pass --timing, --limits or both')
  }
  const peer = await context.connect()
  await context.ask(peer, (options) => peer.reconfigure({ ...settings, ...options }), slowChangeMs)
  await context.output.result(settings, () => ['Reconfigured the cluster'])
}

async function recover(
  context: CommandContext,
  text: string | undefined,
  isConfirmed: boolean,
): Promise<void> {
  const { output } = context
  const { peer } = await context.findWithoutKeys()
  if (peer.leader !== undefined) {
    const problem = `${peer.leader.name} leads the cluster, so it needs no recovery`
    throw new Failure(exitCodes.refused, problem)
  }
  const candidates = membersOf(peer).filter(
    ({ role, status }) => status === 'alive' && (role === 'voter' || role === 'learner'),
  )
  const [only, ...others] = candidates
  if (only === undefined)
    throw new Failure(exitCodes.refused, 'no running peer has data to recover')
  const outage = await lookAtOutage(peer, context.signal)
  // The request may get through where the answers do not.
  if (outage.reachable.every(({ note }) => note === 'no answer')) {
    throw noQuorumFailure(peer, outage)
  }
  const { newest } = outage
  if (text === undefined && others.length > 0) {
    const names = candidates.map(({ id, name, role }) => {
      const revision = outage.reachable.find((one) => one.id === id)?.revision ?? 'unknown'
      return `${name} (${role}, revision ${revision})`
    })
    const best = newest === null ? '' : `; ${newest.name} has the newest log`
    throw new Failure(
      exitCodes.usage,
      `name the peer whose data to keep: ${names.join(', ')}${best}`,
    )
  }
  const { id, name } = text === undefined ? only : findMember(candidates, text)
  const logOf = (wanted: string | undefined) =>
    outage.reachable.find((one) => one.id === wanted)?.log
  if (newest !== null && !isDeepStrictEqual(logOf(id), logOf(newest.id))) {
    output.note(
      `quorate: warning: the log of ${name} differs from that of ${newest.name}, which is the better choice; see \`quorate status\``,
    )
  }
  if (!isConfirmed) {
    output.note(
      `${name} will start a new cluster from its own data. Writes that it lacks are lost.`,
    )
    output.note('First stop the missing voters for good, or there may be two clusters.')
    await confirm(name, '--accept-data-loss', context.signal)
  }
  output.note(`Asking ${name} to recover. It first waits for the old sessions to end.`)
  const recovered = await context.ask(
    peer,
    (options) => peer.recover({ acceptDataLoss: true, peer: id, ...options }),
    slowChangeMs,
  )
  await output.result({ ...recovered, peer: { id, name } }, () => [
    `${name} leads the new cluster ${recovered.cluster}, in epoch ${recovered.epoch}`,
  ])
  const { isDurable, hostDigest } = decodeTags(peer.members.get(id)?.tags ?? new Uint8Array(0))
  const steps = stepsAfterRecovery(isDurable, hostDigest !== undefined)
  for (const line of ['What to do next:', ...steps]) output.note(line)
}

function stepsAfterRecovery(isDurable: boolean, isOnLan: boolean): string[] {
  const others = isOnLan
    ? 'Leave the other running devices on. Each rejoins by itself, or warns and names the `quorate keep` command to run. Rename the storage directory of each stopped device, and start it only while the new leader runs: on their old directories, they can form a second cluster that grants the same locks.'
    : isDurable
      ? 'Stop every other peer, rename its storage directory, and start it on an empty directory, without `bootstrap: { expect: 1 }`. Do the same for peers that are down: on their old directories, they can form a second cluster that grants the same locks.'
      : 'Restart every other peer, without `bootstrap: { expect: 1 }`, so that it joins the new cluster.'
  return [`  - ${others}`, '  - Run `quorate status` until it shows all voters.']
}
