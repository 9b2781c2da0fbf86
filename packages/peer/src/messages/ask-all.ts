/**
 * Gathers the answers of `requestAll`. Gossip lists no topics, and is late to announce a first handler,
 * so every member is asked, and the refusals show which ones to leave out.
 */
import type { Clock, PeerId } from '@quorate/kernel'
import { detached } from '../async/async-context.ts'
import type { MemberAnswer } from './messages.ts'
import type { Recipients } from './recipients.ts'
import type { RequestError } from './request-errors.ts'

/** A silent member that has announced no handler by then is left out. */
const announceMs = 2_000

export async function askAll(
  recipients: Recipients,
  clock: Pick<Clock, 'now' | 'setTimer'>,
  ask: (member: PeerId) => Promise<unknown>,
): Promise<MemberAnswer[]> {
  const late = Promise.withResolvers<void>()
  const cancel = detached(() => clock.setTimer(clock.now() + announceMs, late.resolve))
  const answers = recipients.list().map((member) => {
    const hadHandlers = recipients.hasHandlers(member)
    const hasHandlers = () => hadHandlers || recipients.hasHandlers(member)
    const answer = ask(member).then(
      (value): MemberAnswer[] => [{ member, status: 'fulfilled', value }],
      (reason): MemberAnswer[] =>
        isLeftOut(reason, hasHandlers()) ? [] : [{ member, status: 'rejected', reason }],
    )
    return Promise.race([answer, late.promise.then(() => (hasHandlers() ? answer : []))])
  })
  return (await Promise.all(answers).finally(cancel)).flat()
}

function isLeftOut({ outcome, data }: Partial<RequestError>, hasHandlers: boolean): boolean {
  const reasons = outcome === 'not-applied' ? ['no-handler', 'draining', 'gone'] : []
  if (!hasHandlers) reasons.push('gone', 'lost', 'unreachable')
  return reasons.includes(String(data?.reason))
}
