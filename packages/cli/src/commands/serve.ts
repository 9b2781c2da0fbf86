/** `serve`: runs a peer that has no application. */
import { aborted } from 'node:util'
import { openGateway } from '@quorate/gateway'
import type { PeerOptions } from '@quorate/peer'
import { internalsOf, parsers } from '@quorate/peer/internal'
import type { Command } from 'commander'
import {
  parseBootstrap,
  parseCrashEvidence,
  parseInteger,
  parseList,
  parseNumbers,
  parseTiming,
} from '../arguments.ts'
import { flag, peerOptionsOf } from '../connection/flags.ts'
import type { CommandContext } from '../context.ts'
import { exitCodes, Failure } from '../failure.ts'
import { examples } from '../help.ts'
import { Interrupted } from '../interrupts.ts'
import { stderrLogger } from '../terminal/logger.ts'
import {
  type GatewayFlags,
  gatewayFlags,
  gatewayOptionsOf,
  withoutGatewayFlags,
} from './serve-gateway.ts'

type Flags = Pick<
  PeerOptions,
  | 'acceptRisks'
  | 'allow'
  | 'bootstrap'
  | 'name'
  | 'voters'
  | 'priority'
  | 'timing'
  | 'limits'
  | 'crashEvidence'
  | 'zone'
> &
  GatewayFlags & {
    readonly data?: string
    readonly discoveryLagMs?: number
    readonly adopt?: boolean
    readonly election?: 'bully' | 'ring'
  }

export function addServeCommand(program: Command, context: CommandContext): void {
  const command = program
    .command('serve')
    .description('run a plain peer, such as a third voter beside two replicas')
    .addHelpText(
      'after',
      examples(
        'quorate serve -c orders --bootstrap auto',
        'quorate serve -c orders --bootstrap auto --zookeeper 127.0.0.1:2181',
        'quorate serve -c orders --zookeeper 0.0.0.0:2181 --zookeeper-allow 10.0.0.0/8',
        'quorate serve -c orders --bootstrap 3 --data /var/lib/quorate --listen 10.0.0.7:7400 \\',
        '  --seeds 10.0.0.5:7400,10.0.0.6:7400 --secret-file /etc/quorate/secret',
      ),
    )
    .action((flags: Flags) => serve(context, flags))
  const options = [
    flag(
      '--bootstrap <auto|n|none>',
      'how to start a cluster; by default, only join one',
    ).argParser(parseBootstrap),
    flag('--discovery-lag-ms <ms>', 'how long the list of replicas may lag').argParser(
      parseInteger,
    ),
    flag('--data <directory|memory>', 'where to store the state'),
    flag('--name <name>', "this peer's display name"),
    flag('--voters <n>', 'the target number of voters of a new cluster').argParser(parseInteger),
    flag('--priority <n>', 'preference for leadership, -100 to 100').argParser(parseInteger),
    flag('--zone <name>', 'the machines that may fail together, such as eu-west-1a'),
    flag('--timing <preset|name=ms,…>', "the cluster's timing").argParser(parseTiming),
    flag('--limits <name=number,…>', "the cluster's limits").argParser(parseNumbers),
    flag('--election <algorithm>', "the cluster's algorithm").choices(['bully', 'ring']),
    flag(
      '--crash-evidence <lifelines|auto|off>',
      'whether proof of a crash replaces the timeouts',
    ).argParser(parseCrashEvidence),
    flag('--allow <id,…>', 'the only peers that may connect').argParser(parseList),
    flag('--accept-risks <name,…>', 'the risks not to tell of').argParser(parseList),
    ...gatewayFlags(),
  ]
  for (const option of options) command.addOption(option)
  command.option('--adopt', 'accept a copied or moved --data directory (env: QUORATE_ADOPT=true)')
}

async function serve(context: CommandContext, flags: Flags): Promise<void> {
  const { output, signal } = context
  const {
    data,
    adopt: hasFlag,
    election,
    discoveryLagMs: lagMs,
    ...options
  } = withoutGatewayFlags(flags)
  const adopt = hasFlag ?? parsers.isOn(process.env.QUORATE_ADOPT ?? '')
  // Refuse wrong options before the peer joins and becomes a voter.
  const gatewayPorts = await gatewayOptionsOf(flags)
  const isOnDisk = data !== undefined && data !== 'memory'
  if (adopt && !isOnDisk)
    throw new Failure(exitCodes.usage, '--adopt needs --data with a directory')
  const shared = await peerOptionsOf(context.flags)
  const starting = context.start({
    ...shared,
    ...options,
    // Commander turns the result for `none` into an empty string.
    bootstrap: options.bootstrap || undefined,
    discovery: { ...shared.discovery, lagMs },
    zookeeperLimits: gatewayPorts.length > 0,
    storage: isOnDisk ? { directory: data, adopt } : data,
    election: { algorithm: election },
    logger: stderrLogger(output, context.flags.verbose ? 'debug' : 'info'),
  })
  const peer = await starting.catch((error) => {
    if (!(error instanceof Interrupted)) throw error
  })
  if (peer === undefined) return
  internalsOf(peer)?.observer.markPlain()
  const { name, address } = peer
  // A server keeps running when the reader of its output has gone.
  const announce = (event: string, text: string, more = {}) =>
    void output.result({ event, id: peer.id, name, address, ...more }, () => [text]).catch(() => {})
  announce('listening', `${name} is listening on ${address}`)
  peer.once('session:open', () => announce('ready', `${name} is ready`))
  for (const port of gatewayPorts) {
    const gateway = await openGateway(peer, port.options)
    const how = port.name === 'zookeeper-tls' ? ' over TLS' : ''
    const text = `${name} serves ZooKeeper's clients${how} on ${gateway.address}`
    announce(port.name, text, { zookeeper: gateway.address })
  }
  await aborted(signal, process)
  await peer.stop()
  if (!(signal.reason instanceof Interrupted)) throw signal.reason
}
