/** Lets a peer with only an emitter stop right after it has started and emitted. */
import type { QuorateError } from '@quorate/peer'
import type { Group } from './group.ts'

/** A new peer looks this long for a replica, and has met the others soon after the first. */
const maxMeetMs = 5_000
const pauseMs = 500

/** A replica that refuses a request for these reasons has read what came before it, or is closed. */
const harmless: unknown[] = ['draining', 'no-handler']

const pause = ({ peer }: Group): Promise<void> =>
  new Promise((resolve) => peer.jobs.time.setTimeout(resolve, pauseMs))

export async function untilMet(group: Group): Promise<void> {
  const { time } = group.peer.jobs
  let hasMet = false
  while (!hasMet && Math.abs(time.dateNow() - group.createdAt) < maxMeetMs) {
    hasMet = group.others().length > 0
    await pause(group)
  }
}

/** Waits until each live replica has all events. The peer alone would wait only 2 s, even for its links. */
export async function untilConfirmed(group: Group): Promise<void> {
  const { peer, channel } = group
  await untilMet(group)
  const earlier = group.others()
  await channel.flushed
  let replicas = [...new Set([...earlier, ...group.others()])]
  if (replicas.length === 0)
    group.warn(
      'stops, and finds no replica for its events; unless all have stopped, check the key, the cluster and the discovery',
    )
  const confirm = async (id: string) => {
    try {
      // A request overtakes repeated broadcasts, so a replica may answer that it is behind.
      while ((await channel.request({ nsp: '', sent: group.marker }, id)).length > 0)
        await pause(group)
    } catch (error) {
      const { reason } = (error as QuorateError).data ?? {}
      if (harmless.includes(reason) || peer.members.get(id)?.status === 'left') return
      group.warn('stops before a replica has confirmed its events; check that replica', id)
    }
  }
  // On a busy machine, a new peer meets further replicas while the first ones confirm.
  const asked = new Set<string>()
  while (replicas.length > 0) {
    for (const id of replicas) asked.add(id)
    await Promise.all(replicas.map(confirm))
    replicas = group.others().filter((id) => !asked.has(id))
  }
}
