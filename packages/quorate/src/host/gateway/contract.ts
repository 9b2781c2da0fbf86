/** What a host is given to open a gateway, and what it returns. */
import type { GatewaySettings } from '@quorate/zookeeper'

/** Plain data, so that it can be sent to a worker thread. */
export interface ServerOptions extends GatewaySettings {
  readonly host: string
  readonly port: number
}

/** A gateway that is listening. */
export interface OpenGateway {
  /** Where clients connect, `host:port`. */
  readonly address: string
  close: () => Promise<void>
}
