/** The entry point `quorate/zookeeper`: serves ZooKeeper's client protocol from a peer. */
import '../node-version.ts'

export { digestOf } from './digests.ts'
export type { ZooKeeperOptions } from './options.ts'
export { serveZooKeeper, type ZooKeeperGateway } from './serve.ts'
export type { ZooKeeperTlsOptions } from './tls.ts'
