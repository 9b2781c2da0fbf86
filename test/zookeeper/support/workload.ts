/** Writes numbered values through a system's own client during a fault, and reads them back. */
import assert from 'node:assert/strict'
import { setTimeout as delay } from 'node:timers/promises'
import type { Program } from './programs.ts'

const writesAroundFault = 12
const writeIntervalMs = 200

export class Workload {
  readonly #client: Program
  readonly #acknowledged: number[] = []

  /** The client answers each line of its input, such as `write VALUE` or `read`, with one line. */
  constructor(client: Program) {
    this.#client = client
  }

  /** Only one command may be in flight. */
  async ask(command: string): Promise<string> {
    const seen = this.#client.lines.length
    this.#client.child.stdin?.write(`${command}\n`)
    const line = await this.#client.line(/^(?:answer|failed): /, seen)
    assert.ok(line.startsWith('answer: '), `"${command}" ${line}`)
    return line.slice('answer: '.length)
  }

  /** Writes before, during and after `fault`. Every write must succeed. */
  async writeThrough(fault: () => Promise<unknown>): Promise<void> {
    let isOver = false
    const keepWriting = async () => {
      while (!isOver) await Promise.all([this.#write(), delay(writeIntervalMs)])
    }
    for (let i = 0; i < writesAroundFault; i++) await this.#write()
    const faulting = fault().finally(() => {
      isOver = true
    })
    await Promise.all([keepWriting(), faulting])
    for (let i = 0; i < writesAroundFault; i++) await this.#write()
  }

  /** Asserts that the system holds each acknowledged value once, and no other value. */
  async assertNothingLost(): Promise<void> {
    const values: number[] = JSON.parse(await this.ask('read'))
    assert.deepEqual(
      values.sort((a, b) => a - b),
      this.#acknowledged,
    )
  }

  async #write(): Promise<void> {
    const value = this.#acknowledged.length
    await this.ask(`write ${value}`)
    this.#acknowledged.push(value)
  }
}
