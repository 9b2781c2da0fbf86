/**
 * Asks the host to enable the reserve when the store first fills, and holds back the refusals that
 * the reserve would have avoided. The client submits those operations once more, in the same session.
 *
 * A second attempt must not overtake an operation that the caller submitted later. So the client
 * sends nothing new meanwhile, and the refusal stands if such an operation already had an outcome
 * other than a full store. Only the recipes' writes are exempt: they never rely on that order,
 * because each waits for the one before or checks its keys.
 */
import type { Operation, OperationResult } from '../kv/operation.ts'
import type { Replica } from '../kv/replica.ts'
import { shareOfKey } from '../kv/reserve.ts'
import { isSessionKey, stepsOf } from '../operations/queries.ts'
import { stepKindOf } from '../operations/step-kinds.ts'
import type { Outbox } from '../outbox.ts'

/** A single large write that is refused in an emptier store does not enable the feature. */
const filledShare = 0.9

export interface Retriable {
  readonly id: number
  readonly operation: Operation
  /** False after the second attempt has begun, or the caller has cancelled. */
  mayRetry: boolean
}

interface Refused<Of> {
  readonly submitted: Of
  readonly result: OperationResult
  readonly session: number
}

export class ReserveRetries<Of extends Retriable> {
  readonly #outbox: Outbox
  readonly #state: { readonly replica: Replica }
  #refused: Refused<Of>[] = []
  #isAsking = false

  constructor(outbox: Outbox, state: { readonly replica: Replica }) {
    this.#outbox = outbox
    this.#state = state
  }

  get isEmpty(): boolean {
    return this.#refused.length === 0
  }

  /** Sees each result of the current session, in order. Returns true if it holds the result back. */
  holdsBack(submitted: Of, result: OperationResult, session: number): boolean {
    if (!isStoreFull(result)) {
      if (!this.isEmpty) this.#report(({ operation }) => !isOfRecipes(operation))
      return false
    }
    const { replica } = this.#state
    const { storeBytes, hasReserve } = replica.limits
    const isHeld =
      submitted.mayRetry &&
      limitIn(result) <= storeBytes &&
      mayUseReserve(submitted.operation, replica)
    if (isHeld) this.#refused.push({ submitted, result, session })
    const isFilled = isHeld || replica.bytes >= filledShare * storeBytes
    if (isFilled && hasReserve !== true && !this.#isAsking) {
      this.#isAsking = true
      this.#outbox.emit({ type: 'enable-reserve' })
    }
    return isHeld
  }

  /** The reserve is enabled here, or cannot be enabled now. */
  onAnswered(): void {
    this.#isAsking = false
    if (this.#state.replica.limits.hasReserve !== true) this.reportAll()
  }

  /** Returns the operations to submit again, in order; none until the reserve is enabled. */
  take(): Of[] {
    if (this.#state.replica.limits.hasReserve !== true) return []
    const operations = this.#refused.splice(0).map(({ submitted }) => submitted)
    for (const submitted of operations) submitted.mayRetry = false
    return operations
  }

  withdraw(id: number): void {
    if (!this.isEmpty) this.#report((submitted) => submitted.id === id)
  }

  reportAll(): void {
    if (!this.isEmpty) this.#report(() => true)
  }

  #report(isFinal: (submitted: Of) => boolean): void {
    const all = this.#refused
    this.#refused = []
    for (const refused of all) {
      const { submitted, result, session } = refused
      if (!isFinal(submitted)) this.#refused.push(refused)
      else this.#outbox.emit({ type: 'result', id: submitted.id, result, session })
    }
  }
}

function isStoreFull(result: OperationResult): boolean {
  if (result.ok) return result.lease?.refusal === 'store-full'
  return 'error' in result && result.error.code === 'store-full'
}

/** The size at which the write was refused. ZooKeeper's writes name none, and cannot be repeated. */
function limitIn(result: OperationResult): number {
  const error = 'error' in result ? result.error : undefined
  return error?.code === 'store-full' ? error.limit : Number.POSITIVE_INFINITY
}

/** Whether it writes a key of coordination. If it also grows others, it is refused a second time. */
function mayUseReserve(operation: Operation, { tree }: Replica): boolean {
  return stepsOf(operation).some((step) => {
    if (!stepKindOf(step.type).writesValue(step)) return false
    const isOwned =
      step.type === 'create' || step.type === 'put'
        ? isSessionKey(step) || operation.type === 'lease'
        : tree.get(step.path)?.owner !== undefined
    return shareOfKey(step.path, isOwned) > 0
  })
}

function isOfRecipes(operation: Operation): boolean {
  return stepsOf(operation).every(({ path }) => path.startsWith('/recipes/'))
}
