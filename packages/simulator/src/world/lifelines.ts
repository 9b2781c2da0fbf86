/**
 * Simulated lifelines. The kernel of a dead process closes the drained line of each pair, and resets
 * the other. A FIN is sent again until it arrives, but a reset is sent once. A middlebox keeps the
 * addresses and ports, and ends both lines alike.
 */
import type { LifelineAction, LifelineInput, Lifelines } from '@quorate/kernel'
import type { Handle } from './datagrams.ts'
import type { SimulatedProcess } from './process.ts'
import type { Topology } from './topology.ts'
import type { World } from './world.ts'

/** After this time, a keep-alive finds a line whose other end is gone. */
const keepAliveMs = 25_000
const retransmitMs = 200
const dialTimeoutMs = 20_000

const roles = ['drained', 'unread'] as const
type Role = (typeof roles)[number]
export type LineEnding = 'closed' | 'reset'

interface Pair {
  readonly token: string
  readonly holder: SimulatedProcess
  readonly voter: SimulatedProcess
  /** The lines on which nothing has been sent to the voter. */
  readonly open: Set<Role>
}

export class LifelineNetwork {
  /** The machines behind NAT. */
  readonly translated = new Set<number>()
  /** The machines behind a middlebox that passes a reset on as a FIN, or drops it. */
  readonly resetsBecome = new Map<number, 'closed' | 'nothing'>()
  /** How long the main thread of a machine's process needs to open a pair. */
  readonly dialMs = new Map<number, number>()
  /** How many trials the holders have begun. */
  trials = 0
  readonly #world: World
  readonly #topology: Topology
  readonly #handles = new Map<SimulatedProcess, Handle>()
  readonly #watchers = new Map<string, SimulatedProcess>()
  readonly #pairs = new Map<string, Pair>()
  #tokens = 0

  constructor(world: World, topology: Topology) {
    this.#world = world
    this.#topology = topology
  }

  port(process: SimulatedProcess, warn: (text: string) => void): Lifelines {
    return {
      obstacle: undefined,
      newToken: () => `token-${++this.#tokens}`,
      perform: (action) =>
        action.type === 'warn' ? warn(action.text) : this.#perform(process, action),
    }
  }

  open(process: SimulatedProcess, handle: Handle): void {
    this.#handles.set(process, handle)
  }

  /** Handles a process's death, or the closing of its ports while it lives. */
  close(process: SimulatedProcess, { losesPower = false } = {}): void {
    this.#handles.delete(process)
    for (const pair of this.pairsOf(process)) {
      this.#pairs.delete(pair.token)
      this.#end(pair, 'drained', process.isAlive ? 'reset' : 'closed', losesPower)
      this.#end(pair, 'unread', 'reset', losesPower)
    }
    for (const [token, voter] of this.#watchers)
      if (voter === process) this.#drop(token, losesPower)
  }

  /** A firewall or proxy ends every line of the process, those of a pair `apartMs` after each other. */
  endAll(
    process: SimulatedProcess,
    ending: LineEnding,
    apartMs = 0,
    first: Role = 'drained',
  ): void {
    for (const pair of this.pairsOf(process)) {
      for (const role of roles) {
        this.#world.after(role === first ? 0 : apartMs, () => this.endOne(pair, role, ending))
      }
    }
  }

  /** The pairs that the process holds, for `endOne`. */
  pairsOf(process: SimulatedProcess): readonly Pair[] {
    return [...this.#pairs.values()].filter(({ holder }) => holder === process)
  }

  /** The holder reads only the drained line, so it does not notice the end of the other. */
  endOne(pair: Pair, role: Role, ending: LineEnding): void {
    this.#end(pair, role, ending)
    if (role === 'drained') this.#lose(pair.holder, pair.token, 0)
  }

  #perform(process: SimulatedProcess, action: Exclude<LifelineAction, { type: 'warn' }>): void {
    const { token } = action
    if (action.type === 'dial') return this.#dial(process, action)
    if (action.type === 'watch') return void this.#watchers.set(token, process)
    if (action.type === 'drop') return this.#drop(token)
    const pair = this.#pairs.get(token)
    this.#pairs.delete(token)
    if (pair !== undefined) for (const role of roles) this.#end(pair, role, 'reset')
  }

  #dial(holder: SimulatedProcess, action: Extract<LifelineAction, { type: 'dial' }>): void {
    const { token, address, trialToken } = action
    const topology = this.#topology
    const voter = topology.at(address)
    const isReachable =
      voter !== undefined &&
      topology.carriesLinksBothWays(holder.machine, voter.machine) &&
      !topology.isBarred(holder.machine, voter.machine)
    if (!isReachable) return this.#lose(holder, token, retransmitMs)
    const pair: Pair = { token, holder, voter, open: new Set(roles) }
    this.#pairs.set(token, pair)
    let isAnswered = false
    this.#world.after(dialTimeoutMs, () => {
      if (isAnswered) return
      this.#deliver(holder, { type: 'lifeline', token, event: 'lost', cause: 'unreachable' })
    })
    const accept = () => {
      isAnswered = true
      if (this.#watchers.get(token) !== voter) return this.#lose(holder, token, 1)
      const suffix = this.translated.has(holder.machine) ? ' translated' : ''
      for (const role of roles) {
        const line = role + suffix
        this.#handles.get(voter)?.({ type: 'lifeline', token, event: 'accepted', line })
      }
      const names = { drained: 'drained', unread: 'unread' }
      const finish = () => {
        if (trialToken !== undefined) this.#try({ ...pair, token: trialToken })
        this.#handles.get(holder)?.({ type: 'lifeline', token, event: 'dialled', ...names })
      }
      this.#world.after(topology.drawDelayMs(voter.machine, holder.machine), () =>
        holder.arrive('stream', finish),
      )
    }
    const busyMs = this.dialMs.get(holder.machine) ?? 0
    const delayMs = busyMs + 3 * topology.drawDelayMs(holder.machine, voter.machine)
    this.#world.after(delayMs, () => voter.arrive('stream', accept))
  }

  #try(trial: Pair): void {
    this.trials++
    this.#end({ ...trial, open: new Set(['drained']) }, 'drained', 'reset')
  }

  #drop(token: string, isSilent = false): void {
    this.#watchers.delete(token)
    const pair = this.#pairs.get(token)
    if (pair === undefined) return
    const [from, to] = [pair.voter.machine, pair.holder.machine]
    const arrives = !isSilent && this.#topology.carriesLinks(from, to)
    this.#lose(pair.holder, token, arrives ? this.#topology.drawDelayMs(from, to) : keepAliveMs)
  }

  #end(pair: Pair, line: Role, sent: LineEnding, isSilent = false): void {
    if (!pair.open.delete(line)) return
    const { token, holder, voter } = pair
    const ending = sent === 'reset' ? (this.resetsBecome.get(holder.machine) ?? sent) : sent
    if (ending === 'nothing') return
    const world = this.#world
    const giveUpAt = world.now + keepAliveMs
    const tell = (event: LineEnding | 'broken') => () =>
      this.#deliver(voter, { type: 'lifeline', token, event, line })
    const send = (): void => {
      if (this.#watchers.get(token) !== voter) return
      const isCarried = !isSilent && this.#topology.carriesLinks(holder.machine, voter.machine)
      if (isCarried && !this.#topology.isLost()) {
        world.after(this.#topology.drawDelayMs(holder.machine, voter.machine), tell(ending))
      } else if (ending === 'reset' || isSilent) world.after(keepAliveMs, tell('reset'))
      else if (world.now < giveUpAt) world.after(retransmitMs, send)
      else tell('broken')()
    }
    send()
  }

  #lose(holder: SimulatedProcess, token: string, afterMs: number): void {
    this.#world.after(afterMs, () =>
      this.#deliver(holder, { type: 'lifeline', token, event: 'lost' }),
    )
  }

  #deliver(process: SimulatedProcess, input: LifelineInput): void {
    process.arrive('stream', () => this.#handles.get(process)?.(input))
  }
}
