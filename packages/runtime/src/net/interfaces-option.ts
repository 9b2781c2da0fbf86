/** Validates the shape of `discovery.lan`. */
import { optionError } from '@quorate/kernel'

const lanRule = 'true, false, or an object with an array `interfaces` of names or addresses'

/** Returns the entries of `interfaces` as given, or none for a boolean. */
export function lanInterfaces(lan: boolean | { readonly interfaces: unknown }): string[] {
  const wanted = typeof lan === 'boolean' ? [] : lan?.interfaces
  if (Array.isArray(wanted) && wanted.every((one) => typeof one === 'string')) return wanted
  throw optionError('discovery.lan', lan, lanRule)
}
