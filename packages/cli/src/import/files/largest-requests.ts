/** Remembers the largest writes in the logs, to warn of those that the gateway would refuse. */
import type { Limits } from '@quorate/replicated-state'
import { excessOf, MalformedError, type RequestSizes, sizesOf } from '@quorate/zookeeper'
import { isWithin } from '../../backup/scope.ts'
import { shownZxid } from '../source.ts'
import { decodeTransaction, type Transaction } from './transaction.ts'

export class LargestRequests {
  readonly #subtree: string
  /** For each measure, the largest request that some setting allows, and the largest of the others. */
  readonly #largest = new Map<string, { zxid: bigint; path: string; sizes: RequestSizes }>()

  constructor(subtree = '/') {
    this.#subtree = subtree
  }

  add({ zxid, steps, requestBytes }: Transaction): void {
    const path = steps.find((step) => isWithin(step.path, this.#subtree))?.path
    if (path === undefined) return
    const sizes = sizesOf(requestBytes, steps, [])
    const [request, canFit] = [{ zxid, path, sizes }, excessOf(sizes) === undefined]
    for (const name of Object.keys(sizes) as (keyof RequestSizes)[]) {
      const key = canFit ? name : `fixed ${name}`
      if ((sizes[name] ?? 0) > (this.#largest.get(key)?.sizes[name] ?? 0))
        this.#largest.set(key, request)
    }
  }

  /** The snapshot holds this record's changes, so an unknown format must not stop the import. */
  addEarlier(record: Buffer): void {
    try {
      this.add(decodeTransaction(record))
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error
    }
  }

  warnings(limits: Limits): string[] {
    return [...new Set(this.#largest.values())].flatMap(({ zxid, path, sizes }) => {
      const excess = excessOf(sizes, limits)
      const request = `the request of zxid ${shownZxid(zxid)}, for ${path.slice(0, 200)}`
      return excess ? `the gateway would refuse ${request}: it has ${excess.text}` : []
    })
  }
}
