/**
 * Measures the cost of snapshots in real processes, with 100,000 keys of 100 bytes on disk. It
 * reports event-loop stalls during compaction and while a new peer receives the state. It also
 * reports the restart time after a kill -9 of one peer and of all peers.
 *
 * Usage: `npm run bench -- snapshots [--keys 100000 --founders 3]`. With more processes than cores,
 * event loops also stall while they wait for a core; `--founders 1` shows the cost of snapshots
 * alone.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { builtProgram } from '@quorate/tools/built-program'
import type { PeerMessage, PeerRequest } from './snapshot-peer.ts'

const { values } = parseArgs({
  options: {
    keys: { type: 'string', default: '100000' },
    founders: { type: 'string', default: '3' },
  },
})
const keys = Number(values.keys)
const initialVoters = Array.from({ length: Number(values.founders) }, (_, i) => `p${i}`)
const program = await builtProgram(new URL('snapshot-peer.ts', import.meta.url))
const cluster = `snapshots-${randomUUID().slice(0, 8)}`
const root = mkdtempSync(join(tmpdir(), 'quorate-snapshots-'))

class Process {
  readonly name: string
  readonly #child: ChildProcess
  readonly #reported: PeerMessage[] = []
  #onReported: (() => void) | undefined

  constructor(name: string) {
    this.name = name
    const storage = { directory: join(root, name) }
    const bootstrap = initialVoters.includes(name) ? { expect: initialVoters.length } : undefined
    const options = { cluster, name, storage, bootstrap }
    this.#child = fork(program, [JSON.stringify(options)])
    this.#child.on('message', (reported: PeerMessage) => {
      this.#reported.push(reported)
      this.#onReported?.()
    })
    this.#child.on('exit', () => this.#onReported?.())
  }

  get #hasEnded(): boolean {
    return this.#child.exitCode !== null || this.#child.signalCode !== null
  }

  async hears<T extends PeerMessage['type']>(type: T): Promise<Extract<PeerMessage, { type: T }>> {
    for (;;) {
      const place = this.#reported.findIndex((reported) => reported.type === type)
      const [reported] = place < 0 ? [] : this.#reported.splice(place, 1)
      if (reported !== undefined) return reported as Extract<PeerMessage, { type: T }>
      if (this.#hasEnded) throw new Error(`${this.name} exited before it sent '${type}'`)
      await new Promise<void>((resolve) => {
        this.#onReported = resolve
      })
    }
  }

  async measured(): Promise<Extract<PeerMessage, { type: 'measured' }>> {
    this.ask({ type: 'measured' })
    return await this.hears('measured')
  }

  ask(asked: PeerRequest): void {
    this.#child.send(asked)
  }

  async kill(): Promise<void> {
    if (this.#hasEnded) return
    const exit = once(this.#child, 'exit')
    this.#child.kill('SIGKILL')
    await exit
  }
}

async function show(what: string, processes: readonly Process[]): Promise<void> {
  for (const each of processes) {
    const { maxMs, p99Ms, ownMs, gcMs, marks } = await each.measured()
    const seen = ['log-compacted', 'snapshot-sent', 'snapshot-installed']
      .map((mark) => `${mark} ${marks[mark] ?? 0}`)
      .join(', ')
    const figures = [p99Ms, maxMs, ownMs, gcMs].map((ms) => ms.toFixed(1).padStart(8)).join(' ')
    console.log(`${what.padEnd(34)} ${each.name.padEnd(4)} ${figures}  ${seen}`)
  }
}

const processes = initialVoters.map((name) => new Process(name))
try {
  const reported = await Promise.all(processes.map((each) => each.hears('ready')))
  const leader = processes[reported.findIndex(({ leads }) => leads)] ?? processes[0]
  if (leader === undefined) throw new Error('the cluster has no leader')
  console.log(`${keys} keys of 100 bytes; event loop delay in milliseconds, leader ${leader.name}`)
  console.log(
    `${'while'.padEnd(34)} peer ${'p99'.padStart(8)} ${'max'.padStart(8)} ${'own max'.padStart(8)} ${'GC max'.padStart(8)}  so far`,
  )
  await show('the peers become ready', processes)
  leader.ask({ type: 'write', keys, rounds: 1 })
  await leader.hears('written')
  await show('the store is filled', processes)
  leader.ask({ type: 'write', keys, rounds: 4 })
  await leader.hears('written')
  await show('all keys are rewritten four times', processes)
  const late = new Process('late')
  processes.push(late)
  await late.hears('ready')
  await show('another peer joins', processes)
  const other = processes.find((each) => each !== leader) ?? late
  await other.kill()
  const returned = new Process(other.name)
  processes.push(returned)
  const { loadMs, createMs, keys: loaded } = await returned.hears('open')
  const { readyMs, term } = await returned.hears('ready')
  console.log(
    `${other.name} killed and started: ${loaded} keys in ${createMs.toFixed(0)} ms, ready in ` +
      `${readyMs.toFixed(0)} ms, from createPeer; before it Node took ${loadMs.toFixed(0)} ms`,
  )
  await Promise.all(processes.map((each) => each.kill()))
  const again = initialVoters.map((name) => new Process(name))
  processes.push(...again)
  const back = await Promise.all(again.map((each) => each.hears('ready')))
  await show('all restart, after the election', again)
  const lastMs = Math.max(...back.map((each) => each.readyMs))
  const terms = Math.max(...back.map((each) => each.term)) - term
  console.log(`all killed and started: ready in ${lastMs.toFixed(0)} ms, terms taken: ${terms}`)
} finally {
  await Promise.all(processes.map((each) => each.kill()))
  rmSync(root, { recursive: true, force: true })
}
