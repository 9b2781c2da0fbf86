/**
 * A slotted page: one buffer of rows, each with a path, a small value and some numbers. Numbers
 * grow from the start of the buffer and values from its end. Garbage collection blocks the event
 * loop in proportion to the number of live objects, and a hundred rows here take five objects
 * instead of hundreds.
 *
 * Invariant: a written row never changes, so its value can be handed out as a view.
 */

const pageBytes = 16_384
const numberBytes = 8

/** A larger value is worth its own buffer. */
export const maxPagedValueBytes = 512
export const maxRowsPerPage = pageBytes / numberBytes

export class Page {
  readonly #buffer = new ArrayBuffer(pageBytes)
  readonly #bytes = new Uint8Array(this.#buffer)
  /** For each row, the offset of its value and then its columns. */
  readonly #numbers = new Float64Array(this.#buffer)
  readonly #paths: string[] = []
  readonly #width: number
  #weight = pageBytes

  /** `columns` is how many numbers each row has. */
  constructor(columns: number) {
    this.#width = 1 + columns
  }

  get rows(): number {
    return this.#paths.length
  }

  /** The approximate size in bytes, including the paths. */
  get weight(): number {
    return this.#weight
  }

  hasSpaceFor({ length }: Uint8Array): boolean {
    return (this.rows + 1) * this.#width * numberBytes + length <= this.#end(this.rows)
  }

  /** Returns the new row, whose numbers are 0 until they are set. Check `hasSpaceFor` first. */
  add(path: string, value: Uint8Array): number {
    const row = this.#paths.push(path) - 1
    const start = this.#end(row) - value.length
    this.#numbers[row * this.#width] = start
    this.#bytes.set(value, start)
    this.#weight += 2 * path.length
    return row
  }

  setNumber(row: number, column: number, number: number): void {
    this.#numbers[row * this.#width + 1 + column] = number
  }

  number(row: number, column: number): number {
    const number = this.#numbers[row * this.#width + 1 + column] as number
    // Convert to a small integer, because the engine boxes a double in every field that holds it.
    return number === (number | 0) ? number | 0 : number
  }

  path(row: number): string {
    return this.#paths[row] as string
  }

  /** Returns a view. Keeping it retains the whole page. */
  value(row: number): Uint8Array {
    return new Uint8Array(this.#buffer, this.#end(row + 1), this.valueBytes(row))
  }

  valueBytes(row: number): number {
    return this.#end(row) - this.#end(row + 1)
  }

  /** The row's share of `weight`. */
  weightOf(row: number): number {
    return this.#width * numberBytes + this.valueBytes(row) + 2 * this.path(row).length
  }

  /** The offset where this row's value ends and the previous row's value begins. */
  #end(row: number): number {
    return row === 0 ? pageBytes : (this.#numbers[(row - 1) * this.#width] as number) | 0
  }
}
