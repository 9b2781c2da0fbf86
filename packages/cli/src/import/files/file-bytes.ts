/** Reads a file of any size through a small window. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { damaged, unreadable } from './damage.ts'

/** The part of a `Buffer` that a file can offer too. A returned view never changes. */
export interface Bytes {
  readonly length: number
  subarray: (start: number, end: number) => Buffer
}

export const pieceBytes = 2 ** 20

/** The reads block, which is harmless because the command has no peer yet. */
export class FileBytes implements Bytes {
  readonly length: number
  readonly #path: string
  readonly #descriptor: number
  #window = Buffer.alloc(0)
  #windowAt = 0

  /** @throws Failure */
  constructor(path: string) {
    this.#path = path
    this.#descriptor = orUnreadable(() => openSync(path, 'r'))
    this.length = fstatSync(this.#descriptor).size
  }

  /** @throws Failure */
  subarray(start: number, end: number): Buffer {
    const last = Math.min(end, this.length)
    if (start < this.#windowAt || last > this.#windowAt + this.#window.length) {
      this.#load(start, Math.min(Math.max(last, start + pieceBytes), this.length))
    }
    return this.#window.subarray(start - this.#windowAt, last - this.#windowAt)
  }

  close(): void {
    closeSync(this.#descriptor)
  }

  #load(start: number, end: number): void {
    const window = Buffer.allocUnsafe(Math.max(end - start, 0))
    for (let at = 0; at < window.length;) {
      const read = () => readSync(this.#descriptor, window, at, window.length - at, start + at)
      const count = orUnreadable(read)
      if (count === 0) throw damaged(`${this.#path} has become shorter`)
      at += count
    }
    this.#window = window
    this.#windowAt = start
  }
}

export function* piecesOf(bytes: Bytes, start = 0, end = bytes.length): Generator<Buffer> {
  for (let at = start; at < end; at += pieceBytes) {
    yield bytes.subarray(at, Math.min(at + pieceBytes, end))
  }
}

function orUnreadable(call: () => number): number {
  try {
    return call()
  } catch (error) {
    return unreadable(error as NodeJS.ErrnoException)
  }
}
