/**
 * Gives large messages unused bytes on both sides, so that an enclosing message can be written
 * around one instead of copying it, as with Linux's socket buffers. A large value is nested in a log
 * entry, an append and a frame, and V8 starts a full garbage collection for every few dozen
 * megabytes of new buffers.
 *
 * Invariant: a byte that belongs to a returned message never changes.
 */

/** From this length on, copying bytes costs more than keeping track of them. */
export const minLongBytes = 4_096

/** The size of each margin, and its maximum, which holds the fields of all enclosing messages. */
const marginShare = 1 / 32
const maxMarginBytes = 1_024

/** The range of a buffer that belongs to messages. */
interface Used {
  from: number
  to: number
}

const usedRanges = new WeakMap<ArrayBufferLike, Used>()

/** Returns a message of this length for the caller to fill. */
export function withMargins(length: number): Uint8Array {
  const marginBytes = Math.min(maxMarginBytes, Math.floor(length * marginShare))
  const buffer = new ArrayBuffer(length + 2 * marginBytes)
  usedRanges.set(buffer, { from: marginBytes, to: marginBytes + length })
  return new Uint8Array(buffer, marginBytes, length)
}

/**
 * Returns the three parts as one message, without copying `inner`. Returns undefined if it has no
 * margins, or if they are too small or already hold other bytes.
 */
export function wrap(
  head: Uint8Array,
  inner: Uint8Array,
  tail: Uint8Array,
): Uint8Array | undefined {
  const used = usedRanges.get(inner.buffer)
  if (used === undefined) return undefined
  const whole = new Uint8Array(inner.buffer)
  const from = inner.byteOffset - head.length
  const tailAt = inner.byteOffset + inner.length
  const to = tailAt + tail.length
  if (from < 0 || to > whole.length) return undefined
  // Equal bytes are shared, because the leader sends the same message to each follower.
  const fits = (byte: number, at: number) => at < used.from || at >= used.to || whole[at] === byte
  if (!head.every((byte, i) => fits(byte, from + i))) return undefined
  if (!tail.every((byte, i) => fits(byte, tailAt + i))) return undefined
  whole.set(head, from)
  whole.set(tail, tailAt)
  used.from = Math.min(used.from, from)
  used.to = Math.max(used.to, to)
  return whole.subarray(from, to)
}
