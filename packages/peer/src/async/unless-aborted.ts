import { onAbort } from './on-abort.ts'

/** Waits for `done` without cancelling it. Rejects with the signal's reason on abort. */
export function unlessAborted<T>(done: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  if (signal === undefined) return done
  const { promise, resolve, reject } = Promise.withResolvers<T>()
  const giveUp = () => reject(signal.reason)
  const unsubscribe = signal.aborted ? void giveUp() : onAbort(signal, giveUp)
  const settleBy =
    <Outcome>(settle: (outcome: Outcome) => void) =>
    (outcome: Outcome) => {
      unsubscribe?.()
      settle(outcome)
    }
  done.then(settleBy(resolve), settleBy(reject))
  return promise
}
