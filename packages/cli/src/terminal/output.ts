/** The command's output: results go to stdout, and everything else goes to stderr. */
import type { Writable } from 'node:stream'
import { realTime } from '@quorate/peer'
import { exitCodes, Failure, hasCode } from '../failure.ts'
import { safeJson, safeLine } from './text.ts'

type Stream = Writable & { readonly isTTY?: boolean }

/** The reader of stdout has gone, as `head` does. That ends the command and is no error. */
export class OutputClosed extends Failure {
  constructor() {
    super(exitCodes.ok, 'the output was closed')
  }
}

const progressIntervalMs = { terminal: 100, log: 2_000 }

export class Output {
  isJson = false
  readonly #stdout: Stream
  readonly #stderr: Stream
  #progressAt = realTime.dateNow()
  #showsProgress = false

  constructor(stdout: Stream, stderr: Stream) {
    this.#stdout = stdout
    this.#stderr = stderr
    // The callback of `write` reports these errors. Without a listener they would be thrown too.
    for (const stream of [stdout, stderr]) stream.on('error', () => {})
  }

  get isTerminal(): boolean {
    return this.#stdout.isTTY === true
  }

  /** Writes unescaped data, and resolves when the reader has made space for more. */
  write(data: string | Uint8Array): Promise<void> {
    this.clearProgress()
    return new Promise((resolve, reject) => {
      this.#stdout.write(data, (error) => {
        if (!error) resolve()
        else reject(hasCode(error, 'EPIPE') ? new OutputClosed() : error)
      })
    })
  }

  /** Prints a result: `json` under `--json`, and otherwise the lines, escaped. */
  async result(json: unknown, lines: () => readonly string[]): Promise<void> {
    const shown = this.isJson ? [safeJson(json)] : lines().map(safeLine)
    if (shown.length > 0) await this.write(`${shown.join('\n')}\n`)
  }

  /** Prints one line to stderr. */
  note(text: string): void {
    this.clearProgress()
    this.#stderr.write(`${safeLine(text)}\n`)
  }

  /** Whether progress is shown in place, and so leaves no line behind. */
  get isProgressInPlace(): boolean {
    return this.#stderr.isTTY === true
  }

  progress(what: string, done: number, total: number, unit = 'keys'): void {
    this.progressLine(`${what}: ${done} of ${total} ${unit} (${Math.floor((100 * done) / total)}%)`)
  }

  /** Shows progress: in place on a terminal, and as an occasional line in a log. */
  progressLine(text: string): void {
    const now = realTime.dateNow()
    const { isTTY } = this.#stderr
    if (now - this.#progressAt < progressIntervalMs[isTTY ? 'terminal' : 'log']) return
    this.#progressAt = now
    if (!isTTY) return this.note(text)
    this.#stderr.write(`\r${text}\x1b[K`)
    this.#showsProgress = true
  }

  /** Resolves when everything has been written, so that the process can exit. */
  async flush(): Promise<void> {
    this.clearProgress()
    const flushed = (stream: Stream) => new Promise((resolve) => stream.write('', resolve))
    await Promise.all([flushed(this.#stdout), flushed(this.#stderr)])
  }

  clearProgress(): void {
    if (this.#showsProgress) this.#stderr.write('\r\x1b[K')
    this.#showsProgress = false
  }
}
