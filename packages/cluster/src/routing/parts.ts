import type { Connections } from '../connections/connections.ts'
import type { Load } from '../load/load.ts'
import type { Silence } from '../silence/silence.ts'
import type { LocalStatus } from '../status/local-status.ts'
import type { BaseParts } from './base-parts.ts'

/** What all components of one peer share. */
export interface ClusterParts extends BaseParts {
  readonly localStatus: LocalStatus
  readonly load: Load
  readonly silence: Silence
  readonly connections: Connections
}
