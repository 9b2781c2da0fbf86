/** Lets the entry point `quorate/zookeeper` reach a peer's host, without a public method on `Peer`. */
import { processWide } from '../../process-wide.ts'
import type { OpenGateway, ServerOptions } from './contract.ts'

type Openers = WeakMap<object, (options: ServerOptions) => Promise<OpenGateway>>

export const gatewayOpeners: Openers = processWide('gatewayOpeners', () => new WeakMap())
