import type { Inbox } from '../routing/inbox.ts'
import type { StepContext } from '../routing/step-context.ts'

/** While any rule holds this peer back, it neither leads, votes nor stores entries. */
export function holdBack(rule: object, isHeld: boolean, context: StepContext, inbox: Inbox): void {
  if (isHeld) inbox.mutedBy.add(rule)
  else inbox.mutedBy.delete(rule)
  context.setEligible(rule, !isHeld)
}
