/**
 * Starts, kills, stops and observes the members of any system in the same way. Each member is a
 * process with its own loopback address. Measurements use the lines that members print, timestamped
 * when they are read here.
 */

import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { until } from '@quorate/test-support/until'
import { Child } from '../harness/child.ts'
import { cpuSeconds } from '../harness/machine.ts'

/** How to run a system and parse its output. */
export interface System {
  readonly label: string
  /** Returns the command for a member. Numbers start at 1. */
  readonly command: (number: number, size: number) => readonly [string, ...string[]]
  /** Whether to measure only the idle cost. */
  readonly isIdle?: boolean
  /** Parses a line of output. Returns undefined if the line is irrelevant. */
  readonly read: (line: string) => MemberReport | undefined
}

export interface MemberReport {
  readonly word: 'alive' | 'dead'
  readonly about: string
}

export interface PeerMessage extends MemberReport {
  readonly by: string
  readonly at: number
}

export const nameOf = (number: number) => `m${number}`
export const addressOf = (number: number) => `127.0.1.${number}`

export class Group {
  readonly reported: PeerMessage[] = []
  readonly #system: System
  readonly #enter: readonly string[]
  readonly #size: number
  readonly #members = new Map<number, Child>()

  /** `enter` is the prefix that runs a command in the network namespace. */
  constructor(system: System, size: number, enter: readonly string[]) {
    this.#system = system
    this.#size = size
    this.#enter = enter
  }

  /** Starts all members, and resolves when each has seen all others alive. */
  async start(limitMs: number): Promise<void> {
    for (let number = 1; number <= this.#size; number++) this.#start(number)
    await this.#sawAlive(this.#pairs(), 0, limitMs)
  }

  /** Starts a member again and resolves when it and the others see each other. */
  async restart(number: number, limitMs: number): Promise<void> {
    const since = monotonicMs()
    this.#start(number)
    await this.#sawAlive(this.#pairsOf(number), since, limitMs)
  }

  /** Kills every member of this group by its process id. */
  async end(): Promise<void> {
    await Promise.all([...this.#members.values()].map((member) => member.kill()))
    this.#members.clear()
  }

  signal(number: number, signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): number {
    return this.#members.get(number)?.signal(signal) ?? monotonicMs()
  }

  async gone(number: number): Promise<void> {
    await this.#members.get(number)?.gone()
    this.#members.delete(number)
  }

  /**
   * Returns the sorted milliseconds from `since` until each other member reported this one dead.
   */
  async deathKnown(number: number, since: number, limitMs: number): Promise<number[]> {
    const firstOf = (by: string) =>
      this.reported.find(
        (it) => it.by === by && it.word === 'dead' && it.about === nameOf(number) && it.at > since,
      )?.at
    const others = this.#numbers().filter((other) => other !== number)
    const known = () => others.map((other) => firstOf(nameOf(other)))
    const isKnown = () => known().every((at) => at !== undefined)
    await until(`${this.#system.label}: the death is reported`, isKnown, limitMs)
    return known()
      .map((at) => (at ?? 0) - since)
      .sort((a, b) => a - b)
  }

  /** Resolves when this member and all others have reported each other alive since `since`. */
  async together(number: number, since: number, limitMs: number): Promise<void> {
    const others = this.#pairsOf(number).filter(([by]) => by !== number)
    await this.#sawAlive(others, since, limitMs)
  }

  /** The CPU seconds that all members have used so far. */
  cpuSeconds(): number {
    return cpuSeconds([...this.#members.values()].map((member) => member.process))
  }

  #start(number: number): void {
    const [file = '', ...args] = [...this.#enter, ...this.#system.command(number, this.#size)]
    const member = spawn(file, args, { stdio: ['ignore', 'pipe', 'inherit'] })
    member.on('error', (error) => {
      throw error
    })
    this.#members.set(number, new Child(member))
    createInterface({ input: member.stdout }).on('line', (line) => {
      const said = this.#system.read(line)
      if (said !== undefined) this.reported.push({ ...said, by: nameOf(number), at: monotonicMs() })
    })
  }

  #numbers(): number[] {
    return [...this.#members.keys()]
  }

  #pairs(): (readonly [number, number])[] {
    return this.#numbers().flatMap((by) => this.#pairsOf(by).filter(([first]) => first === by))
  }

  #pairsOf(number: number): (readonly [number, number])[] {
    return this.#numbers()
      .filter((other) => other !== number)
      .flatMap((other): [number, number][] => [
        [number, other],
        [other, number],
      ])
  }

  async #sawAlive(
    pairs: readonly (readonly [number, number])[],
    since: number,
    limitMs: number,
  ): Promise<void> {
    const saw = ([by, about]: readonly [number, number]) =>
      this.reported.findLast(
        (it) => it.by === nameOf(by) && it.about === nameOf(about) && it.at >= since,
      )?.word === 'alive'
    await until(`${this.#system.label}: members see each other`, () => pairs.every(saw), limitMs)
  }
}
