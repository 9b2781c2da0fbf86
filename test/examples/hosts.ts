import assert from 'node:assert/strict'
import { Network } from '../chaos/network.ts'

/** Creates hosts in network namespaces for the current suite, or skips it where that is impossible. */
export function hostsForSuite(size: number): () => Network {
  let network: Network | undefined
  before(async function () {
    const made = await Network.make(size)
    if (typeof made === 'string') {
      console.log(`    skipped: ${made}`)
      this.skip()
    }
    network = made
  })
  after(async () => await network?.remove())
  return () => network ?? assert.fail('the hosts do not exist yet')
}
