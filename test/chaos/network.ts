/**
 * Gives each chaos process its own host, so that it can be cut off. Hosts are namespaces on a
 * bridge, as in `npm run test:net`. A cleanup process removes them however this process ends.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { Lan, type Way } from '@quorate/test-support/net/lan'
import { nameOfRun, removeAbandoned, unsupportedReason } from '@quorate/test-support/net/namespaces'

/** The direction of a partition: both ways, outgoing only, or incoming only. */
export const cuts = ['cut', 'cut-sending', 'cut-hearing'] as const
export type Cut = (typeof cuts)[number]

const cleanerProgram = new URL(import.meta.resolve('@quorate/test-support/net/cleanup'))

export class Network {
  readonly #lan: Lan
  readonly #cleaner: ChildProcess
  readonly #cuts = new Map<number, Cut>()

  private constructor(lan: Lan, cleaner: ChildProcess) {
    this.#lan = lan
    this.#cleaner = cleaner
  }

  /** Creates `size` hosts, or returns the reason why it cannot. */
  static async make(size: number): Promise<Network | string> {
    const unsupported = unsupportedReason()
    if (unsupported !== undefined) return unsupported
    await removeAbandoned()
    const cleaner = fork(cleanerProgram, {
      detached: true,
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    })
    await once(cleaner, 'message')
    // The cleanup process waits for this one to exit, so it must not keep it alive.
    cleaner.unref()
    cleaner.channel?.unref()
    try {
      const lan = new Lan(size, { run: nameOfRun(cleaner.pid ?? 0) })
      return new Network(lan, cleaner)
    } catch (error) {
      await endOf(cleaner)
      return `namespaces cannot be made here: ${(error as Error).message.split('\n')[0]}`
    }
  }

  /** The prefix of this run's namespace names. */
  get run(): string {
    return nameOfRun(this.#cleaner.pid ?? 0)
  }

  addressOf(number: number): string {
    return this.#lan.addressOf(number)
  }

  /** Returns the prefix that runs a command on this host. */
  enter(number: number): readonly string[] {
    return this.#lan.enter(number)
  }

  /** Cuts this host off from all others until `heal`. */
  cut(number: number, kind: Cut): void {
    this.#cuts.set(number, kind)
    this.#apply()
  }

  heal(number: number): void {
    this.#cuts.delete(number)
    this.#apply()
  }

  /** Kills what still runs on the hosts. */
  async remove(): Promise<void> {
    await endOf(this.#cleaner)
  }

  #apply(): void {
    const { numbers } = this.#lan
    const all = numbers.flatMap((from) => numbers.map((to): Way => ({ from, to })))
    const isCut = ({ from, to }: Way) =>
      from !== to &&
      (drops(this.#cuts.get(from), 'sending') || drops(this.#cuts.get(to), 'hearing'))
    this.#lan.cutOnly(all.filter(isCut))
  }
}

function drops(cut: Cut | undefined, what: 'sending' | 'hearing'): boolean {
  return cut === 'cut' || cut === `cut-${what}`
}

/** Resolves when the cleanup process has removed everything from its run. */
async function endOf(cleaner: ChildProcess): Promise<void> {
  cleaner.ref()
  const ended = once(cleaner, 'exit')
  cleaner.disconnect()
  await ended
}
