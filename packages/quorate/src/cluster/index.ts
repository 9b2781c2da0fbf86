/**
 * The entry point `quorate/cluster`: one peer as a pure state machine, and its host.
 *
 * @packageDocumentation
 */
export {
  Cluster,
  type ClusterCommand,
  type ClusterEffect,
  type ClusterInput,
  type ClusterNotice,
  type ClusterOptions,
  type Holding,
  Host,
} from '@quorate/cluster'
