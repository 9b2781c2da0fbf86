/** Runs a gateway beside a peer. Production and the simulator give it different sockets. */
import { type Clock, Driver } from '@quorate/kernel'
import type {
  GatewayEffect,
  GatewayInput,
  GatewayOptions,
  PeerCommand,
  PeerNotice,
  SocketEffect,
  SocketInput,
} from './contract.ts'
import { Gateway } from './gateway.ts'

export interface GatewayHostOptions extends Omit<GatewayOptions, 'wall'> {
  readonly clock: Clock
  readonly dispatch: (command: PeerCommand) => void
  readonly perform: (effect: SocketEffect) => void
  /** Called after a bug in the gateway, which has stopped. The peer is not affected. */
  readonly fatal: (error: unknown) => void
}

const answers = new Set(['result', 'readable', 'read-refused', 'leases-renewed'])
const changes = new Set(['applied', 'installed', 'abandoned', 'lease'])

export class GatewayHost {
  readonly #options: GatewayHostOptions
  readonly #gateway: Gateway
  readonly #driver: Driver<GatewayInput, GatewayEffect>

  constructor(options: GatewayHostOptions) {
    const { clock, fatal, peer } = options
    this.#options = options
    this.#gateway = new Gateway({ ...options, wall: () => clock.wall() })
    this.#driver = new Driver<GatewayInput, GatewayEffect>({
      machine: this.#gateway,
      clock,
      tick: { type: 'tick' },
      resumed: (lostMs) => ({ type: 'resumed', lostMs }),
      driftBound: peer.cluster.settings.minDriftBound,
      perform: (effect) => this.#perform(effect),
      fatal,
    })
  }

  /** Must not be called during a step of the peer. */
  onSocket(input: SocketInput): void {
    this.#driver.dispatch(input)
  }

  /** Takes every notice of the peer, synchronously and in order. */
  onNotice(notice: { readonly type: string }): void {
    const { type } = notice
    if (type === 'configuration') {
      this.#driver.limitDrift(this.#options.peer.cluster.settings.minDriftBound)
    } else if (
      type === 'applied' ? !this.#gateway.isUnwatched : answers.has(type) || changes.has(type)
    ) {
      this.#driver.dispatch(notice as PeerNotice)
    }
  }

  stop(): void {
    this.#driver.stop()
  }

  #perform(effect: GatewayEffect): void {
    const { clock, dispatch, perform } = this.#options
    if (effect.type === 'wake') clock.soon(() => this.#driver.dispatch({ type: 'flush' }))
    else if (effect.type === 'command') dispatch(effect.command)
    else perform(effect)
  }
}
