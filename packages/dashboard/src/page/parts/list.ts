/** The parts that all lists share. */
import { html } from 'htm/preact'
import type { Fresh, Listing } from '../../protocol.ts'
import { count, sentence } from '../format.ts'
import { linkToJob } from '../route.ts'
import type { Live } from '../use-view.ts'

export function Filter(props: { label: string; value: string; onInput: (text: string) => void }) {
  const { label, value, onInput } = props
  return html`<input class="filter" type="search" aria-label=${label} placeholder=${label} value=${value}
    maxlength="1024" onInput=${(event: InputEvent) => onInput((event.target as HTMLInputElement).value)} />`
}

export function Empty({ title, hint }: { title: string; hint?: string }) {
  return html`<div class="empty"><strong>${title}</strong>${hint && html`<p>${hint}</p>`}</div>`
}

interface ListStatusProps {
  readonly live: Live<Listing<unknown> & Fresh>
  readonly filter: string
  readonly title: string
  readonly hint: string
}

/** Says why a list has no rows or is out of date. `title` and `hint` describe an empty list. */
export function ListStatus({ live: { data, error }, filter, title, hint }: ListStatusProps) {
  if (error !== undefined)
    return html`<${Empty} title="Cannot load this list" hint=${sentence(error.message)} />`
  if (data === undefined) return html`<${Empty} title="Loading…" />`
  if (data.rows.length > 0 || data.freshness === 'unknown') return null
  if (data.freshness === 'stale' && !filter)
    return html`<${Empty} title="None in the stale copy" />`
  return filter
    ? html`<${Empty} title="Nothing matches the filter" />`
    : html`<${Empty} title=${title} hint=${hint} />`
}

/** The way back from the details of `name` to its list. */
export function BackTo({ tab, name }: { tab: string; name: string }) {
  return html`<nav class="breadcrumbs" aria-label="Path">
    <a href="#${tab}">All ${tab}</a><a href=${linkToJob(tab, name)} aria-current="page"><bdi>${name}</bdi></a>
  </nav>`
}

/** Says why details are missing or out of date. */
export function DetailsStatus({ live: { data, error } }: { live: Live<unknown> }) {
  if (error?.status === 404)
    return html`<${Empty} title="Not found" hint=${sentence(error.message)} />`
  if (error !== undefined)
    return html`<${Empty} title="Cannot load the details" hint=${sentence(error.message)} />`
  return data === undefined ? html`<${Empty} title="Loading…" />` : null
}

/** `page` counts from 0. */
export function Pager(props: { page: number; hasMore: boolean; onTurn: (step: 1 | -1) => void }) {
  const { page, hasMore, onTurn } = props
  if (page === 0 && !hasMore) return null
  return html`<footer>
    <span class="muted">Page ${count(page + 1)}</span>
    <div class="buttons">
      <button disabled=${page === 0} onClick=${() => onTurn(-1)}>Previous</button>
      <button disabled=${!hasMore} onClick=${() => onTurn(1)}>Next</button>
    </div>
  </footer>`
}

export function Overflow({ data }: { data: Listing<unknown> | undefined }) {
  if (!data?.hasMore) return null
  return html`<p class="note">Showing the first ${data.rows.length}. Use the filter to find others.</p>`
}
