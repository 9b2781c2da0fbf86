import { sharedPeer } from 'quorate'

/** A function, so that `next build` can import this module without starting a peer. */
export function getPeer() {
  const { CLUSTER = 'next-example', DATA } = process.env
  return sharedPeer({
    cluster: CLUSTER,
    bootstrap: 'auto',
    storage: DATA ? { directory: DATA } : undefined,
    releaseOnExit: true,
    stopOnSignal: true,
  })
}
