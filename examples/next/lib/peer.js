import { optionsFromEnv, sharedPeer } from 'quorate'

/** A function, so that `next build` can import this module without starting a peer. */
export function getPeer() {
  const { CLUSTER = 'next-example', NODE_ENV } = process.env
  return sharedPeer({
    cluster: CLUSTER,
    bootstrap: 'auto',
    releaseOnExit: true,
    stopOnSignal: true,
    ...optionsFromEnv(process.env, { required: NODE_ENV === 'production' }),
  })
}
