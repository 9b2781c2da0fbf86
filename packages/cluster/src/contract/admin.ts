/** The commands and notices of administrative requests. */
import type { PeerId } from '@quorate/kernel'
import type { SettingsChange } from '../settings/settings.ts'
import type { PeerReport, ReportedRisk } from '../wire/report.ts'

/** The result of a forced recovery, or why the peer refused it. */
export type RecoveryOutcome =
  | { readonly cluster: string; readonly epoch: number }
  | { readonly reason: string; readonly text: string }

/** Which bytes of a member's snapshot to ask for. */
export interface CopyRange {
  readonly peer: PeerId
  /** The same number for all requests of one snapshot. */
  readonly copy: number
  readonly offset: number
  /** The copy is valid only for these keys. No path may be below another. */
  readonly scope?: { paths: string[]; depth: 'key' | 'children' | 'subtree' } | undefined
  /** Whether the copy must have every write that was acknowledged before the request. */
  readonly isLinearizable?: boolean
}

/** The next bytes of a member's snapshot. */
export interface CopyChunk {
  /** The last log index that the snapshot covers. */
  readonly index: number
  readonly bytes: Uint8Array
  readonly isLast: boolean
}

/** The commands that the published declarations leave out. */
interface InternalCommands {
  /** @internal Sets these two fields of this peer's report. */
  readonly setUp: {
    readonly type: 'set-up'
    readonly risks: readonly ReportedRisk[]
    readonly machine: string | undefined
  }
}

export type AdminCommand =
  | InternalCommands[keyof InternalCommands]
  /** Asks a member for a chunk of its applied state. Ends in a `copy-answer` notice. */
  | { readonly type: 'ask-copy'; readonly id: number; readonly range: CopyRange }
  /** Changes the cluster's settings. Ends in a `settings-answer` notice. */
  | { readonly type: 'change-settings'; readonly id: number; readonly change: SettingsChange }
  /** Asks a member for a forced recovery. Ends in a `recovery-answer` notice. */
  | { readonly type: 'ask-recovery'; readonly id: number; readonly peer: PeerId }
  /** Asks the leader to transfer its leadership. Ends in a `transfer` notice. */
  | { readonly type: 'ask-transfer'; readonly to: PeerId }
  /** Asks every live member for its report. Ends in a `reports-answer` notice. */
  | {
      readonly type: 'ask-reports'
      readonly id: number
      readonly timeoutMs: number
      readonly probesLinks: boolean
      /** @internal Asks only this member. */
      readonly only?: PeerId | undefined
      /** @internal Also asks for the hash of the keys at this log index. One such request at a time. */
      readonly hashIndex?: number | undefined
      /** @internal Asks only once, and only over a direct link that is open. */
      readonly isPassive?: boolean
    }
  /**
   * Keeps a new observer from asking for the log, or lets it ask again. Meanwhile it gets no
   * heartbeats, and learns of the leader only from the reports that it asks for. With `scope`, it
   * asks for those keys instead of the log.
   */
  | {
      readonly type: 'defer-log'
      readonly isDeferred: boolean
      readonly scope?: readonly string[] | undefined
    }
  /** Cancels a request with an id. It may still take effect. */
  | { readonly type: 'withdraw-request'; readonly id: number }
  /** Answers a `recovery-asked` notice. */
  | { readonly type: 'answer-recovery'; readonly key: string; readonly outcome: RecoveryOutcome }

export type AdminNotice =
  /** There is no chunk if the member has no state, cannot be asked, or did not answer. */
  | { readonly type: 'copy-answer'; readonly id: number; readonly chunk: CopyChunk | undefined }
  /** The change is applied here if `lacking` is empty. Otherwise those peers lack its feature. */
  | { readonly type: 'settings-answer'; readonly id: number; readonly lacking: readonly PeerId[] }
  | { readonly type: 'recovery-answer'; readonly id: number; readonly outcome: RecoveryOutcome }
  | {
      readonly type: 'reports-answer'
      readonly id: number
      readonly reports: readonly PeerReport[]
    }
  /** Another peer asks this one for a forced recovery, or cancels that request. */
  | {
      readonly type: 'recovery-asked'
      readonly key: string
      readonly from: PeerId
      readonly isCancelled: boolean
    }
  /** This peer uses the cluster's settings instead of its options, which differ as described. */
  | { readonly type: 'settings-adopted'; readonly difference: string }
