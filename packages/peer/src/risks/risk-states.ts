/** Turns the findings of each round into risks that begin, last and end. */
import type { ReportedRisk } from '@quorate/cluster'
import type { Instant } from '@quorate/kernel'
import { type Finding, lastingMs, lastingRisks, riskTable } from './table.ts'

/** A risk that returns sooner, as with the leadership, is not logged again. */
const forgetMs = 3_600_000

export class RiskStates {
  /** One for each name. */
  current: readonly ReportedRisk[] = []
  readonly #accepted: readonly string[]
  /** When each current finding began, by its name and subject. */
  #since = new Map<string, Instant>()
  #updatedAt: Instant = Number.NEGATIVE_INFINITY
  readonly #lastedUntil = new Map<string, Instant>()

  constructor(accepted: readonly string[]) {
    this.#accepted = accepted
  }

  /** Whether the wait of a finding has ended since the last update, so that it needs fresh facts. */
  needsProof(now: Instant): boolean {
    const hasJustLasted = (at: Instant) => at + lastingMs > this.#updatedAt && at + lastingMs <= now
    return this.#since.values().some(hasJustLasted)
  }

  /** Returns the risks to log. */
  update(all: readonly Finding[], now: Instant): ReportedRisk[] {
    const findings = all.filter(({ name }) => !this.#accepted.includes(name))
    const sinceOf = (finding: Finding) => this.#since.get(keyOf(finding)) ?? now
    const waits = ({ name }: Finding) => name in lastingRisks
    this.#since = new Map(findings.filter(waits).map((one) => [keyOf(one), sinceOf(one)]))
    this.#updatedAt = now
    this.current = findings
      .filter((one) => !waits(one) || sinceOf(one) + lastingMs <= now)
      .filter(({ name }, i, due) => due.findIndex((one) => one.name === name) === i)
      .map(riskOf)
    const isNew = ({ name }: ReportedRisk) =>
      now - (this.#lastedUntil.get(name) ?? Number.NEGATIVE_INFINITY) > forgetMs
    const begun = this.current.filter(isNew)
    for (const { name } of this.current) this.#lastedUntil.set(name, now)
    return begun
  }
}

function keyOf({ name, subject = '' }: Finding): string {
  return `${name} ${subject}`
}

function riskOf({ name, fact }: Finding): ReportedRisk {
  const [harm, remedy = ''] = riskTable[name].split('; ')
  // A peer's name may have control characters, and a logger may print them as they are.
  const text = fact.replace(/[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu, '?')
  return { name, warning: `${text}, so ${harm}`, remedy }
}
