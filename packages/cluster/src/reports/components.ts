/** Builds the components that measure this peer, answer requests for its report, and ask others. */
import type { Instant } from '@quorate/kernel'
import type { Component } from '../routing/component.ts'
import type { Report } from '../wire/report.ts'
import { Delays } from './delays.ts'
import { LinkProbes } from './link-probes.ts'
import { OwnHash } from './own-hash.ts'
import { OwnReport, type ReportSources } from './own-report.ts'
import { ReportRequests } from './report-requests.ts'
import { ReportServer } from './report-server.ts'

export function reportComponents(parts: Omit<ReportSources, 'delays' | 'linkProbes'>): Component[] {
  const delays = new Delays(parts)
  const linkProbes = new LinkProbes(parts)
  const own = new OwnReport({ ...parts, delays, linkProbes })
  const report = (probesLinks: boolean, now: Instant): Report => {
    if (probesLinks) linkProbes.probe(now)
    return own.build(now)
  }
  const hash = new OwnHash(parts.state)
  const server = new ReportServer(parts.connections, report, hash)
  const requests = new ReportRequests(parts, report, () => parts.ports.clock.wall())
  return [delays, linkProbes, own, hash, server, requests]
}
