/** The kinds of test files. A file's name says its kind: `lease.real.spec.ts` is `real`. */

export interface Kind {
  /** Whether `npm test` runs these files. `npm run test:long` runs all others. */
  readonly isQuick: boolean
  /** The lanes in which these files run; see `lanes.ts`. */
  readonly lanes: 'computing' | 'shared' | 'exclusive'
  /** Whether these files get only the processor time that other jobs leave. */
  readonly hasLowPriority?: true
  /** Whether each file gets namespaces of its own, where the user may create them; see `isolation.ts`. */
  readonly isIsolated?: true
}

export const kinds = {
  /** `*.spec.ts`: waits for no socket or real timer, and takes seconds at most. */
  unit: { isQuick: true, lanes: 'computing' },
  /** Does not depend on real time at all, but needs much processor time or another program. */
  slow: { isQuick: false, lanes: 'computing', hasLowPriority: true },
  /** Uses real sockets, processes or timers, and is short and basic enough for `npm test`. */
  smoke: { isQuick: true, lanes: 'shared' },
  /** Uses real sockets, processes or timers, and mostly waits. */
  real: { isQuick: false, lanes: 'shared', isIsolated: true },
  /** Like `real`, but installs packages from the registry, so it needs the machine's network. */
  install: { isQuick: false, lanes: 'shared' },
  /** Like `real`, but asserts a tight latency or needs both cores to keep its deadlines. */
  alone: { isQuick: false, lanes: 'exclusive', isIsolated: true },
} as const satisfies Record<string, Kind>

export function kindOf(file: string): Kind {
  const name = /\.(\w+)\.spec\.ts$/.exec(file)?.[1] ?? 'unit'
  if (Object.hasOwn(kinds, name)) return kinds[name as keyof typeof kinds]
  const known = Object.keys(kinds).filter((one) => one !== 'unit')
  throw new Error(`${file} has the unknown kind "${name}"; use none, or one of ${known.join(', ')}`)
}
