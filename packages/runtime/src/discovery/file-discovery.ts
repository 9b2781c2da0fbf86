/**
 * Finds peers in a file of addresses, read at start and after every change. The file is polled
 * every two seconds, because change notifications do not work on network file systems or for a file
 * that is replaced by a rename. The last contents stay in use while the file is unreadable.
 */
import { open, stat } from 'node:fs/promises'
import { resolve } from 'node:path'
import type { Address } from '@quorate/kernel'
import { OngoingWarning } from '../warnings.ts'
import { parseAddressFile, type WrongLine } from './address-file.ts'
import { Poller, type PollerOptions } from './poller.ts'

const pausesMs = [0, 2_000]

const maxFileBytes = 65_536

/** A file modified this recently can change again without a new modification time. */
const settledMs = 2_000

/** Maximum invalid lines listed in a warning. */
const maxNamedLines = 5

export interface FileDiscoveryOptions extends PollerOptions {
  /** Resolved against the working directory at construction. */
  readonly path: string
  /** This peer's IP address. An address that is unreachable from it is an invalid entry. */
  readonly from: string
  /** Gets the file's entries, which may include host names. */
  readonly found: (addresses: readonly Address[]) => void
  readonly warn: (error: Error) => void
}

export class FileDiscovery {
  readonly #options: FileDiscoveryOptions
  readonly #path: string
  readonly #problem: OngoingWarning
  readonly #poller: Poller
  #stamp: string | undefined
  #last: readonly Address[] = []

  constructor(options: FileDiscoveryOptions) {
    this.#options = options
    this.#path = resolve(options.path)
    this.#problem = new OngoingWarning(options.warn)
    this.#poller = new Poller(options)
  }

  open(): void {
    this.#poller.open(pausesMs, () => this.#read())
  }

  close(): void {
    this.#poller.close()
  }

  describe(): string {
    const problem = this.#problem.now === undefined ? '' : `; ${this.#problem.now}`
    return `the file ${this.#path} (${this.#last.length} addresses${problem})`
  }

  async #read(): Promise<void> {
    const { from, found } = this.#options
    try {
      const text = await this.#readIfChanged()
      if (text === undefined || !this.#poller.isOpen) return
      const { addresses, wrong } = parseAddressFile(text, from)
      this.#last = addresses
      if (wrong.length === 0) this.#problem.clear()
      else this.#problem.raise(new Error(`discovery.file ${this.#path}: ${inWords(wrong)}`))
      found(addresses)
    } catch (error) {
      // Treat the file as changed when it becomes readable again.
      this.#stamp = undefined
      if (this.#poller.isOpen) this.#problem.raise(this.#explained(error))
    }
  }

  async #readIfChanged(): Promise<string | undefined> {
    // Take the stamp before reading, so that the next poll sees a change in between.
    const stats = await stat(this.#path)
    const stamp = `${stats.mtimeMs} ${stats.size} ${stats.ino}`
    if (stamp === this.#stamp) return undefined
    const text = await readAddressFile(this.#path)
    this.#stamp = this.#options.clock.wall() - stats.mtimeMs > settledMs ? stamp : undefined
    return text
  }

  #explained(error: unknown): Error {
    const { code, message } = error as NodeJS.ErrnoException
    const reason = code === undefined ? message : `must be a file that can be read (${code})`
    return new Error(`discovery.file ${this.#path}: ${reason}`, { cause: error })
  }
}

export async function readAddressFile(path: string): Promise<string> {
  // Opening something other than a regular file, such as a pipe, could block forever.
  if (!(await stat(path)).isFile()) throw new Error('must be a regular file')
  const file = await open(path)
  try {
    const { bytesRead, buffer } = await file.read(Buffer.alloc(maxFileBytes + 1), { position: 0 })
    if (bytesRead > maxFileBytes) throw new Error(`must be at most ${maxFileBytes} bytes long`)
    // This decodes as a browser does: as UTF-8, unless a byte order mark says otherwise.
    const { legacyHookDecode } = await import('@exodus/bytes/encoding-lite.js')
    const text = legacyHookDecode(buffer.subarray(0, bytesRead))
    if (text.includes('\0')) throw new Error('must be text, but has zero bytes; save it as UTF-8')
    return text
  } finally {
    await file.close()
  }
}

function inWords(wrong: readonly WrongLine[]): string {
  const named = wrong
    .slice(0, maxNamedLines)
    .map(({ line, rule, shown }) => `line ${line} must be ${rule}, got ${shown}`)
  const more = wrong.length - named.length
  return `${named.join('; ')}${more > 0 ? `; and ${more} more lines` : ''}`
}
