/** Starts the systems of the queue benchmark, on loopback. */
import { mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { installedProgram, releasedProgram } from '@quorate/tools/built-program'
import { commits } from '@quorate/tools/releases/history'
import type { PeerOptions } from 'quorate'
import { freePorts } from '../compare/systems/system.ts'
import { Forked, scratchDirectory } from '../harness/child.ts'
import { startRedis } from '../harness/redis.ts'
import type { Message, Request } from './protocol.ts'

export type Process = Forked<Message, Request>

/** Starts the application's process with this number, from 0 to 2, or starts it again. */
export type Start = (index: number) => Promise<Process>

const host = '127.0.0.1'
const limitMs = 120_000

const scratch = scratchDirectory()
const newDirectory = () => mkdtempSync(join(scratch, 'data-'))

const source = new URL('quorate-process.ts', import.meta.url)
let installed: Promise<string> | undefined

async function ready(program: string, argument: string): Promise<Process> {
  const started: Process = new Forked(program, [argument], { limitMs })
  await started.next('ready')
  return started
}

/** Three voters with disks, as the installed package. */
export async function quorate(): Promise<Start> {
  installed ??= installedProgram(source)
  return await voters(await installed)
}

export const [[releasedVersion, releasedCommit]] = Object.entries(commits)

/** The same, as the latest release shipped. */
export async function released(): Promise<Start> {
  return await voters(await releasedProgram(source, releasedCommit))
}

async function voters(program: string): Promise<Start> {
  const directory = newDirectory()
  const ports = await freePorts(host, 3)
  return (index) => {
    const options: PeerOptions = {
      cluster: 'queue-benchmark',
      listen: { host, port: ports[index] ?? 0 },
      discovery: { lan: false, seeds: ports.map((port) => `${host}:${port}`) },
      bootstrap: { expect: 3 },
      storage: { directory: join(directory, `p${index}`) },
    }
    return ready(program, JSON.stringify(options))
  }
}

/** One Redis server that syncs every write, without a replica. */
export async function bullmq(): Promise<Start> {
  const port = await startRedis({ appendonly: 'yes', appendfsync: 'always' })
  const program = fileURLToPath(new URL('bullmq-process.ts', import.meta.url))
  return () => ready(program, `${port}`)
}
