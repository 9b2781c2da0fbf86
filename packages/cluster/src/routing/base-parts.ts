import type { PeerId, Timing } from '@quorate/kernel'
import type { Machines } from '../machines.ts'
import type { StepContext } from './step-context.ts'

/** What the shared parts of a peer are built from. */
export interface BaseParts extends Machines {
  readonly id: PeerId
  /** The cluster's timing. It changes in place, so components must not copy its values. */
  readonly timing: Timing
  readonly context: StepContext
}
