/**
 * The live peers of one cluster on this machine. An entry lasts exactly as long as its process,
 * whether that process runs, is stalled or is stopped.
 *
 * On Linux an entry is an abstract socket: the kernel removes it when the process ends, and it is
 * visible in just the network namespace that shares the loopback interface. Elsewhere it is a file
 * named after the process id, in the user's temporary directory.
 */
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { readdir, readFile, rm, rmdir } from 'node:fs/promises'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Address, type ListReading, QuorateError } from '@quorate/kernel'
import { registryName } from '../net/cluster-tag.ts'
import { clearTimeout, setTimeout } from '../time/real-time.ts'

export interface HostRegistry {
  readonly addresses: () => Promise<Address[]>
  /** Removes this peer's entry. Never rejects. */
  readonly close: () => Promise<void>
}

/** Starts the entry of a peer that is not a replica. */
const joinerMark = '+'

/** Cleaners of temporary directories remove files that were not touched for days. */
const touchIntervalMs = 3_600_000

/**
 * The entry exists when this returns, except in a Linux sandbox that needs the directory.
 *
 * @throws QuorateError ERR_QUORATE_ADDRESS_UNAVAILABLE if no entry can be made.
 */
export async function registerOnHost(cluster: string, address: Address): Promise<HostRegistry> {
  const name = registryName(cluster)
  const registry = process.platform === 'linux' ? await inKernel(name, address) : undefined
  const directory = join(tmpdir(), name)
  try {
    return registry ?? (await inDirectory(directory, address))
  } catch (cause) {
    const text = `bootstrap 'auto' cannot register this process in ${directory} (${(cause as Error).message}); make the temporary directory writable, or list the replicas in \`discovery\``
    throw new QuorateError('ERR_QUORATE_ADDRESS_UNAVAILABLE', text, { address })
  }
}

/** Registers a peer that is not a replica, so that a new cluster can wait for its session to end. */
export function registerJoiner(cluster: string, address: Address): Promise<HostRegistry> {
  return registerOnHost(cluster, joinerMark + address)
}

/** Sorts the entries of a registry into replicas and other peers. */
export function byRole(entries: readonly string[]): Pick<ListReading, 'addresses' | 'joiners'> {
  const isJoiner = (entry: string) => entry.startsWith(joinerMark)
  return {
    addresses: entries.filter((entry) => !isJoiner(entry)),
    joiners: entries.filter(isJoiner).map((entry) => entry.slice(joinerMark.length)),
  }
}

/** Returns undefined in a sandbox that forbids or hides abstract sockets. */
async function inKernel(name: string, address: Address): Promise<HostRegistry | undefined> {
  const server = createServer((socket) => socket.destroy()).unref()
  const close = () => new Promise<void>((resolve) => server.close(() => resolve()))
  const entry = new RegExp(` @${name}-([^@\\s]+)`, 'g')
  const read = async () => [...(await readFile('/proc/net/unix', 'latin1')).matchAll(entry)]
  // The kernel may skip a line if other sockets close while the file is read, so it is read twice.
  const addresses = async () => [
    ...new Set([...(await read()), ...(await read())].map(([, found = '']) => found)),
  ]
  try {
    // `exclusive` keeps `node:cluster` from binding the name in the primary process.
    await once(server.listen({ path: `\0${name}-${address}`, exclusive: true }), 'listening')
    server.on('error', () => {})
    if ((await addresses()).includes(address)) return { addresses, close }
  } catch {
    // The directory is used instead.
  }
  await close()
  return undefined
}

export async function inDirectory(directory: string, address: Address): Promise<HostRegistry> {
  const own = join(directory, `${process.pid}-${encodeURIComponent(address)}`)
  const write = (): void => {
    mkdirSync(directory, { recursive: true, mode: 0o700 })
    try {
      writeFileSync(own, '')
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
      // The last peer to leave has just removed the directory.
      write()
    }
  }
  write()
  const touch = () => {
    timer = setTimeout(touch, touchIntervalMs).unref()
    try {
      write()
    } catch {
      // The entry is probably still there, and the next attempt may succeed.
    }
  }
  let timer = setTimeout(touch, touchIntervalMs).unref()
  return {
    addresses: () => liveEntries(directory),
    close: async () => {
      clearTimeout(timer)
      await rm(own, { force: true }).catch(() => {})
      await rmdir(directory).catch(() => {})
    },
  }
}

/**
 * Removes the entries of processes that have ended. If a process id was reused, its entry stays, but
 * the census finds that its address refuses connections.
 */
async function liveEntries(directory: string): Promise<Address[]> {
  const addresses: Address[] = []
  for (const file of await readdir(directory)) {
    const [, pid, address] = /^(\d+)-(.+)$/.exec(file) ?? []
    if (address === undefined) continue
    if (isAlive(Number(pid))) addresses.push(decodeURIComponent(address))
    else await rm(join(directory, file), { force: true })
  }
  return addresses
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ESRCH'
  }
}
