/** Puts the options of the variables over those of the code. A variable changes only what it names. */
import { given } from '../arguments/rules.ts'
import { hasList, listFields } from '../options/lists.ts'
import type { PeerOptions } from '../options/peer-options.ts'
import { resolveTiming } from '../options/resolve.ts'

type Options = Partial<PeerOptions>

/** Returns the options that `read` names, each with the other fields that it has in `code`. */
export function withFieldsOf(code: Options, read: Options): Options {
  const { listen, discovery, storage, limits, timing } = read
  const directory = typeof code.storage === 'string' ? { directory: code.storage } : code.storage
  return {
    ...read,
    ...(listen && { listen: over(code.listen, listen) }),
    ...(discovery && { discovery: mergedDiscovery(code.discovery, discovery) }),
    ...(typeof storage === 'object' && {
      storage: over(code.storage === 'memory' ? undefined : directory, storage),
    }),
    ...(limits && { limits: over(code.limits, limits) }),
    ...(typeof timing === 'object' && { timing: over(timesOf(code.timing), timing) }),
  }
}

function over<T extends object>(fields: T | undefined, named: T): T {
  return { ...(typeof fields === 'object' && fields !== null && given(fields)), ...named }
}

function timesOf(timing: Options['timing']) {
  return typeof timing === 'string' ? resolveTiming(timing) : timing
}

/** The code's lists are usually those of another environment, so a list replaces them all. */
function mergedDiscovery(code: Options['discovery'], read: NonNullable<Options['discovery']>) {
  const { kubernetes, lan } = read
  const isReplaced = hasList({ ...read, kubernetes: kubernetes?.selector ? kubernetes : undefined })
  const dropped = Object.fromEntries(isReplaced ? listFields.map((one) => [one, undefined]) : [])
  return over(
    { ...code, ...dropped },
    {
      ...read,
      ...(kubernetes && { kubernetes: over(code?.kubernetes, kubernetes) }),
      ...(lan === true && code?.lan && { lan: code.lan }),
    },
  )
}
