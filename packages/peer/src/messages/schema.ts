/** Validates the messages of a topic before its handler gets them. */
import type { MessageContext, TopicSchema } from './messages.ts'
import { describeThrown, Refused } from './request-errors.ts'

type Fn = (value: unknown, context: MessageContext) => unknown
type Result = Awaited<ReturnType<TopicSchema['~standard']['validate']>>

/** Calls `fn` with the schema's output, in order even if validations end out of order. @throws Refused */
export function validating(schema: TopicSchema, fn: Fn): Fn {
  const asResult = (error: unknown): Result => ({ issues: [describeThrown(error)] })
  let last: Promise<Result> | undefined
  return (value, context) => {
    let result: Result | Promise<Result>
    try {
      result = schema['~standard'].validate(value)
      if ('then' in result) result = Promise.resolve(result).catch(asResult)
    } catch (error) {
      result = asResult(error)
    }
    if (last === undefined && !('then' in result)) return fn(outputOf(result), context)
    const turn = Promise.resolve(last).then(() => result)
    last = turn
    return turn.then((checked) => {
      if (last === turn) last = undefined
      return fn(outputOf(checked), context)
    })
  }
}

function outputOf(result: Result): unknown {
  if (!result.issues) return result.value
  throw new Refused('undecodable', `its schema rejects a message: ${result.issues[0]?.message}`)
}
