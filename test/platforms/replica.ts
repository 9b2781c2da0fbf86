/** The test's side of `replica-program.ts`. */
import { randomUUID } from 'node:crypto'
import { appendFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { PeerOptions } from 'quorate'
import { replicaProgram } from './project.ts'
import type { Actions } from './replica-program.ts'
import { Script, type System } from './system.ts'

export class Replica {
  readonly script: Script
  readonly #requestsFile: string
  #requests = 0

  /** Starts the process. Its peer starts with the request `start`. */
  constructor(system: System, options: PeerOptions) {
    const name = `replica-${randomUUID()}`
    this.#requestsFile = join(system.project, `${name}.requests`)
    writeFileSync(this.#requestsFile, '')
    this.script = new Script(system, replicaProgram, `${name}.requests`, JSON.stringify(options))
  }

  async ask<Name extends keyof Actions>(
    name: Name,
    ...args: Parameters<Actions[Name]>
  ): Promise<Awaited<ReturnType<Actions[Name]>>> {
    const id = this.#send(name, args)
    const [, answer = ''] = await this.script.prints(new RegExp(`^${id} (.*)\n`, 'm'))
    const { result, error } = JSON.parse(answer)
    if (error !== undefined) throw Object.assign(new Error(error.message), error)
    return result
  }

  /** Has the process kill itself, which also works inside a sandbox. */
  async crash(): Promise<void> {
    this.#send('crash', [])
    await this.script.ends()
  }

  #send(name: keyof Actions, args: readonly unknown[]): number {
    appendFileSync(this.#requestsFile, `${JSON.stringify([name, ...args])}\n`)
    return this.#requests++
  }
}
