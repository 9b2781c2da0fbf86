/** `shards`: the sets of shards, and the owners of one set. */

import { ranges, recipeScope, type ShardFacts, shardFacts, unownedShards } from '@quorate/inspect'
import { shardNames } from '@quorate/recipes'
import type { Command } from 'commander'
import { type Keys, type StaleFlag, showKeys, staleOption } from '../connection/read.ts'
import type { CommandContext } from '../context.ts'
import { exitCodes, Failure } from '../failure.ts'
import { examples } from '../help.ts'
import { failingFirst, table } from '../terminal/table.ts'

export function addShardsCommand(program: Command, context: CommandContext): void {
  program
    .command('shards')
    .description('list the sets of shards; with a name, which peer owns which shard')
    .argument('[name]', 'only this set, with its owners')
    .addOption(staleOption())
    .addHelpText('after', examples('quorate shards', 'quorate shards tenants --json | jq .unowned'))
    .action((name: string | undefined, flags: StaleFlag) =>
      showKeys(context, { ...flags, scope: recipeScope(['shards'], name) }, (keys) =>
        name === undefined ? list(context, keys) : show(context, keys, name),
      ),
    )
}

/** The result of `shards --json`. */
function jsonOf(name: string, { count, members, unowned }: ShardFacts) {
  return { name, count, unowned, members: members.map(({ isDead: _, ...member }) => member) }
}

async function list(context: CommandContext, { view, marked }: Keys): Promise<void> {
  const sets = shardNames(view).map((name) => ({ name, ...shardFacts(view, name) }))
  const shown = failingFirst(sets, ({ unowned, stranded }) => unowned + stranded > 0)
  const json = sets.map((one) => marked(jsonOf(one.name, one)))
  await context.output.result(json, () =>
    table([
      ['NAME', 'SHARDS', 'PEERS', 'UNOWNED'],
      ...shown.map(({ name, count, members, unowned }) => [name, count, members.length, unowned]),
    ]),
  )
}

async function show(context: CommandContext, { view, marked }: Keys, name: string): Promise<void> {
  const status = shardFacts(view, name)
  const { count, members } = status
  if (count === 0) {
    throw new Failure(exitCodes.notFound, `no peer runs the shards ${name}; see \`quorate shards\``)
  }
  const unowned = unownedShards(status)
  const owners = members.map(({ name, shards, isDead }) => ({
    name: isDead ? `${name} (dead)` : name,
    shards,
  }))
  const rows = unowned.length > 0 ? [...owners, { name: '(no owner)', shards: unowned }] : owners
  await context.output.result(marked(jsonOf(name, status)), () =>
    table([
      ['PEER', 'COUNT', 'SHARDS'],
      ...rows.map(({ name, shards }) => [name, shards.length, ranges(shards) || undefined]),
    ]),
  )
}
