/**
 * The entry point `quorate/testing`: a cluster in one process, for an application's own tests. Its
 * peers run the production code on an in-memory network.
 */
import '../node-version.ts'

export type { TestClusterOptions, TestPeerOptions } from './options.ts'
export { createTestCluster, type TestCluster } from './test-cluster.ts'
