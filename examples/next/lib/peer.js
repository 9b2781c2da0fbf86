import { sharedPeer } from 'quorate'

/** A function, so that `next build` can import this module without starting a peer. */
export function getPeer() {
  const { CLUSTER = 'next-example' } = process.env
  return sharedPeer({ cluster: CLUSTER, runAs: 'replica' })
}
