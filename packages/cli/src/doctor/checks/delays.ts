/** Checks for slow disks and stalled event loops. The limits leave room for a busy machine. */

import type { Timing } from '@quorate/kernel'
import { leaseMsAt } from '@quorate/kernel'
import { blockRemedy, describeBlock } from '@quorate/peer/internal'
import { counted } from '../../terminal/text.ts'
import type { Examination, Examined } from '../examination.ts'
import { type Finding, unreported } from '../findings.ts'

/** Fewer slow writes or short stalls may be chance. */
const repeats = 3

export function checkSyncs({ peers, timing }: Examination): Finding[] {
  const onDisk = peers.filter(({ tags }) => tags.isDurable)
  return [...onDisk.flatMap((one) => slowSyncs(one, timing)), ...unreported(onDisk)]
}

export function checkStalls({ peers, answered, timing }: Examination): Finding[] {
  const repeatedMs = Math.max(250, timing.electionTimeoutMs / 2)
  const singleMs = Math.max(750, timing.electionTimeoutMs)
  const overloaded = answered.find(({ report }) => report.overloadTimeoutMs !== undefined)
  const leaseMs = leaseMsAt(timing, overloaded?.report.overloadTimeoutMs)
  const problems = answered.flatMap(({ peer, report }) => {
    const stallsMs = report.stallsMs.filter((ms) => ms >= repeatedMs)
    const longestMs = Math.max(0, ...stallsMs)
    if (stallsMs.length < repeats && longestMs < singleMs) return []
    const problem = `the event loop of ${peer.name} stalled ${counted(stallsMs.length, 'time')} in the last minute, once for at least ${longestMs} ms; a leader loses its lease after ${leaseMs} ms`
    const remedy =
      'fix the code that blocks it or set worker: true; if the whole process pauses, give it more CPU and memory'
    return [{ peers: [peer], problem, remedy }]
  })
  const grown = answered.flatMap((one) => grownTimeout(one, timing))
  return [...peers.flatMap(blockedMainThread), ...problems, ...grown, ...unreported(peers)]
}

function grownTimeout({ peer, report }: Examined, timing: Timing): Finding[] {
  if (report?.overloadTimeoutMs === undefined) return []
  const problem = `overload has made ${peer.name} raise the election timeout from ${timing.electionTimeoutMs} to ${report.overloadTimeoutMs} ms; a leader that hangs is replaced that much later`
  return [
    { peers: [peer], problem, remedy: 'give the peers more CPU, or use a slower timing preset' },
  ]
}

function blockedMainThread({ peer, tags: { mainBlockedSeconds } }: Examined): Finding[] {
  if (mainBlockedSeconds === undefined) return []
  const problem = describeBlock(peer.name, mainBlockedSeconds)
  return [{ peers: [peer], problem, remedy: blockRemedy }]
}

function slowSyncs({ peer, report, tags }: Examined, timing: Timing): Finding[] {
  const slowMs = Math.max(100, timing.electionTimeoutMs / 4)
  const typicalMs = report === undefined ? tags.slowSyncMs : typicalSyncMs(report.syncsMs)
  if (typicalMs !== undefined && typicalMs >= slowMs) {
    const problem = `writes to the disk of ${peer.name} take about ${typicalMs} ms, and commits and elections wait for them`
    const remedy =
      'use a faster local disk or reduce its load; if the application hashes, compresses or reads many files, raise UV_THREADPOOL_SIZE'
    return [{ peers: [peer], problem, remedy }]
  }
  if (report === undefined) return []
  const lastMs = report.syncsMs.at(-1)
  if (lastMs !== undefined && lastMs < 5 * slowMs) return []
  const seen =
    lastMs === undefined
      ? 'no write to disk was measured'
      : `its last write to disk took ${lastMs} ms`
  return [{ peers: [peer], reason: `${peer.name}: ${seen}; run this again after a few writes` }]
}

/** The time that most writes take, or that all of the last few took. 0 for too few writes. */
function typicalSyncMs(syncsMs: readonly number[]): number {
  if (syncsMs.length < repeats) return 0
  const medianMs = syncsMs.toSorted((a, b) => a - b)[Math.floor((syncsMs.length - 1) / 2)] ?? 0
  // A fast last write shows that the disk has recovered.
  return Math.max(Math.min(medianMs, syncsMs.at(-1) ?? 0), Math.min(...syncsMs.slice(-repeats)))
}
