/** Opens a peer's ports. On a LAN, it replaces a damaged directory if a leader answers in time. */
import { type ClusterOptions, Host, limitsOf } from '@quorate/cluster'
import { type Stored, safetyPeriodOf } from '@quorate/kernel'
import { preload } from '@quorate/replicated-state'
import {
  nextTurn,
  openPorts,
  type PortsOptions,
  performanceNow,
  type RuntimePorts,
} from '@quorate/runtime'

/** After a power cut, the others need one safety period at most to elect a leader. */
const searchPeriods = 2
const loadSliceMs = 10

type Options = PortsOptions &
  Pick<ClusterOptions, 'timing'> & { readonly name?: string | undefined }

/** @throws as `openPorts`. Without an answer, a damaged directory is left as it is. */
export async function openSoundPorts(options: Options): Promise<RuntimePorts> {
  const ports = await openPorts({ ...options, toleratesDamage: true, preload: loadInSlices })
  if (ports.damage === undefined) return ports
  const { cluster, timing, transport, name = ports.id.slice(-6) } = options
  const { clock, damage } = ports
  const { promise, resolve, reject } = Promise.withResolvers<void>()
  const until = clock.now() + searchPeriods * safetyPeriodOf(timing)
  const cancelTimer = clock.setTimer(until, () => {
    const { waitReason } = observer.cluster
    observer.stop()
    // With an empty directory, this peer would join the cluster that it has just refused.
    if (waitReason !== undefined) damage.message += `; but first note that ${waitReason}`
    reject(damage)
  })
  const observer: Host = new Host(ports, { cluster, name, timing, transport }, (notice) => {
    if (notice.type === 'rejoining') cancelTimer()
    if (notice.type !== 'rejoined' && notice.type !== 'fatal') return
    observer.stop()
    if (notice.type === 'fatal') reject(notice.error)
    else resolve()
  })
  observer.start()
  try {
    await promise.finally(cancelTimer)
    return ports
  } catch (error) {
    await ports.close()
    throw error
  }
}

/** Rebuilds the stored state while the event loop keeps running. */
async function loadInSlices(stored: Stored): Promise<void> {
  let pauseAt = 0
  for (const _ of preload(stored, { limitsOf })) {
    if (performanceNow() < pauseAt) continue
    await nextTurn()
    pauseAt = performanceNow() + loadSliceMs
  }
}
