import type { RealTime } from '../async/real-time.ts'
import type { ResolvedOptions } from '../options/peer-options.ts'
import type { SetUp } from '../risks/set-up.ts'

/** The settings that a peer needs in addition to its host. */
export type PeerSettings = Pick<ResolvedOptions, 'cluster' | 'timing' | 'voter' | 'logger'> & {
  readonly bootstrap?: ResolvedOptions['bootstrap']
  readonly listen?: { readonly host?: string | undefined } | undefined
  readonly voter?: boolean | undefined
  /** Whether the host runs in a worker thread. @default false */
  readonly worker?: boolean | undefined
  /** The time of `peer.jobs`. @default realTime */
  readonly time?: RealTime | undefined
  /** The value of `peer.jobs.isShared`. @default false */
  readonly isShared?: boolean | undefined
  /** Given the peer's address, returns a function that says whether the machine has lost it. */
  readonly addressCheck?: ((address: string) => () => string | undefined) | undefined
  /** @internal Without it, the peer looks for no risks. */
  readonly setUp?: SetUp | undefined
  /** @internal Whether a `fatal` event without a listener ends the process. */
  readonly exitsOnFatal?: boolean | undefined
  /** Called when the peer has stopped, for any reason, and has closed its ports. */
  readonly onEnded?: (() => void) | undefined
}
