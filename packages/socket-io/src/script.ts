/** Lets a peer with only an emitter stop right after it has started and emitted. */
import type { Group } from './group.ts'

/** A new peer looks this long for a replica, and has met the others soon after the first. */
const maxMeetMs = 5_000
const meetOthersMs = 500

/** A replica that refuses a request for these reasons has read what came before it, or is closed. */
const harmless: unknown[] = ['draining', 'no-handler']

export async function untilMet(group: Group): Promise<void> {
  const { time } = group.peer.jobs
  let hasMet = false
  while (!hasMet && Math.abs(time.dateNow() - group.createdAt) < maxMeetMs) {
    hasMet = group.others().length > 0
    await new Promise<void>((resolve) => time.setTimeout(resolve, meetOthersMs))
  }
}

/** Waits for an answer of each live replica. The peer alone would wait only 2 s, even for its links. */
export async function untilConfirmed(group: Group): Promise<void> {
  const { peer, channel } = group
  await untilMet(group)
  const replicas = group.others()
  await channel.flushed
  const confirm = (id: string) =>
    channel.request({ nsp: '' }, id).catch((error) => {
      if (harmless.includes(error.data?.reason) || peer.members.get(id)?.status === 'left') return
      group.warn('stops before a replica has confirmed its events; check that replica', id)
    })
  await Promise.all(replicas.map(confirm))
}
