/**
 * Quorate in the comparison. The application and the peer are one process, so there is no client.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import process from 'node:process'
import { installedProgram } from '@quorate/tools/built-program'
import type { PeerOptions } from 'quorate'
import type { Command } from './program.ts'
import {
  addressOf,
  Cluster,
  freePorts,
  type Layout,
  type Place,
  type System,
  type Timing,
} from './system.ts'

let program: Promise<string> | undefined
let filledCache: Promise<string> | undefined

const cluster = 'side-by-side'
const servedNetwork = 4
const presets = { default: 'lan', fast: 'local' } as const
/** The options of the variants without crash evidence. The last are those of the deployment guides. */
const withoutEvidence = {
  datacenter: { crashEvidence: 'off', timing: 'datacenter', worker: true },
  lan: { crashEvidence: 'off', timing: 'lan' },
  throws: { crashEvidence: 'off', releaseOnExit: true },
} as const

const embedded: System = {
  name: 'quorate',
  prepare: () => undefined,
  version: () => {
    const manifest = new URL('../../../../quorate/package.json', import.meta.url)
    const { version } = JSON.parse(readFileSync(manifest, 'utf8')) as { version: string }
    return `quorate ${version}, Node ${process.version}`
  },
  describe: (timing: Timing) => ({
    options: { timing: presets[timing], storage: 'a directory', bootstrap: { expect: 3 } },
    ...(timing === 'default' && { withoutEvidence }),
    client: 'quorate-peer.ts: the application is in the peer',
  }),
  layOut: (place) => embeddedLayout(place, {}),
}

/** The same processes, with a compile cache that an earlier cluster has filled. */
const cached: System = {
  ...embedded,
  layOut: async (place) => {
    filledCache ??= fillCache(place)
    return await withCache(await filledCache, place)
  },
}

/** Three processes of `quorate serve`. Each client is an application whose peer does not vote. */
const served: System = {
  ...embedded,
  layOut: async ({ size, directory, timing }) => {
    const path = await peerProgram()
    const main = join(dirname(path), 'node_modules/quorate/dist/single/cli/main.js')
    const seeds = await freeAddresses(size, servedNetwork)
    const peers = seeds.map(
      (address, i): Command => [
        process.execPath,
        main,
        'serve',
        '--no-lan',
        `--cluster=${cluster}`,
        `--listen=${address}`,
        `--seeds=${seeds.join()}`,
        `--bootstrap=${size}`,
        `--timing=${presets[timing]}`,
        `--data=${join(directory, `p${i + 1}`)}`,
      ],
    )
    const options: PeerOptions = {
      cluster,
      voter: false,
      discovery: { lan: false, seeds },
      timing: presets[timing],
    }
    return {
      peers,
      peerAddresses: seeds,
      client: () => [process.execPath, path, JSON.stringify(options)],
      followerClient: undefined,
      // The clients belong to no particular server, so any may stand for the one at the leader.
      leads: async (index) => index === 0,
    }
  },
}

export const quorate: System = {
  ...embedded,
  variants: {
    cached,
    served,
    datacenter: {
      ...embedded,
      layOut: (place) => embeddedLayout(place, withoutEvidence.datacenter),
    },
    lan: { ...embedded, layOut: (place) => embeddedLayout(place, withoutEvidence.lan) },
    throws: { ...embedded, layOut: (place) => embeddedLayout(place, withoutEvidence.throws) },
  },
}

async function embeddedLayout(place: Place, overrides: Partial<PeerOptions>): Promise<Layout> {
  return {
    ...(await commands(place, 0, overrides)),
    client: undefined,
    followerClient: undefined,
    leads: async (_, peer) => (await peer.ask('leader', 'leader')).leader === true,
  }
}

/** Returns the command and the address of each peer, on the loopback subnet with this number. */
export async function commands(
  place: Place,
  network: number,
  overrides: Partial<PeerOptions> = {},
) {
  const { size, directory, timing, nodeArguments = [] } = place
  const path = await peerProgram()
  const seeds = await freeAddresses(size, network)
  const peers = seeds.map((address, i): Command => {
    const [host, port] = address.split(':')
    const options: PeerOptions = {
      // Several clusters may run at once.
      cluster: `${cluster}-${basename(directory)}`,
      name: `p${i + 1}`,
      listen: { host, port: Number(port) },
      discovery: { lan: false, seeds },
      bootstrap: { expect: size },
      timing: presets[timing],
      storage: { directory: join(directory, `p${i + 1}`) },
      ...overrides,
    }
    return [process.execPath, ...nodeArguments, path, JSON.stringify(options)]
  })
  return { peers, peerAddresses: seeds }
}

function peerProgram(): Promise<string> {
  program ??= installedProgram(new URL('quorate-peer.ts', import.meta.url))
  return program
}

function freeAddresses(size: number, network: number): Promise<string[]> {
  const hosts = Array.from({ length: size }, (_, i) => addressOf(network, i))
  return Promise.all(hosts.map(async (host) => `${host}:${await freePorts(host, 1)}`))
}

/** Runs a cluster whose processes exit by themselves, because only then Node writes its cache. */
async function fillCache(place: Place): Promise<string> {
  const cache = join(dirname(await peerProgram()), 'compile-cache')
  const filling: System = { ...embedded, layOut: (own) => withCache(cache, own) }
  const started = await Cluster.start(filling, { ...place, directory: `${place.directory}-fill` })
  await started.cluster.finish()
  const files = readdirSync(cache, { recursive: true, withFileTypes: true })
  if (!files.some((file) => file.isFile())) throw new Error(`the compile cache ${cache} is empty`)
  return cache
}

async function withCache(cache: string, place: Place): Promise<Layout> {
  const layout = await embedded.layOut(place)
  const peers = layout.peers.map((peer): Command => ['env', `NODE_COMPILE_CACHE=${cache}`, ...peer])
  return { ...layout, peers }
}
