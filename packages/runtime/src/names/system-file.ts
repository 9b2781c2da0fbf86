/**
 * A configuration file of the system, parsed again whenever it changes. It is read synchronously,
 * because asynchronous calls wait for threads that the application may keep busy.
 */
import { readFileSync, statSync } from 'node:fs'
import { dateNow, delay } from '../time/real-time.ts'

/** A file that is rewritten in place is empty or partial for a moment. New text must last this long. */
const settleMs = 20
const maxSettleTries = 25

/** Some file systems keep times in steps of 2 s, so a second write may leave the time unchanged. */
const timeStepMs = 2_000

/** The system's resolver also takes such a file for empty. Other errors may pass, and are thrown. */
const unavailable: ReadonlySet<unknown> = new Set([
  'ENOENT',
  'ENOTDIR',
  'EISDIR',
  'EACCES',
  'EPERM',
  'ERR_ACCESS_DENIED',
])

export class SystemFile<T> {
  readonly #path: string
  readonly #parse: (text: string) => T
  #last: { readonly text: string; readonly value: T; stamp?: string | undefined } | undefined
  #settling: Promise<T> | undefined

  constructor(path: string, parse: (text: string) => T) {
    this.#path = path
    this.#parse = parse
  }

  /** Returns the current content. Rejects with the code EAI_AGAIN if the file keeps changing. */
  async read(): Promise<T> {
    if (this.#settling !== undefined) return await this.#settling
    const last = this.#last
    const stamp = this.#stamp()
    if (stamp !== undefined && last?.stamp === stamp) return last.value
    const text = this.#text()
    if (last?.text === text) {
      last.stamp = stamp
      return last.value
    }
    if (stamp !== undefined) return this.#accept(text)
    this.#settling = this.#settle(text).finally(() => {
      this.#settling = undefined
    })
    return await this.#settling
  }

  async #settle(first: string): Promise<T> {
    let text = first
    for (let tries = 0; tries < maxSettleTries; tries++) {
      await delay(settleMs)
      const before = text
      text = this.#text()
      if (text === before) return this.#accept(text)
    }
    throw Object.assign(new Error(`${this.#path} keeps changing`), { code: 'EAI_AGAIN' })
  }

  #accept(text: string): T {
    this.#last = { text, value: this.#parse(text) }
    return this.#last.value
  }

  /** Identifies the version of the file. Undefined if it is missing or has only just changed. */
  #stamp(): string | undefined {
    const stats = ifAvailable(() => statSync(this.#path))
    if (stats === undefined || Math.abs(dateNow() - stats.ctimeMs) < timeStepMs) return undefined
    return `${stats.ino} ${stats.size} ${stats.ctimeMs} ${stats.mtimeMs}`
  }

  #text(): string {
    return ifAvailable(() => readFileSync(this.#path, 'utf8')) ?? ''
  }
}

function ifAvailable<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    if (unavailable.has((error as NodeJS.ErrnoException).code)) return undefined
    throw error
  }
}
