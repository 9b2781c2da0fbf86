/** `shards`: the sets of shards, and the owners of one set. */
import { shardNames, shardStatus } from '@quorate/recipes'
import type { Command } from 'commander'
import { ranges } from '../../dashboard/model/jobs/ranges.ts'
import type { Context } from '../context.ts'
import { exitCodes, Failure } from '../failure.ts'
import { examples } from '../help.ts'
import { table } from '../terminal/table.ts'

export function addShardsCommand(program: Command, context: Context): void {
  program
    .command('shards')
    .description('list the sets of shards; with a name, which peer owns which shard')
    .argument('[name]', 'only this set, with its owners')
    .addHelpText('after', examples('quorate shards', 'quorate shards tenants --json | jq .unowned'))
    .action((name: string | undefined) =>
      name === undefined ? list(context) : show(context, name),
    )
}

async function list(context: Context): Promise<void> {
  const peer = await context.connectSynced()
  const sets = shardNames(peer).map((name) => ({ name, ...shardStatus(peer, name) }))
  await context.output.result(sets, () =>
    table([
      ['NAME', 'SHARDS', 'PEERS', 'UNOWNED'],
      ...sets.map(({ name, count, members, unowned }) => [name, count, members.length, unowned]),
    ]),
  )
}

async function show(context: Context, name: string): Promise<void> {
  const status = shardStatus(await context.connectSynced(), name)
  const { count, members } = status
  if (count === 0) {
    throw new Failure(exitCodes.notFound, `no peer runs the shards ${name}; see \`quorate shards\``)
  }
  const owned = new Set(members.flatMap(({ shards }) => shards))
  const unowned = Array.from({ length: count }, (_, i) => i).filter((shard) => !owned.has(shard))
  const rows = unowned.length > 0 ? [...members, { name: '(no owner)', shards: unowned }] : members
  await context.output.result({ name, ...status }, () =>
    table([
      ['PEER', 'COUNT', 'SHARDS'],
      ...rows.map(({ name, shards }) => [name, shards.length, ranges(shards) || undefined]),
    ]),
  )
}
