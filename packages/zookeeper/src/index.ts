/**
 * ZooKeeper's client protocol on Quorate's replicated state, as a pure state machine. It takes bytes
 * from sockets and notices from a peer, and returns bytes to write and commands for the peer.
 * Applications use it through `quorate/zookeeper`.
 *
 * @packageDocumentation
 */

export { saslRealm } from './access/sasl.ts'
export type {
  Crypto,
  GatewaySettings,
  Refusal,
  SaslUser,
  ServerFigures,
  SocketEffect,
  SocketInput,
} from './contract.ts'
export { GatewayHost } from './host.ts'
export {
  defaultMaxConnections,
  defaultMaxSessionTimeoutMs,
  defaultMinSessionTimeoutMs,
  handshakeTimeoutMs,
  maxDriftBound,
} from './limits.ts'
export { storedAcl } from './nodes/acls.ts'
export { excessOf, type RequestSizes, sizesOf } from './nodes/sizes.ts'
export { errors, eventXid, opcodes } from './wire/codes.ts'
export { FrameSplitter } from './wire/frames.ts'
export { JuteReader, JuteWriter, MalformedError } from './wire/jute.ts'
