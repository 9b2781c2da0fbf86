/** What the Next.js and NestJS examples have in common: a route, a report, and an orderly stop. */
import assert from 'node:assert/strict'
import { createPeer } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { ExampleProcess } from '../examples/example-process.ts'

export interface Visit {
  readonly visits: number
  readonly peer: string
}

export async function visit(replica: ExampleProcess): Promise<Visit> {
  const address = /http:\/\/127\.0\.0\.1:\d+(?=\s)/
  await replica.prints(address)
  const url = `${address.exec(replica.output)?.[0]}/api/visits`
  const response = await fetch(url, { method: 'POST', headers: { connection: 'close' } })
  assert.ok(response.ok, replica.output)
  return (await response.json()) as Visit
}

export function count({ output }: ExampleProcess, text: string): number {
  return output.split(text).length - 1
}

/** Sends SIGTERM to the one of two replicas that is in a report. Returns how its process ended. */
export async function stopDuringReport(
  cluster: string,
  replicas: readonly ExampleProcess[],
  secret?: string,
) {
  await using witness = await createPeer({ cluster, secret, voter: false })
  const left: string[] = []
  witness.on('member:leave', ({ member }) => left.push(member.name))
  const visits = await Promise.all(replicas.map(visit))
  await witness.ready()
  await until('the witness sees both replicas', () => witness.members.list().length === 3)
  const isReporting = (one: ExampleProcess) =>
    count(one, 'Report started') > count(one, 'Report sent')
  const busy = await until('a report has started', () => replicas.find(isReporting), 30_000)
  busy.signal('SIGTERM')
  const exit = await busy.ends()
  assert.equal(isReporting(busy), false, busy.output)
  assert.doesNotMatch(busy.output, /Warning|Error/)
  const { peer } = visits[replicas.indexOf(busy)] as Visit
  await until('the peer has left, not died', () => left.includes(peer))
  const survivor = replicas.find((one) => one !== busy) as ExampleProcess
  const reports = count(survivor, 'Report sent')
  assert.ok((await visit(survivor)).visits > Math.max(...visits.map((one) => one.visits)))
  await until('the other reports', () => count(survivor, 'Report sent') > reports, 30_000)
  return exit
}
