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
  /** Each entry is a peer's address, after a mark if it is not a replica. */
  readonly entries: () => Promise<string[]>
  /** Removes this peer's entry. Never rejects. */
  readonly close: () => Promise<void>
}

export interface RegistryOptions {
  readonly warn?: (error: Error) => void
  /** The kernel's table of Unix sockets. `ProcSubset=pid` hides /proc/net, but not this path. */
  readonly table?: string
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
export async function registerOnHost(
  cluster: string,
  address: Address,
  options: RegistryOptions = {},
): Promise<HostRegistry> {
  const { warn, table = '/proc/self/net/unix' } = options
  const name = registryName(cluster)
  const directory = join(tmpdir(), name)
  const inFiles = () =>
    inDirectory(directory, address).catch((cause: NodeJS.ErrnoException) => {
      const flags =
        process.platform === 'linux' && process.permission?.has('fs.read', table) === false
          ? `--allow-fs-read=${table}`
          : `--allow-fs-read and --allow-fs-write for ${tmpdir()}`
      const what =
        cause.code === 'ERR_ACCESS_DENIED'
          ? `under \`node --permission\`; pass ${flags}`
          : `in ${directory} (${cause.message}); make the temporary directory writable`
      const text = `bootstrap 'auto' cannot register this process ${what}, or list the replicas in \`discovery\``
      throw new QuorateError('ERR_QUORATE_ADDRESS_UNAVAILABLE', text, { address })
    })
  if (process.platform !== 'linux') return await inFiles()
  const { problem, ...kernel } = await inKernel(name, address, table)
  if (problem === undefined) return kernel
  const files = await inFiles().catch(async (error: Error) => {
    await kernel.close()
    throw error
  })
  const text = `bootstrap 'auto' cannot list this machine's peers through the kernel (${problem}), so it uses ${directory}; replicas that do not share that directory may start a second cluster. Allow Unix sockets and ${table}, or list the replicas in \`discovery.file\``
  warn?.(new Error(text))
  // The socket stays, so that replicas outside the sandbox see this one.
  return both({ ...kernel, entries: async () => [] }, files)
}

/** Registers a peer that is not a replica, so that a new cluster can wait for its session to end. */
export function registerJoiner(
  cluster: string,
  address: Address,
  options?: RegistryOptions,
): Promise<HostRegistry> {
  return registerOnHost(cluster, joinerMark + address, options)
}

/** Sorts the entries of a registry into replicas and other peers. */
export function byRole(entries: readonly string[]): Pick<ListReading, 'addresses' | 'joiners'> {
  const all = [...new Set(entries)]
  const isJoiner = (entry: string) => entry.startsWith(joinerMark)
  return {
    addresses: all.filter((entry) => !isJoiner(entry)),
    joiners: all.filter(isJoiner).map((entry) => entry.slice(joinerMark.length)),
  }
}

/** `problem` is set in a sandbox that forbids or hides abstract sockets. */
async function inKernel(
  name: string,
  address: Address,
  table: string,
): Promise<HostRegistry & { readonly problem?: string }> {
  const server = createServer((socket) => socket.destroy()).unref()
  const close = () => new Promise<void>((resolve) => server.close(() => resolve()))
  // The last two columns are the socket's inode and its name.
  const line = new RegExp(`\\d+ @${name}-([^@\\s]+)`, 'g')
  const read = async () => [...(await readFile(table, 'latin1')).matchAll(line)]
  const entries = async () => {
    // The kernel may skip a line if other sockets close while the file is read, so it is read twice.
    return [...(await read()), ...(await read())].map(([, entry = '']) => entry)
  }
  try {
    // `exclusive` keeps `node:cluster` from binding the name in the primary process.
    await once(server.listen({ path: `\0${name}-${address}`, exclusive: true }), 'listening')
    server.on('error', () => {})
    if ((await entries()).includes(address)) return { entries, close }
    return { entries, close, problem: `${table} does not show abstract sockets` }
  } catch (error) {
    return { entries, close, problem: (error as Error).message.replaceAll('\0', '@') }
  }
}

function both(first: HostRegistry, second: HostRegistry): HostRegistry {
  return {
    entries: async () => [...(await first.entries()), ...(await second.entries())],
    close: async () => void (await Promise.all([first.close(), second.close()])),
  }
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
    entries: () => liveEntries(directory),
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
async function liveEntries(directory: string): Promise<string[]> {
  const entries: string[] = []
  for (const file of await readdir(directory)) {
    const [, pid, address] = /^(\d+)-(.+)$/.exec(file) ?? []
    if (address === undefined) continue
    const path = join(directory, file)
    if (isAlive(Number(pid))) entries.push(decodeURIComponent(address))
    else await rm(path, { force: true })
  }
  return entries
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ESRCH'
  }
}
