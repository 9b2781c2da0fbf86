/** Replaces the libraries that others import but never call; see `trimmed-libraries.ts`. */
function neverCalled(): never {
  throw new Error(
    'a library that was left out of the bundle was called; remove it from neverCalled in trimmed-libraries.ts',
  )
}

/** Stands in for an object, whichever member is read. */
const neverRead: object = new Proxy({}, { get: neverCalled })

export {
  neverCalled as chacha20poly1305,
  neverCalled as defaultLogger,
  neverCalled as digest,
  neverRead as ed25519,
  neverRead as secp256k1,
  neverRead as x25519,
}
