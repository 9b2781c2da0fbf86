/** Words what peers report about a disk that went back in time. It follows docs/how-to/recover.md. */
import type { Report } from '@quorate/cluster'
import type { NamedPeer, Refusal } from './outage.ts'

export interface Reporter {
  readonly peer: NamedPeer
  readonly report: Pick<Report, 'leader' | 'hasSession' | 'refusals'>
}

const guide = 'see "A disk went back in time" in docs/how-to/recover.md'

/** One finding for each refused peer. */
export function refusalsOf(reporters: readonly Reporter[]): Refusal[] {
  // A peer that contradicts the leader refuses the leader too, which is no second finding.
  const led = reporters.filter(({ report }) => report.leader !== undefined)
  const all = (led.length > 0 ? led : reporters).flatMap(({ peer: { id, name }, report }) =>
    (report.refusals ?? []).map((refusal) => ({ ...refusal, by: { id, name } })),
  )
  return [...Map.groupBy(all, ({ peer }) => peer)].map(([id, same]) => {
    const name = same[0]?.name ?? id
    const by = same.map((one) => one.by)
    const others = by.map((one) => one.name).join(', ')
    const contradicts = same.some(({ reason }) => reason === 'other-history')
    const works = reporters.some(({ peer, report }) => peer.id === id && report.hasSession)
    const problem = contradicts
      ? `the log of ${name} contradicts that of ${others}, because a disk went back in time: it was restored from a snapshot, or cloned`
      : `${name} is refused by ${others}, which heard a later start of it, because ${works ? 'a copy of its disk has run' : 'its disk was restored from a snapshot, or a copy of it has run'}`
    const empty = `stop ${name}, rename its storage directory, and start it on an empty directory, without \`bootstrap: { expect: 1 }\``
    const remedy =
      works && !contradicts
        ? `leave the directory of ${name} as it is, stop every copy, and then restart ${others}`
        : works || led.length === 0
          ? `keep all storage directories until you have chosen the data to keep; ${guide}`
          : contradicts
            ? `to keep the leader's data, ${empty}; to keep that of ${name} instead, ${guide}`
            : `stop every copy; then ${empty}`
    const reason = contradicts ? 'other-history' : 'earlier-start'
    return { peer: { id, name }, by, reason, problem, remedy }
  })
}
