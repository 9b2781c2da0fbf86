/** Checks the reports of all processes, recipe by recipe, and describes each violation. */
import {
  type Call,
  type Fact,
  type Hold,
  type Log,
  participants,
  permits,
  type Recipe,
  type Sum,
} from './fact.ts'

/** The violations, by recipe. */
export type Problems = Readonly<Record<Recipe, readonly string[]>>

export function problemsOf(facts: readonly Fact[]): Problems {
  const holds = (recipe: Recipe) => holdsOf(facts, recipe)
  const calls = (recipe: Recipe) => callsOf(facts, recipe)
  return {
    election: [...overlaps(holds('election')), ...tokensThatDoNotGrow(holds('election'))],
    'read-write': overlaps(holds('read-write'), (a, b) => a.what === 'write' || b.what === 'write'),
    semaphore: tooMany(holds('semaphore')),
    'double-barrier': rounds(holds('double-barrier'), calls('double-barrier')),
    queue: [...overlaps(holds('queue'), (a, b) => a.what === b.what), ...doneTwice(calls('queue'))],
    counter: sameResults(calls('counter')),
    config: [...sameResults(calls('config')), ...wrongs(facts, 'config')],
    barrier: passedWhileClosed(calls('barrier')),
    services: twoRuns(facts),
    scheduler: ranTwice(facts),
    shards: twoOwners(holds('shards')),
  }
}

/** Checks the conditions that must also hold once all work has finished. */
export function problemsAtRest(facts: readonly Fact[]): string[] {
  const sums = facts.filter((fact) => fact.type === 'sum')
  const [sum] = sums
  if (sum === undefined) return ['no process reported its final totals']
  return [
    ...sums.flatMap((one) => (one.items === 0 ? [] : `${one.worker} sees ${one.items} items left`)),
    ...wrongSum('counter', facts, sum),
    ...wrongSum('config', facts, sum),
    ...neverDone(callsOf(facts, 'queue')),
  ]
}

export function listed(log: Log): string {
  return Object.entries(problemsOf(log.facts))
    .flatMap(([recipe, problems]) => problems.map((problem) => `${recipe}: ${problem}`))
    .join('\n')
}

function holdsOf(facts: readonly Fact[], recipe: Recipe): readonly Hold[] {
  const own = facts.filter((fact) => fact.type === 'hold').filter((it) => it.recipe === recipe)
  return own.toSorted((a, b) => a.firstAt - b.firstAt)
}

function callsOf(facts: readonly Fact[], recipe: Recipe): readonly Call[] {
  const own = facts.filter((fact) => fact.type === 'call').filter((it) => it.recipe === recipe)
  return own.toSorted((a, b) => a.from - b.from)
}

/** Finds mutually exclusive holds that overlap in time. */
function overlaps(
  holds: readonly Hold[],
  exclude: (a: Hold, b: Hold) => boolean = () => true,
): string[] {
  return holds.flatMap((one, i) =>
    holds
      .slice(0, i)
      .filter((before) => before.lastAt > one.firstAt && exclude(before, one))
      .map((before) => `${shown(before)} held ${since(before, one)} ms after ${shown(one)}`),
  )
}

function tokensThatDoNotGrow(holds: readonly Hold[]): string[] {
  return holds.flatMap((one, i) => {
    const before = holds[i - 1]
    if (before === undefined || one.token > before.token) return []
    return [`${shown(one)} came after ${shown(before)}: no higher token`]
  })
}

/** Checks each shard like an election. One owner reports several holds with the same token. */
function twoOwners(holds: readonly Hold[]): string[] {
  return [...Map.groupBy(holds, ({ what }) => what).values()].flatMap((ofShard) => {
    const firstOfOwners = ofShard.filter((one, i) => {
      const before = ofShard[i - 1]
      return before?.worker !== one.worker || before.token !== one.token
    })
    return [...overlaps(ofShard), ...tokensThatDoNotGrow(firstOfOwners)]
  })
}

function tooMany(holds: readonly Hold[]): string[] {
  return holds.flatMap((one, i) => {
    const others = holds.slice(0, i).filter(({ lastAt }) => lastAt > one.firstAt)
    return others.length < permits ? [] : [`${others.length + 1} held it with ${shown(one)}`]
  })
}

/**
 * Checks that rounds do not overlap, and that none begins with too few participants.
 *
 * A round opens after the last of its calls began and before the first returned. A call without a
 * round may be a participant too, even after it was rejected, because its key is deleted in the
 * background or with its session. That key is gone when the same worker begins its next call.
 */
function rounds(holds: readonly Hold[], calls: readonly Call[]): string[] {
  const entered = calls.filter(({ outcome }) => outcome === 'done')
  const others = calls
    .filter(({ outcome }) => outcome !== 'done')
    .map(({ worker, from }) => {
      const next = calls.find((call) => call.worker === worker && call.from > from)
      return { worker, from, keyGoneAt: next?.from ?? Number.POSITIVE_INFINITY }
    })
  const tooFew = [...Map.groupBy(entered, ({ value }) => value)].flatMap(([round, own]) => {
    const earliest = Math.max(...own.map(({ from }) => from))
    const latest = Math.min(...own.map(({ to }) => to))
    const mayBeIn = others.filter(({ from, keyGoneAt }) => from < latest && keyGoneAt > earliest)
    const { size } = new Set([...own, ...mayBeIn].map(({ worker }) => worker))
    return size < participants ? [`round ${round} began with ${size}`] : []
  })
  return [...tooFew, ...overlaps(holds, (a, b) => a.what !== b.what)]
}

function doneTwice(calls: readonly Call[]): string[] {
  const done = calls.filter(({ what, outcome }) => what === 'done' && outcome === 'done')
  return twice(done.map(({ value }) => value)).map((item) => `${item} was done twice`)
}

function neverDone(calls: readonly Call[]): string[] {
  const done = new Set<string>()
  for (const { what, outcome, value } of calls) {
    if (what === 'done' && outcome !== 'none') done.add(value)
  }
  const put = calls.filter(({ what, outcome }) => what === 'put' && outcome === 'done')
  return put.flatMap(({ value }) => (done.has(value) ? [] : `queue: ${value} was never done`))
}

function sameResults(calls: readonly Call[]): string[] {
  const done = calls.filter(({ outcome }) => outcome === 'done')
  return twice(done.map(({ value }) => value)).map(
    (result) => `${result} is the result of two changes`,
  )
}

/** The total must include all confirmed changes, plus at most those with unknown outcomes. */
function wrongSum(recipe: 'counter' | 'config', facts: readonly Fact[], sum: Sum): string[] {
  const calls = callsOf(facts, recipe)
  const surely = BigInt(calls.filter(({ outcome }) => outcome === 'done').length)
  const perhaps = BigInt(calls.filter(({ outcome }) => outcome === 'unknown').length)
  const value = sum[recipe]
  if (value >= surely && value <= surely + perhaps) return []
  return [`${recipe}: it is ${value}, with ${surely} changes and perhaps ${perhaps} more`]
}

/** Finds waits that passed although the barrier was certainly closed for the whole call. */
function passedWhileClosed(calls: readonly Call[]): string[] {
  const opens = calls.filter(({ what, outcome }) => what === 'open' && outcome !== 'none')
  const closes = calls.filter(({ what, outcome }) => what === 'close' && outcome === 'done')
  const passes = calls.filter(({ what, outcome }) => what === 'wait' && outcome === 'done')
  const isExplained = (pass: Call) =>
    opens.some((open) => {
      const closed = closes.find(({ from }) => from > open.from)
      return open.from < pass.to && (closed === undefined || closed.to > pass.from)
    })
  return passes
    .filter((pass) => !isExplained(pass))
    .map(({ id }) => `${id} passed while it was closed`)
}

/** A restart must end the previous run's session and remove its announcement. */
function twoRuns(facts: readonly Fact[]): string[] {
  return facts.flatMap((fact) => {
    if (fact.type !== 'view') return []
    const workers = fact.instances.map((instance) => instance.split('.')[0] ?? '')
    return twice(workers).map((worker) => `${fact.worker} sees two runs of ${worker}`)
  })
}

function ranTwice(facts: readonly Fact[]): string[] {
  const ran = facts.filter((fact) => fact.type === 'ran')
  return twice(ran.map(({ due }) => String(due))).map((due) => `what was due at ${due} ran twice`)
}

function wrongs(facts: readonly Fact[], recipe: Recipe): string[] {
  return facts.flatMap((fact) =>
    fact.type === 'wrong' && fact.recipe === recipe ? [fact.text] : [],
  )
}

/** Returns every repeated occurrence of a value. */
function twice(values: readonly string[]): string[] {
  const seen = new Set<string>()
  return values.filter((value) => {
    const isThere = seen.has(value)
    seen.add(value)
    return isThere
  })
}

function since(before: Hold, one: Hold): string {
  return (before.lastAt - one.firstAt).toFixed(1)
}

function shown({ worker, what, id }: Hold): string {
  return `${worker} (${what}, ${id})`
}
