/**
 * `peer.jobs` has a signal under this key, which is not public. It aborts when a shutdown begins: with
 * the drain, or before it while `stopOnSignal.close` runs. Workers then fetch no more work.
 */
export const closingKey: unique symbol = Symbol.for('quorate.closing')

/**
 * `peer.jobs` has a set of promises under this key, which is not public. When the shutdown begins, each
 * service adds its withdrawal, and `stopOnSignal.close` waits for them briefly.
 */
export const withdrawalsKey: unique symbol = Symbol.for('quorate.withdrawals')
