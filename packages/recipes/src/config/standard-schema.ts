/**
 * The part of Standard Schema (version 1, standardschema.dev) needed to validate a value with any
 * schema library. The interface is structural, so it needs no dependency.
 */
import { textOf } from '../warning.ts'

export interface StandardSchema<Input = unknown, Output = Input> {
  readonly '~standard': {
    readonly version: 1
    readonly vendor: string
    readonly validate: (value: unknown) => Checked<Output> | Promise<Checked<Output>>
    /** Used only for type inference. */
    readonly types?: { readonly input: Input; readonly output: Output } | undefined
  }
}

export type Checked<Output> = { readonly value: Output; readonly issues?: undefined } | Refused

export interface Refused {
  readonly issues: readonly Issue[]
}

/** A reason why the schema rejects a value. */
export interface Issue {
  readonly message: string
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined
}

/** Accepts every value. It returns a copy, as most libraries do, so that `update` may mutate it. */
export const anyJson: StandardSchema = {
  '~standard': {
    version: 1,
    vendor: 'quorate',
    validate: (value) => ({ value: structuredClone(value) }),
  },
}

export function isSchema(schema: unknown): schema is StandardSchema {
  const isHolder = (typeof schema === 'object' && schema !== null) || typeof schema === 'function'
  if (!isHolder) return false
  const standard = (schema as Partial<StandardSchema>)['~standard']
  return standard?.version === 1 && typeof standard.validate === 'function'
}

/**
 * Validates a value and never rejects. A schema that throws or returns a malformed result counts as
 * rejecting the value.
 */
export async function check<Output>(
  schema: StandardSchema<unknown, Output>,
  value: unknown,
): Promise<Checked<Output>> {
  try {
    const checked: unknown = await schema['~standard'].validate(value)
    if (isResult<Output>(checked)) return checked.issues ? checked : { value: checked.value }
    return { issues: [{ message: 'the schema returned a malformed result' }] }
  } catch (error) {
    return { issues: [{ message: textOf(error) }] }
  }
}

/** Accepts `issues: null`, which some libraries return on success. */
function isResult<Output>(checked: unknown): checked is Checked<Output> {
  if (typeof checked !== 'object' || checked === null) return false
  const { issues = null } = checked as { readonly issues?: unknown }
  if (issues === null) return 'value' in checked
  return Array.isArray(issues) && issues.every((issue) => typeof issue?.message === 'string')
}
