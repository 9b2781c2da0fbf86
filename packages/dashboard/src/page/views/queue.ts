/** One queue, with its workers, groups and schedules, and its items of every state. */
import { html } from 'htm/preact'
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import type {
  Fresh,
  GroupRow,
  ItemRow,
  QueueContents,
  QueueDetails,
  WorkerRow,
} from '../../protocol.ts'
import { count, dateAndTime, duration, plural, runTime, shortened } from '../format.ts'
import { ActionButton } from '../parts/actions.ts'
import { BackTo, DetailsStatus, Pager } from '../parts/list.ts'
import { Dead } from '../parts/peer.ts'
import { Tile } from '../parts/tile.ts'
import { useView } from '../use-view.ts'
import { contentOf } from './key.ts'

interface Shown {
  readonly queue: QueueDetails & Fresh
  readonly now: number
}

const titles = { active: 'Active items', waiting: 'Waiting items', delayed: 'Delayed items' }

export function QueuePage({ name, now }: { name: string; now: number }) {
  const [page, setPage] = useState(0)
  const live = useView('queue', { name, page: String(page) })
  const contents = useView('queue-items', { name }).data
  const queue = live.data?.freshness === 'unknown' ? undefined : live.data
  // Failed items come first: the other lists change all the time, and would move their buttons.
  return html`<${BackTo} tab="queues" name=${name} />
    <${DetailsStatus} live=${live} />
    ${queue && html`<${Tiles} queue=${queue} /><${Failures} queue=${queue} now=${now} onPage=${setPage} />`}
    ${queue && contents && html`<${Contents} queue=${queue} contents=${contents} now=${now} />`}`
}

function Tiles({ queue }: Pick<Shown, 'queue'>) {
  const { failed, isPaused, lacksWorker, overdue } = queue
  const progress = queue.freshness === 'stale' ? 'Was in progress' : 'In progress'
  return html`<dl class="tiles">
    <${Tile} label="Waiting" value=${count(queue.waiting)} tone=${isPaused || lacksWorker ? 'warning' : undefined}>
      ${isPaused ? 'The queue is paused' : lacksWorker ? 'No worker' : 'For a free worker'}
    <//>
    <${Tile} label="Delayed" value=${count(queue.delayed)}>Not due yet<//>
    <${Tile} label="Active" value=${count(queue.active)} tone=${overdue > 0 ? 'bad' : undefined}>
      ${overdue > 0 ? plural(overdue, 'hung handler') : progress}
    <//>
    <${Tile} label="Failed" value=${count(failed)} tone=${failed > 0 ? 'bad' : undefined}>No attempt left<//>
  </dl>`
}

interface SectionProps {
  readonly title: string
  readonly kind?: string
  readonly rows: readonly ComponentChildren[]
  readonly total: number
  /** Shown in place of the rows if there are none. */
  readonly none: string
  readonly action?: ComponentChildren
  /** Shown in place of the number of other rows. */
  readonly pager?: ComponentChildren
}

function Section({ title, kind = 'items', rows, total, none, action, pager }: SectionProps) {
  return html`<section class="card" aria-label=${title}>
    <header><h2>${title}</h2>${action}</header>
    ${rows.length === 0 ? html`<p class="note">${none}</p>` : html`<ul class="rows ${kind}">${rows}</ul>`}
    ${pager ?? (rows.length > 0 && total > rows.length && html`<p class="note">and ${count(total - rows.length)} more</p>`)}
  </section>`
}

function Failures({ queue, now, onPage }: Shown & { onPage: (page: number) => void }) {
  const { name, failed, failedItems, page, pages } = queue
  const confirmation = {
    title: 'Retry all failed items?',
    text: html`Every failed item goes to the end of <strong><bdi>${name}</bdi></strong>, with all its attempts again.`,
  }
  const retryAll = html`<${ActionButton} label="Retry all" result="The items are back in the queue."
    action=${{ type: 'retry-all', queue: name }} confirmation=${confirmation} />`
  const rows = failedItems.map(
    (item) =>
      html`<${Item} key=${item.id} queue=${queue} state="failed" item=${item} now=${now} />`,
  )
  const pager = html`<${Pager} page=${page} hasMore=${page + 1 < pages} onTurn=${(step: number) => onPage(page + step)} />`
  return html`<${Section} title="Failed items" kind="items failures" rows=${rows} total=${failed}
    none="No failed items" action=${failed > 0 && retryAll} pager=${pager} />`
}

/** A long delay can give a number that no date can hold. */
function isTime(at: number | undefined): at is number {
  return at !== undefined && !Number.isNaN(new Date(at).getTime())
}

function Remove({ queue, id }: { queue: string; id: string }) {
  const confirmation = {
    title: 'Remove this item?',
    text: html`<strong><bdi>${shortened(id, 80)}</bdi></strong> is deleted from <strong><bdi>${queue}</bdi></strong>, and never runs again.`,
  }
  return html`<${ActionButton} label="Remove" description="Remove ${id}"
    action=${{ type: 'remove-item', queue, id }} confirmation=${confirmation} />`
}

function Contents({ queue, contents, now }: Shown & { contents: QueueContents }) {
  const workers = contents.workers.map((worker) => html`<${Worker} worker=${worker} />`)
  const noWorker = queue.lacksWorker
    ? 'No worker takes these items. Call process() on a queue of exactly this name.'
    : 'None. Callers of take() are not listed.'
  const sections = (['active', 'waiting', 'delayed'] as const).map((state) => {
    const rows = contents[state].map(
      (item) => html`<${Item} queue=${queue} state=${state} item=${item} now=${now} />`,
    )
    return html`<${Section} key=${state} title=${titles[state]} rows=${rows} total=${queue[state]} none="No ${state} items" />`
  })
  const groups = contents.groups.map((group) => html`<${Group} group=${group} now=${now} />`)
  const schedules = contents.schedules.map(
    (one) => html`<${Item} queue=${queue} item=${one} now=${now} />`,
  )
  return html`<${Section} title="Workers" kind="workers" rows=${workers} total=${queue.workers} none=${noWorker} />
    ${groups.length > 0 && html`<${Section} title="Groups that have waited longest" rows=${groups} total=${0} />`}
    ${sections}
    ${schedules.length > 0 && html`<${Section} title="Schedules" rows=${schedules} total=${queue.schedules} />`}`
}

function Group({ group, now }: { group: GroupRow; now: number }) {
  return html`<li><div>
    <code class="preview">${group.name}</code>
    <p class="muted">${plural(group.waiting, 'item')} · waits for ${duration(now - group.waitingSince)}, because ${group.why}</p>
  </div></li>`
}

function Worker({ worker: { peer, isDead, concurrency } }: { worker: WorkerRow }) {
  return html`<li>
    <strong><bdi>${peer}</bdi><${Dead} isDead=${isDead} /></strong>
    <span class="muted">${plural(concurrency, 'item')} at a time</span>
  </li>`
}

/** Without a `state`, it shows a schedule. */
function Item({ queue, state, item, now }: Shown & { state?: string; item: ItemRow }) {
  const { id, value, group, priority, attempts = 0, error, dueAt, failedAt, startedAt } = item
  const isActive = state === 'active'
  const due = attempts > 0 ? 'next attempt' : 'due'
  const facts = [
    id === undefined ? 'No id' : html`<bdi>${id}</bdi>`,
    group !== undefined && html`group <bdi>${group}</bdi>`,
    priority !== 0 && `priority ${priority}`,
    item.rule,
    attempts > 0 && (isActive ? `attempt ${count(attempts)}` : plural(attempts, 'attempt')),
    item.holder !== undefined && html`on <bdi>${item.holder}</bdi>`,
    startedAt !== undefined && `started ${duration(now - startedAt)} ago`,
    isTime(dueAt) &&
      html`<time title=${dateAndTime(dueAt)}>${due} ${dueAt < now ? `${duration(now - dueAt)} ago` : `in ${duration(dueAt - now)}`}</time>`,
    isTime(failedAt) &&
      html`failed <time>${dateAndTime(failedAt)}</time> (${duration(now - failedAt)} ago)`,
  ].filter(Boolean)
  const retry = html`<${ActionButton} label="Retry" description="Retry ${id}" result="The item is back in the queue."
    action=${{ type: 'retry-item', queue: queue.name, id }} />`
  return html`<li>
    <div>
      ${item.isOverdue && html`<p class="problem">The handler still runs, far past its timeout of ${runTime(item.timeoutMs ?? 0)}. Restart its process to free the item.</p>`}
      ${error !== undefined && html`<p class="problem error"><bdi>${error}</bdi></p>`}
      <code class="preview" title=${contentOf(value)}>${contentOf(value)}</code>
      <p class="muted">${facts.map((fact, index) => html`${index > 0 && ' · '}${fact}`)}</p>
    </div>
    ${state && !isActive && id !== undefined && html`<div class="buttons">${state === 'failed' && retry}<${Remove} queue=${queue.name} id=${id} /></div>`}
  </li>`
}
