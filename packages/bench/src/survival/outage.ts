/**
 * Counts the locks that outages of the whole network cost, and then a kill and restart of the leader.
 * Exits with 1 if a lock was lost.
 */
import { parseArgs } from 'node:util'
import { lanTiming } from '@quorate/kernel'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { machine } from '../harness/machine.ts'
import { markdown } from '../harness/markdown.ts'
import { isWhole, requireUsage } from '../harness/usage.ts'
import { openNetworks } from './networks.ts'

/** The manual's timing for a small processor limit. */
const slower = {
  heartbeatMs: 250,
  electionTimeoutMs: 1_600,
  leaseMs: 1_400,
  roundMs: 200,
  probeIntervalMs: 1_000,
  probeTimeoutMs: 500,
  sessionTimeoutMs: 10_000,
}

const { values } = parseArgs({
  options: {
    peers: { type: 'string', default: '3' },
    millicores: { type: 'string' },
    slower: { type: 'boolean', default: false },
    ms: { type: 'string', default: '2000' },
    outages: { type: 'string', default: '3' },
  },
})
const peers = Number(values.peers)
const millicores = values.millicores === undefined ? undefined : Number(values.millicores)
const ms = Number(values.ms)
const outages = Number(values.outages)
const { sessionTimeoutMs } = values.slower ? slower : lanTiming
requireUsage(
  isWhole(peers, 3, 100) &&
    (millicores === undefined || isWhole(millicores, 10)) &&
    isWhole(ms, 1, sessionTimeoutMs) &&
    isWhole(outages, 1),
  'outage [--peers 3] [--millicores N] [--slower] [--ms 2000] [--outages 3]: an outage lasts at most the session timeout',
)

const networks = await openNetworks()
const holders = networks.start(peers, { timing: values.slower ? slower : 'lan', millicores })
const startedAt = monotonicMs()
await holders.ready()
const readyMs = monotonicMs() - startedAt
const lost: number[] = []
while (lost.length < outages) {
  lost.push(await holders.lostIn({ fault: 'silence', ms, sessionTimeoutMs, pausesLeader: false }))
}
const lostInRestart = await holders.lostInRestart(sessionTimeoutMs)
await holders.kill()
networks.close()

const head = [
  'Peers',
  'Limit',
  'All hold a lock after',
  'Lost in each outage',
  'Lost in the restart',
]
const row = [
  String(peers),
  millicores === undefined ? 'none' : `${millicores}m`,
  `${(readyMs / 1_000).toFixed(0)} s`,
  lost.join(', '),
  String(lostInRestart),
]
console.log(`${machine}, ${values.slower ? 'the slower timing' : "'lan'"}, outages of ${ms} ms\n`)
console.log(markdown(head, [row]))
if (lostInRestart > 0 || lost.some((count) => count > 0)) process.exitCode = 1
