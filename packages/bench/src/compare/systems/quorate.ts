/**
 * Quorate in the comparison. The application and the peer are one process, so there is no client.
 */
import { randomBytes } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import process from 'node:process'
import { installedProgram, releasedProgram } from '@quorate/tools/built-program'
import type { PeerOptions } from 'quorate'
import { sharedHosts } from './hosts.ts'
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

/** Returns the path of `quorate-peer.ts`, compiled beside an installed package. The first call builds both. */
export type Build = () => Promise<string>

const cluster = 'side-by-side'
const servedNetwork = 4
const presets = { default: 'lan', fast: 'local' } as const
/** The options of the variants without crash evidence. */
const withoutEvidence = {
  datacenter: { crashEvidence: 'off', timing: 'datacenter', worker: true },
  lan: { crashEvidence: 'off', timing: 'lan' },
  throws: { crashEvidence: 'off', releaseOnExit: true },
  short: { crashEvidence: 'off', timing: { sessionTimeoutMs: 2_000, safetyPeriodMs: 5_000 } },
} as const

export const checkout = buildOf()
export const quorate = quorateOf(checkout)

/** The build of the release at this commit, or else of this checkout. */
export function buildOf(commit?: string): Build {
  const source = new URL('quorate-peer.ts', import.meta.url)
  let program: Promise<string> | undefined
  return () => {
    program ??= commit === undefined ? installedProgram(source) : releasedProgram(source, commit)
    return program
  }
}

export function quorateOf(build: Build): System {
  return {
    ...embedded(build),
    variants: {
      cached: cached(build),
      served: served(build),
      datacenter: embedded(build, withoutEvidence.datacenter),
      lan: embedded(build, withoutEvidence.lan),
      throws: inFastify(embedded(build, withoutEvidence.throws)),
      short: embedded(build, withoutEvidence.short),
      lifelines: withLifelines(build),
      'lifelines-throws': inFastify(withLifelines(build)),
    },
  }
}

/** The path of the build's `quorate` command. */
export async function commandOf(build: Build): Promise<string> {
  return join(dirname(await build()), 'node_modules/quorate/dist/single/cli/main.js')
}

export function embedded(build: Build, overrides: Partial<PeerOptions> = {}): System {
  return {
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
    layOut: async (place) => ({
      ...(await commands(place, 0, overrides, build)),
      client: undefined,
      followerClient: undefined,
      leads: async (_, peer) => (await peer.ask('leader', 'leader')).leader === true,
    }),
  }
}

/** The options of the deployment guides, with each peer in a network namespace of its own. */
function withLifelines(build: Build): System {
  let port = 7_400
  return {
    ...embedded(build),
    layOut: async (place) => {
      const lan = await sharedHosts()
      port++
      const seeds = lan.numbers.map((number) => `${lan.addressOf(number)}:${port}`)
      const secret = randomBytes(32).toString('base64')
      const { peers } = await commands(place, seeds, { crashEvidence: 'lifelines', secret }, build)
      return {
        ...(await embedded(build).layOut(place)),
        peers: peers.map((peer, i): Command => ['env', ...lan.enter(i + 1), ...peer]),
        peerAddresses: seeds,
      }
    },
  }
}

/** The same processes as Fastify services. */
function inFastify(system: System): System {
  const variable = `FASTIFY_URL=${import.meta.resolve('fastify')}`
  return {
    ...system,
    layOut: async (place) => {
      const layout = await system.layOut(place)
      return { ...layout, peers: layout.peers.map((peer): Command => ['env', variable, ...peer]) }
    },
  }
}

/** The same processes, with a compile cache that an earlier cluster has filled. */
function cached(build: Build): System {
  let filledCache: Promise<string> | undefined
  return {
    ...embedded(build),
    layOut: async (place) => {
      filledCache ??= fillCache(build, place)
      return await withCache(build, await filledCache, place)
    },
  }
}

/** Three processes of `quorate serve`. Each client is an application whose peer does not vote. */
function served(build: Build): System {
  return {
    ...embedded(build),
    layOut: async ({ size, directory, timing }) => {
      const path = await build()
      const main = await commandOf(build)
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
}

/** Returns the command and the address of each peer, on the loopback subnet with this number or at these addresses. */
export async function commands(
  place: Place,
  network: number | string[],
  overrides: Partial<PeerOptions> = {},
  build = checkout,
) {
  const { size, directory, timing, nodeArguments = [] } = place
  const path = await build()
  const seeds = Array.isArray(network) ? network : await freeAddresses(size, network)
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
      acceptRisks: ['temporary-storage'],
      ...overrides,
    }
    return [process.execPath, ...nodeArguments, path, JSON.stringify(options)]
  })
  return { peers, peerAddresses: seeds }
}

function freeAddresses(size: number, network: number): Promise<string[]> {
  const hosts = Array.from({ length: size }, (_, i) => addressOf(network, i))
  return Promise.all(hosts.map(async (host) => `${host}:${await freePorts(host, 1)}`))
}

/** Runs a cluster whose processes exit by themselves, because only then Node writes its cache. */
async function fillCache(build: Build, place: Place): Promise<string> {
  const cache = join(dirname(await build()), 'compile-cache')
  const filling: System = { ...embedded(build), layOut: (own) => withCache(build, cache, own) }
  const started = await Cluster.start(filling, { ...place, directory: `${place.directory}-fill` })
  await started.cluster.finish()
  const files = readdirSync(cache, { recursive: true, withFileTypes: true })
  if (!files.some((file) => file.isFile())) throw new Error(`the compile cache ${cache} is empty`)
  return cache
}

async function withCache(build: Build, cache: string, place: Place): Promise<Layout> {
  const layout = await embedded(build).layOut(place)
  const peers = layout.peers.map((peer): Command => ['env', `NODE_COMPILE_CACHE=${cache}`, ...peer])
  return { ...layout, peers }
}
