/**
 * Finds peers on the LAN by multicast DNS on the chosen interfaces. Loopback finds the processes of
 * this machine. It only proposes addresses; the peers there authenticate later. An interface
 * without multicast causes one warning and is retried. Interfaces that come up later are used too.
 */
import { isDeepStrictEqual } from 'node:util'
import { isLoopback } from '../../net/addresses.ts'
import {
  type ChosenInterface,
  chooseInterfaces,
  type InterfaceTable,
  type Wanted,
} from '../../net/interfaces.ts'
import { repeat } from '../../time/repeat.ts'
import { OngoingWarning } from '../../warnings.ts'
import { LanInterface, type LanInterfaceOptions } from './lan-interface.ts'

/** How often the system's interfaces are listed and broken ones are retried. */
const lanPauseMs = 5_000
const loopbackPauseMs = 30_000

type EachInterface = Omit<LanInterfaceOptions, 'interface' | 'broken' | 'heard' | 'bindsWildcard'>

export interface LanDiscoveryOptions extends Wanted, EachInterface {
  /** Returns the system's current interfaces. */
  readonly table: () => InterfaceTable
  readonly warn: (error: Error) => void
}

export class LanDiscovery {
  readonly #options: LanDiscoveryOptions
  readonly #opened = new Map<string, LanInterface>()
  /** Per interface. A failure is reported once, and again only after the interface has worked. */
  readonly #problems = new Map<string, OngoingWarning>()
  #end: (() => void) | undefined

  constructor(options: LanDiscoveryOptions) {
    this.#options = options
  }

  open(): void {
    const pausesMs = [isLoopback(this.#options.host) ? loopbackPauseMs : lanPauseMs]
    this.#end = repeat(this.#options.clock, pausesMs, () => this.#updateInterfaces())
    this.#updateInterfaces()
  }

  async close(): Promise<void> {
    this.#end?.()
    this.#end = undefined
    await Promise.all([...this.#opened.values()].map((lan) => lan.close()))
  }

  describe(): string {
    const parts = [...this.#opened.values()].map(({ chosen }) => `${chosen.name} ${chosen.address}`)
    for (const { now } of this.#problems.values()) if (now !== undefined) parts.push(now)
    return `multicast DNS (${parts.join('; ')})`
  }

  #updateInterfaces(): void {
    const table = this.#table()
    if (table === undefined) return
    const { interfaces, unusable } = chooseInterfaces(table, this.#options)
    for (const [name, lan] of this.#opened) {
      const isAsBefore = interfaces.some((now) => isDeepStrictEqual(now, lan.chosen))
      if (isAsBefore && !lan.isBroken && !lan.hasLostGroup()) continue
      this.#opened.delete(name)
      void lan.close()
    }
    for (const [name, reason] of unusable) this.#problem(name).raise(this.#explained(name, reason))
    for (const chosen of interfaces) if (!this.#opened.has(chosen.name)) this.#openOn(chosen)
    for (const [name, problem] of this.#problems) {
      if (!unusable.has(name) && !this.#opened.has(name)) problem.clear()
    }
  }

  /**
   * Returns undefined if the interfaces cannot be listed, for example for lack of file descriptors.
   */
  #table(): InterfaceTable | undefined {
    const problem = this.#problem('any interface')
    try {
      const table = this.#options.table()
      problem.clear()
      return table
    } catch (error) {
      const cause = error instanceof Error ? error : new Error(String(error))
      problem.raise(this.#explained('any interface', cause.message, cause))
      return undefined
    }
  }

  /** `refusal` is the error of a socket that was bound to the group; the next one binds 0.0.0.0. */
  #openOn(chosen: ChosenInterface, refusal?: Error): void {
    const { name, address } = chosen
    const problem = this.#problem(name)
    const lan = new LanInterface({
      ...this.#options,
      interface: chosen,
      bindsWildcard: refusal !== undefined,
      broken: (error) => {
        if (refusal === undefined && isGroupRefused(error)) {
          void lan.close()
          return this.#openOn(chosen, error)
        }
        const before = refusal === undefined ? '' : ` (bound to 0.0.0.0 after ${refusal.message})`
        problem.raise(this.#explained(`${name} (${address})`, `${error.message}${before}`, error))
      },
      heard: () => problem.clear(),
    })
    this.#opened.set(name, lan)
  }

  #problem(name: string): OngoingWarning {
    const problem = this.#problems.get(name) ?? new OngoingWarning(this.#options.warn)
    this.#problems.set(name, problem)
    return problem
  }

  #explained(where: string, reason: string, cause?: Error): Error {
    return Object.assign(new Error(`no multicast DNS on ${where}: ${reason}`, { cause }), {
      code: cause !== undefined && 'code' in cause ? cause.code : undefined,
    })
  }
}

/**
 * Whether the system rejects a socket that is bound to a multicast address. Windows fails the bind.
 * macOS accepts the bind and fails each send.
 */
function isGroupRefused(error: Error): boolean {
  const { code, syscall } = error as NodeJS.ErrnoException
  return code === 'EADDRNOTAVAIL' && (syscall === 'bind' || syscall === 'send')
}
