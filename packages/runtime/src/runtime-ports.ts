/** This type is published, so its file must not refer to libp2p, whose types an application lacks. */
import type { Ports, Secrets } from '@quorate/kernel'
import type { Counters } from './counters.ts'

/** The ports, plus the runtime's counters and secret rotation. */
export interface RuntimePorts extends Ports {
  /**
   * Frees the UDP port for an exiting process's main thread, and returns its address.
   *
   * @internal
   */
  vacatePort(): string
  readonly counters: Readonly<Counters>
  /**
   * Sets the secret to encrypt with, and optionally another one to accept. Links are reopened when
   * the first secret changes. Inbound and outbound links that used a removed secret are closed.
   *
   * @throws QuorateError ERR_QUORATE_OPTION; nothing has changed then.
   */
  readonly rotateSecret: (secrets: Secrets) => void
}
