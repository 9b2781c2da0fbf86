/** The fencing token that a holder presents to a resource. It grows from holder to holder. */
import { type Cursor, tokenOf } from 'quorate'

/**
 * Computes the token of a held key. The low bits are the revision that created the key. The high
 * bits are the epoch, because revisions may be reused after a recovery or a new bootstrap. A
 * later contender has a later key and therefore a higher token.
 *
 * The epoch is read at the grant. The previous holder read it while its replica still had its key,
 * and this replica has applied that key's deletion, so it knows at least the same epoch.
 */
export function fencingToken({ epoch }: Pick<Cursor, 'epoch'>, revision: number): bigint {
  return tokenOf(epoch, revision)
}
