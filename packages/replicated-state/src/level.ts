/** What lies one level below a path: keys, and parents that are none. */
import { nameOf } from './paths.ts'

/** The engine grows a set by copying all of it in one go: of so many that takes about a millisecond. */
const pathsPerSetAtMost = 16_384

export class Level {
  /** Whole paths: the very strings that the keys have, so they cost no memory and no hashing. None is empty. */
  readonly #sets: Set<string>[]
  #names: readonly string[] | undefined

  constructor(first: string) {
    this.#sets = [new Set([first])]
  }

  get isEmpty(): boolean {
    return this.#sets.length === 0
  }

  /** In order. */
  get names(): readonly string[] {
    this.#names ??= this.paths().map(nameOf).sort()
    return this.#names
  }

  /** In no order that peers would share. */
  paths(): readonly string[] {
    const paths: string[] = []
    for (const set of this.#sets) for (const path of set) paths.push(path)
    return paths
  }

  /** One that is not listed. */
  add(path: string): void {
    const set = this.#sets.findLast(hasRoom)
    if (set === undefined) this.#sets.push(new Set([path]))
    else set.add(path)
    this.#names = undefined
  }

  delete(path: string): void {
    const at = this.#sets.findIndex((set) => set.delete(path))
    if (this.#sets[at]?.size === 0) this.#sets.splice(at, 1)
    this.#names = undefined
  }
}

function hasRoom({ size }: ReadonlySet<string>): boolean {
  return size < pathsPerSetAtMost
}
