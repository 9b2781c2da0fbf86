/** Builds the components that measure this peer, answer requests for its report, and ask others. */
import type { Instant, Ports } from '@quorate/kernel'
import type { AutoMember } from '../auto/auto-member.ts'
import type { VoterHints } from '../connections/voter-hints.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { Report } from '../wire/report.ts'
import { Delays } from './delays.ts'
import { LinkProbes } from './link-probes.ts'
import { OwnReport } from './own-report.ts'
import { ReportRequests } from './report-requests.ts'
import { ReportServer } from './report-server.ts'

export function reportComponents(
  parts: ClusterParts,
  ports: Ports,
  auto: AutoMember,
  hints: VoterHints,
): Component[] {
  const delays = new Delays(parts)
  const linkProbes = new LinkProbes(parts)
  const own = new OwnReport({ ...parts, ports, auto, hints, delays, linkProbes })
  const report = (probesLinks: boolean, now: Instant): Report => {
    if (probesLinks) linkProbes.probe(now)
    return own.build(now)
  }
  const server = new ReportServer(parts.connections, report)
  const requests = new ReportRequests(parts, report, () => ports.clock.wall())
  return [delays, linkProbes, own, server, requests]
}
