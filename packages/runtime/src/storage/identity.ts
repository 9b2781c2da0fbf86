/**
 * The peer's identity. It shares a store with the peer's votes, because an identity without its
 * votes might vote twice. It records the cluster, the boot counter and the directory's location, so
 * that a copy is detected.
 */
import { generateKeyPair, privateKeyFromProtobuf, privateKeyToProtobuf } from '@libp2p/crypto/keys'
import type { PrivateKey } from '@libp2p/interface'
import { fromString } from 'uint8arrays/from-string'
import { toString as asText } from 'uint8arrays/to-string'
import {
  type CurrentLocation,
  isSameLocation,
  type RecordedLocation,
} from './directory/location.ts'
import { storageError } from './storage-error.ts'

/** The identity's key in the store. The protocols use other keys. */
export const identityName = 'identity'

export interface Identity extends RecordedLocation {
  readonly cluster: string
  readonly privateKey: PrivateKey
  /** The number of starts, including this one. */
  readonly boot: number
  /** Whether this start has accepted a copied or restored directory. It is not stored. */
  readonly isCopy?: boolean
  /**
   * Fingerprints (see `placeOf`): the previous one, in case this start is interrupted, and the new
   * one.
   */
  readonly places: readonly string[]
}

/** The circumstances of this start. */
export interface Environment extends CurrentLocation {
  readonly directory: string
  readonly cluster: string
  /** The fingerprint that applies once this start is complete. */
  readonly nextPlace: string
  /** Whether to accept a different location. */
  readonly adopt: boolean
}

export async function newIdentity(environment: Environment): Promise<Identity> {
  const { cluster, place, nextPlace } = environment
  return {
    cluster,
    places: [place, nextPlace],
    boot: 1,
    privateKey: await generateKeyPair('Ed25519'),
  }
}

/**
 * Returns the identity for its next start. Throws ERR_QUORATE_STORAGE for a copy or another
 * cluster.
 */
export function nextBoot(stored: Identity, environment: Environment): Identity {
  const { directory, cluster, place, nextPlace, adopt } = environment
  if (stored.cluster !== cluster) {
    const what = `belongs to the cluster '${stored.cluster}', but this peer's cluster is '${cluster}'`
    throw storageError('other-cluster', directory, what)
  }
  const isCopy = !isSameLocation(stored, environment)
  if (isCopy && !adopt) {
    const what = 'was copied here, or restored from a backup'
    const caveat =
      stored.stamp === undefined
        ? ''
        : ' (this system reports no birth times, so chown or chmod of its files looks the same)'
    throw storageError('copied', directory, what + caveat)
  }
  return { ...stored, places: [place, nextPlace], boot: stored.boot + 1, isCopy }
}

export function encodeIdentity({ cluster, privateKey, boot, places, stamp }: Identity): Uint8Array {
  const key = asText(privateKeyToProtobuf(privateKey), 'base64')
  return fromString(JSON.stringify({ cluster, key, boot, places, stamp }))
}

/** Decodes bytes whose checksum has been verified. */
export function decodeIdentity(bytes: Uint8Array): Identity {
  // Earlier versions stored a single `place`.
  const { cluster, key, boot, place, places = [place], stamp } = JSON.parse(asText(bytes))
  const privateKey = privateKeyFromProtobuf(fromString(key, 'base64'))
  return { cluster, privateKey, boot, places, stamp }
}
