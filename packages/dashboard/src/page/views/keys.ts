/** One level of the key tree, a page at a time, below the key at that path if there is one. */
import { html } from 'htm/preact'
import { useState } from 'preact/hooks'
import type { KeyRow, Overview } from '../../protocol.ts'
import { count, size } from '../format.ts'
import { useQuorumGuard } from '../parts/actions.ts'
import { Icon } from '../parts/icon.ts'
import { Filter, ListStatus, Pager } from '../parts/list.ts'
import { Dead } from '../parts/peer.ts'
import { linkToKey } from '../route.ts'
import { useView } from '../use-view.ts'
import { contentOf, type Draft, KeyCard, KeyEditor, lifetimeOf } from './key.ts'

export function KeysTab({ overview, path }: { overview: Overview; path: string }) {
  const [filter, setFilter] = useState('')
  // The last name of each earlier page.
  const [pages, setPages] = useState<readonly string[]>([])
  // It outlives the key's card, so that a deletion or an outage does not discard the typed text.
  const [draft, setDraft] = useState<Draft | undefined>(undefined)
  const guard = useQuorumGuard()
  const live = useView('keys', { path, filter, after: pages.at(-1) ?? '' })
  const { rows = [], key, hasMore = false } = live.data ?? {}
  const folder = path === '/' ? path : `${path}/`
  const isUnknown = overview.freshness === 'unknown' || live.data?.freshness === 'unknown'
  const isLeaf = key !== undefined && rows.length === 0 && filter === '' && pages.length === 0
  const search = (text: string) => {
    setFilter(text)
    setPages([])
  }
  const edit = () => key && setDraft({ path, value: key.value.content, revision: key.revision })
  const turn = (step: number) => {
    if (step < 0) return setPages(pages.slice(0, -1))
    const last = rows.at(-1)?.name
    if (last !== undefined && last !== pages.at(-1)) setPages([...pages, last])
  }
  return html`<${Breadcrumbs} path=${path} />
    ${key && html`<${KeyCard} path=${path} details=${key} canAct=${overview.canAct} onEdit=${edit} />`}
    ${
      !isLeaf &&
      !isUnknown &&
      html`<section class="card">
        <header>
          <${Filter} label="Filter by prefix" value=${filter} onInput=${search} />
          ${overview.canAct && html`<button class="primary" ...${guard} onClick=${() => setDraft({ path: folder, value: '', revision: 0 })}>New key</button>`}
        </header>
        <${ListStatus} live=${live} filter=${filter} title=${path === '/' ? 'No keys here' : 'Not found'} hint="Keys appear as soon as a peer writes them." />
        ${
          rows.length > 0 &&
          html`<table class="keys">
            <thead><tr><th>Name</th><th>Value</th><th>Owner</th><th>Size</th><th>Version</th></tr></thead>
            <tbody>${rows.map((row) => html`<${Row} key=${row.name} row=${row} folder=${folder} />`)}</tbody>
          </table>`
        }
        <${Pager} page=${pages.length} hasMore=${hasMore} onTurn=${turn} />
      </section>`
    }
    ${draft && html`<${KeyEditor} key="editor" ...${draft} isMissing=${!key && !isUnknown} onClose=${() => setDraft(undefined)} />`}`
}

function Breadcrumbs({ path }: { path: string }) {
  const names = path.split('/').filter(Boolean)
  return html`<nav class="breadcrumbs" aria-label="Path">
    ${['All keys', ...names].map(
      (name, depth) => html`<a href=${linkToKey(`/${names.slice(0, depth).join('/')}`)}
        aria-current=${depth === names.length ? 'page' : undefined}><bdi>${name}</bdi></a>`,
    )}
  </nav>`
}

function Row({ row: { name, hasChildren, key }, folder }: { row: KeyRow; folder: string }) {
  return html`<tr>
    <th scope="row">
      <a class="entry" href=${linkToKey(folder + name)}>
        <${Icon} name=${hasChildren ? 'folder' : 'value'} /><bdi>${name}${hasChildren && '/'}</bdi>
      </a>
    </th>
    <td>${key && html`<code class="preview">${contentOf(key.value)}</code>`}</td>
    <td>${key?.owner ? html`<span class="badge voter"><bdi>${key.owner}</bdi></span><${Dead} isDead=${key.isOwnerDead} />` : key && html`<span class="muted">${lifetimeOf(key)}</span>`}</td>
    <td class="muted">${key && size(key.value.bytes)}</td>
    <td class="muted">${key && count(key.version)}</td>
  </tr>`
}
