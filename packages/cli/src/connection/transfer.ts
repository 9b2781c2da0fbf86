/** Repeats a leadership transfer. Its steps are short, so on a busy machine it may take several attempts. */
import { QuorateError } from '@quorate/kernel'
import type { Peer } from '@quorate/peer'
import type { CommandContext } from '../context.ts'
import { pause } from '../deadline.ts'
import { Failure } from '../failure.ts'

/** Each attempt may hold back writes and the leader's work for a moment. */
const firstRetryMs = 250
const maxRetryMs = 2_000

/** Tries until the command's timeout, for as long as the target `isRunning`. */
export async function keepTransferring(
  context: CommandContext,
  peer: Peer,
  to: string,
  isRunning: () => boolean,
): Promise<void> {
  let failure: unknown
  const attempts = async ({ signal }: { signal: AbortSignal }): Promise<void> => {
    for (let waitMs = firstRetryMs; ; waitMs = Math.min(2 * waitMs, maxRetryMs)) {
      try {
        return await peer.transferLeadership(to, { signal })
      } catch (error) {
        if (signal.aborted || !isTransient(error) || !isRunning()) throw error
        failure = error
      }
      await pause(waitMs, signal)
      signal.throwIfAborted()
    }
  }
  await context.ask(peer, attempts).catch((error) => {
    // At the timeout, the last attempt explains more than the timeout does.
    throw error instanceof Failure && !context.signal.aborted ? (failure ?? error) : error
  })
}

function isTransient(error: unknown): boolean {
  if (!(error instanceof QuorateError)) return false
  if (error.code === 'ERR_QUORATE_NOT_LEADER') return true
  return error.code === 'ERR_QUORATE_TRANSFER_FAILED' && error.data.reason !== 'not-a-voter'
}
