/** The list of schedules, which shows whether each one ran, and one schedule with its history. */
import { html } from 'htm/preact'
import { useState } from 'preact/hooks'
import type { Overview, RunRow, ScheduleRow } from '../../protocol.ts'
import { dateAndTime, duration, plural, runTime } from '../format.ts'
import { ActionButton } from '../parts/actions.ts'
import { Icon } from '../parts/icon.ts'
import { BackTo, DetailsStatus, Empty, Filter, ListStatus, Overflow } from '../parts/list.ts'
import { Tile } from '../parts/tile.ts'
import { linkToJob } from '../route.ts'
import { useView } from '../use-view.ts'

interface Shown {
  readonly row: ScheduleRow
  readonly now: number
  readonly isStale: boolean
}

const lateMs = 5_000

const tones = { succeeded: 'good', failed: 'bad', interrupted: 'warning', skipped: 'plain' }

const startOf = ({ startedAt, at }: RunRow) => startedAt ?? at

export function SchedulesTab({ overview: { now }, name }: { overview: Overview; name: string }) {
  if (name === '') return html`<${ScheduleList} now=${now} />`
  return html`<${SchedulePage} name=${name} now=${now} />`
}

function ScheduleList({ now }: { now: number }) {
  const [filter, setFilter] = useState('')
  const live = useView('schedules', { filter })
  const rows = live.data?.rows ?? []
  return html`<section class="card">
    <header><${Filter} label="Filter by name" value=${filter} onInput=${setFilter} /></header>
    <${ListStatus} live=${live} filter=${filter} title="No schedules" hint="A schedule appears here when a peer starts a scheduler." />
    ${
      rows.length > 0 &&
      html`<table class="jobs schedules">
        <thead><tr><th>Name</th><th>Last run</th><th>Recent</th><th>Next</th><th><span class="hidden">Actions</span></th></tr></thead>
        <tbody>${rows.map((row) => html`<${Row} key=${row.name} row=${row} now=${now} isStale=${live.data?.freshness === 'stale'} />`)}</tbody>
      </table>`
    }
    <${Overflow} data=${live.data} />
  </section>`
}

function Row({ row, now, isStale }: Shown) {
  const { name, lastRun, history } = row
  const next = nextOf({ row, now, isStale })
  const outcomes = history.map(({ outcome }) => outcome).join(', ')
  return html`<tr>
    <th scope="row">
      <a class="entry" href=${linkToJob('schedules', name)}><${Icon} name="schedules" /><bdi>${name}</bdi></a>
      <code class="preview muted" title=${row.schedule}>${row.schedule}</code>
    </th>
    <td>
      ${
        lastRun === undefined
          ? html`<span class="muted">No run recorded</span>`
          : html`<${Outcome} run=${lastRun} />${' '}<time title=${dateAndTime(startOf(lastRun))}>${duration(now - startOf(lastRun))} ago</time>
            <bdi class="preview ${lastRun.error ? 'problem' : 'muted'}" title=${lastRun.error}>${lastRun.error ?? factsOf(lastRun)}</bdi>`
      }
    </td>
    <td>
      <span class="runs" role="img" aria-label="Newest first: ${outcomes || 'none'}">
        ${history.map((run) => html`<i class="${run.outcome} ${tones[run.outcome]}" title="${run.outcome}, ${dateAndTime(startOf(run))}" />`)}
      </span>
    </td>
    <td>
      <span class=${next.tone && `status ${next.tone}`}>${next.text}</span>
      <bdi class="preview muted" title=${next.detail}>${next.detail}</bdi>
    </td>
    <td><div class="buttons"><${RunNow} row=${row} now=${now} /></div></td>
  </tr>`
}

function nextOf({ row: { schedule, running, retry, next, peers }, now, isStale }: Shown) {
  if (running?.isDead) return { text: 'Cut off', detail: `on ${running.peer} (dead)`, tone: 'bad' }
  if (running !== undefined && isStale) {
    return { text: 'Was running', detail: `on ${running.peer}`, tone: 'warning' }
  }
  if (running !== undefined) {
    const text = `Running for ${duration(now - running.startedAt)}`
    return { text, detail: `on ${running.peer}`, tone: 'voter' }
  }
  if (schedule === 'unknown') return { text: 'Unknown', detail: 'Its leader has not stored it' }
  const at = retry?.startsAt ?? next
  if (at === undefined) return { text: 'None due', detail: 'The schedule has ended' }
  if (peers === 0) return { text: 'Will not run', detail: 'No peer has it', tone: 'warning' }
  const detail = dateAndTime(at)
  if (isStale) return { text: 'Needs a quorum', detail: `Due ${detail}`, tone: 'warning' }
  if (now - at > lateMs) return { text: `${duration(now - at)} late`, detail, tone: 'warning' }
  if (retry === undefined) return { text: `Due in ${duration(at - now)}`, detail }
  return { text: `Attempt ${retry.attempt} in ${duration(at - now)}`, detail, tone: 'warning' }
}

function factsOf({ durationMs, peer }: RunRow): string {
  const facts = [durationMs !== undefined && `took ${runTime(durationMs)}`, `on ${peer}`]
  return facts.filter(Boolean).join(' ')
}

function Outcome({ run: { outcome } }: { run: RunRow }) {
  return html`<span class="badge ${tones[outcome]}">${outcome}</span>`
}

function RunNow({ row: { name, peers, retry }, now }: Omit<Shown, 'isStale'>) {
  if (peers === 0) return null
  const note = retry
    ? `Its last run is not over: attempt ${retry.attempt} starts by itself in ${duration(retry.startsAt - now)}. This run would follow that one, so the job would run twice.`
    : 'If a run is in progress, that one ends first.'
  const confirmation = {
    title: 'Run now?',
    text: html`<strong><bdi>${name}</bdi></strong> runs once more, besides its schedule. ${note}`,
  }
  return html`<${ActionButton} label="Run now" description="Run now: ${name}" result="The run is requested."
    action=${{ type: 'run-now', schedule: name }} confirmation=${confirmation} />`
}

function SchedulePage({ name, now }: { name: string; now: number }) {
  const live = useView('schedule', { name })
  return html`<${BackTo} tab="schedules" name=${name} />
    <${DetailsStatus} live=${live} />
    ${live.data && live.data.freshness !== 'unknown' && html`<${Details} row=${live.data} now=${now} isStale=${live.data.freshness === 'stale'} />`}`
}

function Details({ row, now, isStale }: Shown) {
  const { lastRun, lastSuccess: success, history, peers } = row
  const next = nextOf({ row, now, isStale })
  const ago = (run: RunRow | undefined) => (run ? `${duration(now - startOf(run))} ago` : 'None')
  return html`<dl class="tiles">
      <${Tile} label="Last run" value=${ago(lastRun)} tone=${lastRun && tones[lastRun.outcome]}>${lastRun?.outcome ?? 'None is recorded'}<//>
      <${Tile} label="Last success" value=${ago(success)}>${success ? factsOf(success) : 'None is recorded'}<//>
      <${Tile} label="Next" value=${next.text} tone=${next.tone}>${next.detail}<//>
      <${Tile} label="Schedule" value="On ${plural(peers, 'peer')}"><code>${row.schedule}</code><//>
    </dl>
    <section class="card" aria-label="History">
      <header><h2>History</h2><${RunNow} row=${row} now=${now} /></header>
      ${
        history.length === 0
          ? html`<${Empty} title="No run recorded" />`
          : html`<table class="jobs history">
            <thead><tr><th>Started</th><th>Outcome</th><th>Duration</th><th>Peer</th><th>Error</th></tr></thead>
            <tbody>${history.map((run) => html`<${HistoryRow} run=${run} />`)}</tbody>
          </table>`
      }
    </section>`
}

function HistoryRow({ run }: { run: RunRow }) {
  const isLate = startOf(run) - run.at > lateMs
  return html`<tr>
    <th scope="row"><time>${dateAndTime(startOf(run))}</time>${isLate && html`<span class="preview muted">due ${dateAndTime(run.at)}</span>`}</th>
    <td><${Outcome} run=${run} /> <span class="muted">${run.note}</span></td>
    <td class="muted">${run.durationMs !== undefined && runTime(run.durationMs)}</td>
    <td class="muted"><bdi>${run.peer}</bdi></td>
    <td>${run.error && html`<p class="error ${run.outcome === 'failed' ? 'problem' : 'muted'}"><bdi>${run.error}</bdi></p>`}</td>
  </tr>`
}
