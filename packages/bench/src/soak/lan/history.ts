/** What the devices of the soak have done, and the check of their holds. */

/** A period on the machine's monotonic clock in which a device's `isHeld` was true. */
export interface Hold {
  readonly device: string
  readonly from: number
  readonly to: number
  readonly token: bigint
}

export class History {
  /** The keys whose writes were acknowledged. */
  readonly written: string[] = []
  /** The names of the voters at the latest write. */
  voters: readonly string[] = []
  readonly #holds = new Map<string, Hold>()

  /** Records a hold, or lengthens it. */
  add(hold: Hold): void {
    this.#holds.set(`${hold.device} ${hold.from}`, hold)
  }

  get holds(): Hold[] {
    return [...this.#holds.values()].sort((a, b) => a.from - b.from)
  }

  /** Describes each hold that overlaps the one before it, or lacks a higher fencing token. */
  problemsOfHolds(): string[] {
    const { holds } = this
    if (holds.length === 0) return ['no device ever held the lock']
    return holds.slice(1).flatMap((hold, i) => {
      const before = holds[i] as Hold
      if (hold.from <= before.to) return `${before.device} and ${hold.device} both held the lock`
      return hold.token > before.token ? [] : `token ${hold.token} follows ${before.token}`
    })
  }
}
