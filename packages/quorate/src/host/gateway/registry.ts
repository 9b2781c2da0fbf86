/** Lets the entry point `quorate/zookeeper` reach a peer's host, without a public method on `Peer`. */
import type { OpenGateway } from './gateways.ts'
import type { ServerOptions } from './server.ts'

export const gatewayOpeners = new WeakMap<object, (options: ServerOptions) => Promise<OpenGateway>>()
