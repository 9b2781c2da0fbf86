/** ZooKeeper's C client against the gateways of three Quorate peers. */
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { compile } from './compile.ts'
import type { Command } from './program.ts'
import { commands, quorate } from './quorate.ts'
import { addressOf, freePorts, type System } from './system.ts'
import { srvr } from './zookeeper.ts'

const network = 3
const source = fileURLToPath(new URL('zookeeper-client.c', import.meta.url))
/** The shortest that a gateway grants by default. */
const sessionTimeoutMs = '4000'

let client = ''

export const gateway: System = {
  name: 'gateway',
  prepare: (directory) => {
    client = join(directory, 'gateway-client')
    return compile(source, client, 'zookeeper_st', 'gcc, libzookeeper-st-dev')
  },
  version: () => `the gateway of ${quorate.version()}`,
  describe: (timing) => ({
    ...quorate.describe(timing),
    client: 'zookeeper-client.c: the C client, asynchronous, one thread',
  }),
  layOut: async (place) => {
    const hosts = Array.from({ length: place.size }, (_, i) => addressOf(network, i))
    const addresses = await Promise.all(
      hosts.map(async (host) => `${host}:${await freePorts(host, 1)}`),
    )
    const peers = (await commands(place, network)).map(
      (peer, i): Command => [...peer, `${addresses[i]}`],
    )
    return {
      peers,
      client: (index) => [client, addresses[index] as string, sessionTimeoutMs],
      followerClient: (leader) => [
        client,
        addresses.filter((_, i) => i !== leader).join(),
        sessionTimeoutMs,
      ],
      leads: async (index) => (await srvr(addresses[index] as string)).includes('Mode: leader'),
    }
  },
}
