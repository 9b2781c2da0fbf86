/** Code that would break with two copies of the package in one process, or under a minifier. */
import assert from 'node:assert/strict'
import { sourceFiles } from './sources.ts'

const shipped = sourceFiles().filter(({ path }) =>
  /^packages\/(?!bench|simulator|test-support|tools)[^/]+\/src\//.test(path),
)

/** The code that may be given a peer of another copy. */
const besidePeer = shipped.filter(({ path }) =>
  /^packages\/((recipes|dashboard|inspect|metrics|testing|gateway)\/src\/(?!page\/)|peer\/src\/((async|reporting|host\/gateway)\/|model\/e(rrors|vents)\.ts|[^/]+$))/.test(
    path,
  ),
)

/** Module state that each copy keeps for itself, with the reason why that is correct. */
const perCopy = {
  'packages/dashboard/src/page-bundle.ts bundled': 'a cache',
  'packages/inspect/src/jobs/queues.ts idleQueues':
    'each copy watches the queues for its own tools',
  'packages/peer/src/async/on-abort.ts waiting': 'each copy adds one listener to a signal',
  'packages/recipes/src/locks/contenders.ts lastListings': 'a cache',
  'packages/recipes/src/locks/contenders.ts tags': 'a cache',
  'packages/recipes/src/locks/lock.ts rulesOf': 'a cache',
  'packages/recipes/src/locks/nesting.ts refusals': 'the copy that refuses a call also settles it',
  'packages/recipes/src/locks/permit-check.ts checks': 'a cache',
  'packages/recipes/src/locks/permit-check.ts checksOfTries': 'a cache',
  'packages/recipes/src/locks/permit-line.ts lastsOf': 'each copy waits as a process would',
  'packages/recipes/src/queue/consumer/about.ts decoded': 'a cache',
  'packages/recipes/src/queue/schedules/cron.ts knownZones': 'a cache',
  'packages/recipes/src/queue/take/taker.ts takersOf': 'each copy is a consumer of its own',
  'packages/recipes/src/queue/worker/job.ts sourceKey': 'a job has the getters of its own copy',
  'packages/recipes/src/rate-limiter/issuer.ts demands': 'each copy estimates its own calls',
  'packages/recipes/src/rate-limiter/keys.ts mismatches': 'each copy warns once',
  'packages/recipes/src/rate-limiter/keys.ts writers': 'each copy merges only its own keys',
  'packages/recipes/src/rate-limiter/rate-limiter.ts issuersOf':
    'each copy reserves its own batches',
  'packages/recipes/src/rate-limiter/revision-times.ts records': 'a cache',
  'packages/recipes/src/rate-limiter/shared-sync.ts syncsOf': 'each copy sends its own reads',
  'packages/recipes/src/rate-limiter/spent-keys.ts cancelsOf': 'each copy deletes its own keys',
  'packages/recipes/src/rate-limiter/timing.ts driftBounds': 'a cache',
  'packages/recipes/src/waiting/either-signal.ts combined': 'a cache',
  'packages/recipes/src/waiting/pace.ts paces': 'each copy paces its own calls',
  'packages/recipes/src/waiting/time-slices.ts callers': 'each copy has its own slices',
  'packages/recipes/src/waiting/time-slices.ts slice': 'each copy has its own slices',
  'packages/recipes/src/waiting/time-slices.ts last': 'each copy has its own slices',
}

/** Returns `path name` for each match, where the name is the pattern's first group. */
function find(files: typeof shipped, pattern: RegExp): string[] {
  return files.flatMap(({ path, text }) =>
    [...text.matchAll(pattern)].map(([, name]) => `${path} ${name}`),
  )
}

describe('tidy: two copies of the package', () => {
  it('every subclass of QuorateError is passed to matchAcrossCopies', () => {
    const subclasses = find(shipped, /class (\w+) extends QuorateError\b/g)
    const matched = find(shipped, /^matchAcrossCopies\(\s*(\w+),\s*'\1',\s*'ERR_/gm)
    assert.ok(subclasses.length > 0)
    assert.deepEqual(matched, subclasses)
  })

  it('only QuorateError reads the name of a class', () => {
    assert.deepEqual(find(shipped, /\b(constructor\.name|new\.target\.name)\b/g), [
      'packages/kernel/src/errors.ts new.target.name',
    ])
  })

  it('code beside a peer uses instanceof only with classes that match across copies', () => {
    const builtIn = / (AbortSignal|Error|Promise|Uint8Array)$/
    // The dashboard throws and catches its `HttpError` within one request.
    const own = / (Quorate|OperationAbandoned|TransactionFailed|Http)Error$/
    const uses = find(besidePeer, /\binstanceof ([A-Z]\w*)/g)
    assert.deepEqual(
      uses.filter((use) => !builtIn.test(use) && !own.test(use)),
      [],
    )
  })

  it('code beside a peer shares its module state, or is listed with a reason', () => {
    const state =
      /^(?:export )?(?:let |const (?=\w+(?::[^=]+)? =\s+(?:Symbol\(|new Weak|(?:new (?:Map|Set|PeerCache|Registry)|peerTables)(?:<.*>)?\(\))))(\w+)/gm
    assert.deepEqual(find(besidePeer, state), Object.keys(perCopy))
  })
})
