/** Raises the counters from which fencing tokens and sequential keys are made. */
import { epochAbove, isClockEpoch, maxCountedEpoch } from '@quorate/kernel'
import { maxCounters } from '@quorate/replicated-state'
import type { AdminRequests } from '../admin/admin-requests.ts'
import { type AbortOptions, checkOptions } from '../arguments/operation-arguments.ts'
import { isWhole, requireFields, requireRule } from '../arguments/rules.ts'
import type { State } from './state.ts'

/** Each is a minimum. A counter that is omitted or already higher keeps counting as it was. */
export interface AdvanceOptions extends AbortOptions {
  /** A fencing token, of any cluster, that all later tokens must exceed. It raises the epoch. */
  readonly aboveToken?: bigint | undefined
  readonly epoch?: number | undefined
  readonly revision?: number | undefined
  /** The next sequential key gets a higher number than this. */
  readonly sequence?: number | undefined
}

export interface AdvancePorts {
  readonly state: Pick<State, 'sync' | 'cursor'>
  readonly admin: Pick<AdminRequests, 'changeSettings'>
}

/** The epoch above a lower token is within the limits of both kinds of epoch. */
const tokenLimit = 2n ** 62n

/** In a clock epoch, `tokenOf` takes a much higher revision for one from the clock. */
const maxRevisionByClock = 2 ** 48

export async function advance(ports: AdvancePorts, options: AdvanceOptions): Promise<void> {
  requireFields(undefined, options, ['aboveToken', 'epoch', 'revision', 'sequence', 'signal'])
  const { aboveToken, epoch = 1, revision = 0, sequence = 0, signal } = options
  checkOptions({ signal })
  const counters = { epoch, revision, sequence }
  for (const name of ['epoch', 'revision', 'sequence'] as const) {
    const [value, max] = [counters[name], maxCounters[name]]
    requireRule(name, value, isWhole(value, 0, max), `a whole number from 0 to ${max}`)
  }
  if (aboveToken !== undefined) {
    const isToken = typeof aboveToken === 'bigint' && aboveToken >= 0n && aboveToken < tokenLimit
    requireRule('aboveToken', aboveToken, isToken, `a bigint from 0 to ${tokenLimit - 1n}`)
  }
  await ports.state.sync({ signal })
  const isClock = isClockEpoch(ports.state.cursor.epoch)
  // A higher counted epoch overflows a BIGINT, and at 2^32 a recovery would make it a clock epoch,
  // whose tokens are far lower.
  const maxEpoch = maxCountedEpoch(Math.max(revision, ports.state.cursor.revision))
  const later = Math.max(epoch, ports.state.cursor.epoch)
  const rule = `at most ${maxEpoch}, unless the cluster was started by bootstrap: 'auto'`
  requireRule('epoch', later, isClock || later <= maxEpoch, rule)
  const revisionRule = `at most ${maxRevisionByClock} in a cluster of bootstrap: 'auto'`
  requireRule('revision', revision, !isClock || revision <= maxRevisionByClock, revisionRule)
  if (aboveToken !== undefined) {
    counters.epoch = Math.max(epoch, epochAbove(aboveToken, ports.state.cursor.epoch))
  }
  await ports.admin.changeSettings({ counters }, signal)
}
