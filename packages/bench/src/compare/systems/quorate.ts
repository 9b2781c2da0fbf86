/**
 * Quorate in the comparison. The application and the peer are one process, so there is no client.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { installedProgram } from '@quorate/tools/built-program'
import type { PeerOptions } from 'quorate'
import type { Command } from './program.ts'
import { addressOf, freePorts, type Place, type System, type Timing } from './system.ts'

let program: Promise<string> | undefined

const presets = { default: 'lan', fast: 'local' } as const

export const quorate: System = {
  name: 'quorate',
  prepare: () => undefined,
  version: () => {
    const manifest = new URL('../../../../quorate/package.json', import.meta.url)
    const { version } = JSON.parse(readFileSync(manifest, 'utf8')) as { version: string }
    return `quorate ${version}, Node ${process.version}`
  },
  describe: (timing: Timing) => ({
    options: { timing: presets[timing], storage: 'a directory', bootstrap: { expect: 3 } },
    client: 'quorate-peer.ts: the application is in the peer',
  }),
  layOut: async (place: Place) => ({
    peers: await commands(place, 0),
    client: undefined,
    followerClient: undefined,
    leads: async (_, peer) => (await peer.ask('leader')).leader === true,
  }),
}

/** Returns the command of each peer, on the loopback subnet with this number. */
export async function commands(place: Place, network: number): Promise<Command[]> {
  const { size, directory, timing, nodeArguments = [] } = place
  program ??= installedProgram(new URL('quorate-peer.ts', import.meta.url))
  const path = await program
  const indexes = Array.from({ length: size }, (_, i) => i)
  const ports = await Promise.all(indexes.map((i) => freePorts(addressOf(network, i), 1)))
  const seeds = ports.map(([port], i) => `${addressOf(network, i)}:${port}`)
  return indexes.map((i): Command => {
    const options: PeerOptions = {
      cluster: 'side-by-side',
      name: `p${i + 1}`,
      listen: { host: addressOf(network, i), port: ports[i]?.[0] ?? 0 },
      discovery: { lan: false, seeds },
      bootstrap: { expect: size },
      timing: presets[timing],
      storage: { directory: join(directory, `p${i + 1}`) },
    }
    return [process.execPath, ...nodeArguments, path, JSON.stringify(options)]
  })
}
