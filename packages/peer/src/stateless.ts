/**
 * The only internals of the peer that the recipes may import. The separate package `@quorate/recipes`
 * bundles a copy of these helpers.
 *
 * A copy must work beside the original. `detached` needs one value for the whole process, and keeps it
 * in `processWide`, where every copy finds the same one.
 */
/** @internal */
export { syncFile } from '@quorate/runtime'
export { checkPeer } from './arguments/check-peer.ts'
export { checkedPath, checkOptions, noOptions } from './arguments/operation-arguments.ts'
export { given, isWhole, requireBoolean, requireFields, requireRule } from './arguments/rules.ts'
export { detached } from './async/async-context.ts'
export { maxTimerMs } from './async/max-timer.ts'
export { realTimeKey } from './async/real-time-key.ts'
export { unlessAborted } from './async/unless-aborted.ts'
export { within } from './async/within.ts'
export { type DueClock, dueClockKey } from './clocks/due-clock.ts'
export { closingKey, withdrawalsKey } from './jobs/closing.ts'
export { drainingError } from './jobs/draining-error.ts'
export { type JobHazards, jobHazardsKey, type StallWatch } from './jobs/job-hazards.ts'
export { checkedSize, jsonFormat } from './messages/formats.ts'
export { areTooMany, requestError } from './messages/request-errors.ts'
/** @internal */
export { escapedWithin, hashedSegment, hashMark } from './state/path-segment.ts'
export { type Codec, jsonCodec, textCodec } from './views/codecs.ts'
