/** Lets the entry point `quorate/zookeeper` reach a peer's host, without a public method on `Peer`. */
import type { OpenGateway, ServerOptions } from './contract.ts'

export const gatewayOpeners = new WeakMap<
  object,
  (options: ServerOptions) => Promise<OpenGateway>
>()
