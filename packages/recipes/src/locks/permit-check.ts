/**
 * Checks that the contenders of a semaphore agree on its number of permits. A process reads each
 * contender once: the log numbers the keys, so a new one always follows those already read.
 */
import type { RecipeState } from '../arguments.ts'
import { PeerCache } from '../peer/peer-cache.ts'
import { contenderOf, decodeTag } from './contenders.ts'

const checks = new PeerCache<PermitCheck>()
/**
 * Kept apart from `checks`, because a check skips the name that it is given. That is safe only for
 * a contender of this process, whose number of permits is known.
 */
const checksOfTries = new PeerCache<PermitCheck>()

export function permitCheck(
  state: RecipeState,
  folder: string,
  permits: number,
  cache = checks,
): PermitCheck {
  // A recovered cluster may reuse numbers.
  const { cluster, epoch } = state.cursor
  const key = `${cluster}/${epoch}/${permits}${folder}`
  return cache.get(state, key, () => new PermitCheck(state.local, folder, permits))
}

/** Whether every name before that of the contender `before` is a contender too. */
export function hasOnlyContenders(
  state: RecipeState,
  folder: string,
  { permits, before }: { readonly permits: number; readonly before: string },
): boolean {
  const check = permitCheck(state, folder, permits, checksOfTries)
  check.otherBefore(before)
  return check.isPlainUpTo(before)
}

export class PermitCheck {
  readonly #local: RecipeState['local']
  readonly #folder: string
  readonly #permits: number
  /** The paths of the contenders that expect another number, with that number, in log order. */
  readonly #others = new Map<string, number>()
  #readUpTo = 'permit-'
  #hasStrays = false

  constructor(local: RecipeState['local'], folder: string, permits: number) {
    this.#local = local
    this.#folder = folder
    this.#permits = permits
  }

  /** Whether all names up to this contender's were read, and each of them was a contender. */
  isPlainUpTo(name: string): boolean {
    return !this.#hasStrays && name <= this.#readUpTo
  }

  /** Returns a different number that a contender before this process's own expects, if any does. */
  otherBefore(name: string): number | undefined {
    if (name > this.#readUpTo) {
      const range = { after: this.#readUpTo, before: name }
      for (const each of this.#local.children(this.#folder, range).names) this.#read(each)
      this.#readUpTo = name
    }
    for (const [path, permits] of this.#others) {
      if (this.#local.get(path) === undefined) this.#others.delete(path)
      else if (path < `${this.#folder}/${name}`) return permits
    }
    return undefined
  }

  #read(name: string): void {
    const place = contenderOf(this.#folder, name)
    const key = place && this.#local.get(place.path)
    if (key === undefined) {
      this.#hasStrays = true
      return
    }
    const permits = decodeTag(key.value)?.permits ?? this.#permits
    if (permits !== this.#permits) this.#others.set(key.path, permits)
  }
}
