/** What every page says while there is no quorum. */
import { html } from 'htm/preact'
import type { Outage, Overview, PeerRow } from '../../protocol.ts'
import { count } from '../format.ts'
import { reasonId } from './actions.ts'
import { Empty } from './list.ts'

const maxReachable = 8

/** Says "No quorum" only if a peer's report shows that. */
export function headlineOf({ cause }: Outage): string {
  return ['unknown', 'cut-off', 'stopped'].includes(cause) ? 'No contact' : 'No quorum'
}

/** Where only the serving peer is known to lack a quorum, the application may be healthy. */
function consequenceOf({ cause }: Outage): string {
  const what = 'cannot write, take locks or start jobs'
  if (['unknown', 'cut-off', 'stopped', 'several-clusters'].includes(cause))
    return `The application ${what} on any peer that has no quorum either.`
  return `The application ${what}.`
}

/** The list of peers is folded on the pages that are about something else. */
export function OutagePanel(props: { overview: Overview; outage: Outage; isOpen: boolean }) {
  const { overview, outage, isOpen } = props
  return html`<section class="banner bad outage" aria-label="Outage">
    <p role="alert"><strong>${headlineOf(outage)}.</strong> ${outage.summary} ${consequenceOf(outage)}</p>
    <div>
      <h2>What to do next</h2>
      <ul class="steps">${outage.steps.map((step) => html`<li>${withCode(step)}</li>`)}</ul>
    </div>
    <details open=${isOpen}>
      <summary>Missing voters and reachable peers</summary>
      <ul class="standing"><${Missing} outage=${outage} /><${Reachable} outage=${outage} /></ul>
    </details>
    ${overview.canAct && html`<p class="muted" id=${reasonId}>Actions that change the cluster are disabled, because they need a quorum.</p>`}
  </section>`
}

function Missing({ outage: { missing } }: { outage: Outage }) {
  if (missing === null)
    return html`<li><span class="status warning">Missing voters: unknown</span></li>`
  return missing.map(
    ({ id, name, status, address }) => html`<li key=${id}>
      <strong class="status bad"><bdi title=${id}>${name}</bdi></strong>
      <span>voter, ${status}</span>
      ${address && html`<code class="muted">${address}</code>`}
    </li>`,
  )
}

function Reachable({ outage: { reachable, newest } }: { outage: Outage }) {
  const more = reachable.length - maxReachable
  return html`${reachable.slice(0, maxReachable).map(
    (peer) => html`<li key=${peer.id}>
      <strong class="status good"><bdi title=${peer.id}>${peer.name}</bdi></strong>
      <span>${peer.role}, ${peer.note === 'no data' ? '' : 'revision '}${revisionOf(peer)}</span>
      ${peer.log && html`<span class="muted">last entry ${count(peer.log.index)}, term ${count(peer.log.term)}</span>`}
      ${peer.log && peer.id === newest?.id && html`<span class="badge leader">newest log</span>`}
    </li>`,
  )}
  ${more > 0 && html`<li class="muted">and ${count(more)} more on the page Peers</li>`}`
}

export function revisionOf({ revision, note }: NonNullable<PeerRow['position']>): string {
  if (revision !== null) return count(revision)
  return note === 'no data' ? note : `unknown (${note})`
}

/** Says where the page's data comes from, or that there is none. */
export function Staleness({ what, source }: { what: string; source: Overview['source'] }) {
  if (source === undefined) {
    return html`<${Empty} title="${what} are unknown"
      hint="No reachable peer has sent its keys." />`
  }
  return html`<p class="banner warning">
    <strong>Possibly stale.</strong> This is what <bdi>${source.name}</bdi> had at revision ${count(source.revision)}.
  </p>`
}

/** A peer's name may have backticks too, so only Quorate's own commands and options count as code. */
const code = /`((?:quorate |peer\.|bootstrap)[^`]*)`/

function withCode(text: string) {
  return text.split(code).map((part, i) => (i % 2 === 1 ? html`<code>${part}</code>` : part))
}
