/** The replicas of a service with `bootstrap: 'auto'`, and the assertions about what they did. */
import assert from 'node:assert/strict'
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import type { PeerOptions } from 'quorate'
import { answerLimitMs, type PeerReport } from '../diagnosis.ts'
import { trackProcess } from '../leftovers.ts'
import { monotonicMs } from '../monotonic.ts'
import { uniqueCluster } from '../peers.ts'
import { withTestStorage } from '../test-storage.ts'
import { until, within } from '../until.ts'

interface Write {
  readonly type: 'wrote'
  /** When the write began. */
  readonly at: number
  readonly cluster: string
  readonly voters: number
  readonly isLeader: boolean
  /** The id of the writer's session. */
  readonly session: string
  /** The replicas whose keys the writer sees. */
  readonly names: readonly string[]
}

interface Hold {
  readonly type: 'held'
  readonly from: number
  readonly to: number
  readonly token: bigint
}

export type ReplicaReport =
  | Write
  | Hold
  | { readonly type: 'recovered'; readonly keptRevision: number }
  | ({ readonly type: 'peer' } & PeerReport)

export interface Replica {
  readonly name: string
  readonly child: ChildProcess
  lastWrite: Write | undefined
  /** The `keptRevision` of each `cluster:recover` event. */
  readonly recoveries: number[]
}

function describeReplica({ name, child, lastWrite }: Replica): string {
  const end = child.exitCode ?? child.signalCode
  const state = end === null ? 'runs' : `has ended with ${end}`
  if (lastWrite === undefined) return `${name} ${state}, and has never written`
  const { at, cluster, voters } = lastWrite
  return `${name} ${state}, and wrote ${Math.round(monotonicMs() - at)} ms ago to ${cluster}, with ${voters} voters`
}

async function reportOf(replica: Replica): Promise<PeerReport> {
  const { child } = replica
  const answer = new Promise<PeerReport>((resolve, reject) => {
    child.on('message', (report: ReplicaReport) => report.type === 'peer' && resolve(report))
    child.send('report', (error) => error && reject(error))
  })
  return await within('it reports its peer', answer, answerLimitMs).catch((error: Error) => ({
    state: `${describeReplica(replica)}; ${error.message}`,
    events: [],
  }))
}

/** Waits until exactly one of these replicas leads, and puts it first. */
export async function leaderFirst(all: readonly Replica[]): Promise<Replica[]> {
  const leader = await until('exactly one replica leads', () => {
    const leaders = all.filter(({ lastWrite }) => lastWrite?.isLeader)
    return leaders.length === 1 ? leaders[0] : undefined
  })
  return [leader, ...all.filter((one) => one !== leader)]
}

const program = new URL('replica-program.ts', import.meta.url)

export class Replicas {
  readonly running = new Set<Replica>()
  readonly #options: Partial<PeerOptions>
  readonly #cluster = uniqueCluster('auto')
  readonly #holds = new Map<string, Hold>()
  #count = 0

  constructor(options: Partial<PeerOptions> = {}) {
    this.#options = options
  }

  /** `enter` is a command prefix that runs the process on another host. */
  start(more: Partial<PeerOptions> = {}, enter: readonly string[] = []): Replica {
    const name = `r${++this.#count}`
    const options = { cluster: this.#cluster, name, bootstrap: 'auto', ...this.#options, ...more }
    const [execPath = '', ...execArgv] = [...enter, process.execPath]
    const all = withTestStorage(options as PeerOptions)
    const child = fork(program, [JSON.stringify(all)], {
      execPath,
      execArgv,
      serialization: 'advanced',
    })
    const replica: Replica = { name, child, lastWrite: undefined, recoveries: [] }
    trackProcess(child, () => reportOf(replica))
    child.on('message', (report: ReplicaReport) => {
      if (report.type === 'wrote') replica.lastWrite = report
      else if (report.type === 'held') this.#holds.set(`${name} ${report.from}`, report)
      else if (report.type === 'recovered') replica.recoveries.push(report.keptRevision)
    })
    this.running.add(replica)
    return replica
  }

  async kill(replicas: Iterable<Replica> = this.running): Promise<void> {
    const ends = [...replicas].map(async (replica) => {
      const { child } = replica
      this.running.delete(replica)
      if (child.kill('SIGKILL')) await once(child, 'exit')
    })
    await Promise.all(ends)
  }

  /** Waits until these replicas all write to one cluster, and returns how long that took. */
  async writing(replicas: Iterable<Replica> = this.running): Promise<number> {
    const since = monotonicMs()
    const isDone = () => {
      const writes = [...replicas].map(({ lastWrite }) => lastWrite)
      const isRecent = writes.every((write) => write !== undefined && write.at > since)
      return isRecent && new Set(writes.map((write) => write?.cluster)).size === 1
    }
    await until('all replicas write to one cluster', isDone, 60_000).catch((cause: Error) => {
      throw new Error([cause.message, ...[...replicas].map(describeReplica)].join('\n'), { cause })
    })
    return monotonicMs() - since
  }

  /** Waits until some replica holds the lock. */
  async held(): Promise<void> {
    const since = monotonicMs()
    const isHeld = () => [...this.#holds.values()].some(({ to }) => to > since)
    await until('a replica holds the lock', isHeld, 60_000)
  }

  /** Asserts that the lock never had two holders, and that each had a higher token than the last. */
  assertOneHolder(): void {
    const holds = [...this.#holds.values()].sort((a, b) => a.from - b.from)
    assert.ok(holds.length > 0, 'the lock was held')
    for (const [i, hold] of holds.slice(1).entries()) {
      const before = holds[i] as Hold
      assert.ok(before.to < hold.from, `two holders for ${before.to - hold.from} ms`)
      assert.ok(before.token < hold.token, `token ${hold.token} follows ${before.token}`)
    }
  }
}
