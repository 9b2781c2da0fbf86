/**
 * What each timing preset survives: the longest silence of the whole network, and the longest pause
 * of a holder, that cost no lock. The presets run at the same time, because a trial mostly waits.
 */
import { loadavg } from 'node:os'
import { parseArgs } from 'node:util'
import { datacenterTiming, economyTiming, lanTiming, localTiming, wanTiming } from '@quorate/kernel'
import { machine } from '../harness/machine.ts'
import { markdown } from '../harness/markdown.ts'
import { isWhole, requireUsage } from '../harness/usage.ts'
import { faults, type Holders } from './holders.ts'
import { openNetworks } from './networks.ts'
import { longestPercent, maxPercent } from './search.ts'

/** The default timing with a session as short as etcd's shortest lease. */
const short = { sessionTimeoutMs: 2_000, safetyPeriodMs: 5_000 }
const presets = {
  datacenter: datacenterTiming,
  short,
  local: localTiming,
  lan: lanTiming,
  economy: economyTiming,
  wan: wanTiming,
}
type Preset = keyof typeof presets

const all = Object.keys(presets).join()
const { values } = parseArgs({
  options: {
    timing: { type: 'string', default: all },
    trials: { type: 'string', default: '10' },
    from: { type: 'string', default: String(maxPercent) },
  },
})
const names = values.timing.split(',') as Preset[]
const search = { trials: Number(values.trials), fromPercent: Number(values.from) }
requireUsage(
  names.every((name) => Object.hasOwn(presets, name)) &&
    isWhole(search.trials, 1) &&
    isWhole(search.fromPercent, 1, 100),
  `survival [--timing ${all}] [--trials 10] [--from PERCENT]`,
)

const networks = await openNetworks()
const clusters = names.map((timing) => ({
  timing,
  holders: networks.start(3, {
    timing: timing === 'short' ? short : timing,
    worker: timing === 'datacenter',
    crashEvidence: 'off',
  }),
}))
await Promise.all(clusters.map(({ holders }) => holders.ready()))
const rows = await Promise.all(clusters.map(({ timing, holders }) => measure(timing, holders)))
console.log(`\n${machine}, ${search.trials} trials\n`)
console.log(markdown(['`timing`', 'Session timeout', 'Silent network', 'Paused holder'], rows))
networks.close()

async function measure(timing: Preset, holders: Holders): Promise<string[]> {
  const { sessionTimeoutMs } = presets[timing]
  const msOf = (percent: number) => (sessionTimeoutMs * percent) / 100
  const describe = (percent: number) => `${msOf(percent) / 1_000} s (${percent}%)`
  const title = timing === 'short' ? '`{ sessionTimeoutMs: 2000 }`' : `\`'${timing}'\``
  const row = [title, `${sessionTimeoutMs / 1_000} s`]
  for (const fault of faults) {
    const passes = async (percent: number, trial: number) => {
      const pausesLeader = trial % 2 === 0
      const ms = msOf(percent)
      const isKept = (await holders.lostIn({ fault, ms, sessionTimeoutMs, pausesLeader })) === 0
      const outcome = `${isKept ? 'kept' : 'lost'}; load average ${loadavg()[0]?.toFixed(1)}`
      console.log(`${timing}, ${fault} of ${describe(percent)}, trial ${trial + 1}: ${outcome}`)
      return isKept
    }
    row.push(describe(await longestPercent(passes, search)))
  }
  await holders.kill()
  return row
}
