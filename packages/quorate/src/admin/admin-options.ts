import { requireFields, requireRule } from '../options/rules.ts'
import { type AbortOptions, checkOptions } from '../state/operation-arguments.ts'

/** Checks the `signal` of an administrative call, and that it has no other fields than these. */
export function checkAdminOptions(options: AbortOptions, ...fields: readonly string[]): void {
  const isBare = options instanceof AbortSignal
  requireRule('options', options, !isBare, '{ signal }, not the signal itself')
  requireFields(undefined, options, [...fields, 'signal'])
  checkOptions({ signal: options.signal })
}
