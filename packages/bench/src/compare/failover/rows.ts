/** The rows about a leader or a lock's holder that is killed or frozen. */
import { milliseconds, type Row } from '../rows.ts'
import type { Timing } from '../systems/system.ts'
import {
  cases,
  type Failure,
  holderKilled,
  labelOf,
  leaderKilled,
  lifelineFailures,
  lifelineLabelOf,
  type Setup,
  shortSessions,
  throwingHolders,
} from './cases.ts'
import { nextHolders } from './next-holder.ts'
import { nextWrite, nextWrites } from './next-write.ts'
import type { Series } from './series.ts'

export const failoverRows: readonly (Row | Series)[] = [
  ...cases.map(({ failure, setup }) => seriesOf(failure, setup, 'default')),
  ...throwingHolders.map(holderThrows),
  ...lifelineFailures.map(withLifelines),
  ...shortSessions.map(withShortSession),
  seriesOf(leaderKilled, 'evidence', 'fast'),
  seriesOf(holderKilled, 'evidence', 'fast'),
  leaderStopped('default'),
  leaderStopped('fast'),
]

function seriesOf(failure: Failure, setup: Setup, timing: Timing): Series {
  const { fault, holder } = failure
  const hasEvidence = setup === 'evidence'
  const subject = holder === undefined ? 'kill' : 'handover'
  const label = timing === 'fast' ? `${failure.label}, short timeouts` : labelOf(failure, setup)
  return {
    group: hasEvidence ? subject : setup,
    figures: [{ ...milliseconds(label), showsSlowest: true }],
    experiment: `${subject} ${fault} ${timing}`,
    timing,
    variant: hasEvidence ? undefined : setup,
    sample: (sampler) =>
      holder === undefined
        ? nextWrites(sampler, fault)
        : nextHolders(sampler, { fault, isLeader: holder === 'leader', setup }),
  }
}

/** A client in C cannot throw. Its servers see the same after a kill: a closed socket, and an open session. */
function holderThrows(failure: Failure): Series {
  return ownSetup(failure, 'throws', seriesOf(holderKilled, 'lan', 'default'))
}

/** A row in which only Quorate runs in another way. The other systems have the samples of `others`. */
function ownSetup(
  { label, fault, holder }: Failure,
  setup: 'throws' | 'lifelines' | 'short',
  others: Series,
): Series {
  return {
    ...others,
    group: setup,
    figures: [{ ...milliseconds(label), showsSlowest: true }],
    variant: setup,
    sample: (sampler) =>
      sampler.system === 'quorate' && holder !== undefined
        ? nextHolders(sampler, { fault, isLeader: holder === 'leader', setup })
        : others.sample(sampler),
  }
}

function withLifelines(failure: Failure): Series {
  const isThrown = failure.fault === 'SIGUSR2'
  const others = seriesOf(isThrown ? holderKilled : failure, 'lan', 'default')
  const row = ownSetup({ ...failure, label: lifelineLabelOf(failure) }, 'lifelines', others)
  return isThrown ? { ...row, variant: 'lifelines-throws' } : row
}

function withShortSession(failure: Failure): Series {
  return ownSetup(failure, 'short', seriesOf(failure, 'lan', 'default'))
}

function leaderStopped(timing: Timing): Row {
  const timings = timing === 'fast' ? 'short timeouts' : 'defaults'
  return {
    group: 'stop',
    figures: [milliseconds(`SIGSTOP of the leader → next acknowledged write, ${timings}`)],
    cluster: timing,
    measure: async (trial) => [await nextWrite(trial, 'SIGSTOP')],
  }
}
