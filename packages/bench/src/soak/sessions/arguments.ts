/** Parses the command line of the soak of sessions. */
import { availableParallelism } from 'node:os'
import { parseArgs } from 'node:util'
import { isWhole } from '../../harness/usage.ts'

const timings = ['datacenter', 'lan', 'local', 'wan'] as const

export interface Arguments {
  readonly minutes: number
  readonly lossPercent: number
  readonly timing: (typeof timings)[number]
  /** The number of processes that only use the processor. */
  readonly busy: number
  /** How many of the five peers vote. The others are learners. */
  readonly voters: number
}

export const usage = `npm run soak:sessions -- [--minutes 20] [--loss PERCENT] [--timing ${timings.join('|')}] [--busy N] [--voters 3|5]`

/** @throws Error that names the invalid argument. */
export function readArguments(args: readonly string[]): Arguments {
  const { values } = parseArgs({
    args: [...args],
    options: {
      minutes: { type: 'string', default: '20' },
      loss: { type: 'string', default: '1' },
      timing: { type: 'string', default: 'datacenter' },
      busy: { type: 'string', default: String(availableParallelism()) },
      voters: { type: 'string', default: '3' },
    },
  })
  const number = (name: keyof typeof values, rule: string, isValid: (n: number) => boolean) => {
    const value = Number(values[name])
    if (values[name].trim() !== '' && isValid(value)) return value
    throw new Error(`--${name} ${values[name]}: expected ${rule}`)
  }
  const timing = timings.find((name) => name === values.timing)
  if (timing === undefined) throw new Error(`--timing ${values.timing}: expected ${timings.join()}`)
  return {
    minutes: number('minutes', 'a number above 0', (n) => n > 0 && Number.isFinite(n)),
    lossPercent: number('loss', 'a percentage from 0 to 50', (n) => n >= 0 && n <= 50),
    timing,
    busy: number('busy', 'a whole number from 0 to 1024', (n) => isWhole(n, 0, 1_024)),
    voters: number('voters', '3 or 5', (n) => n === 3 || n === 5),
  }
}
