import { html } from 'htm/preact'
import { useState } from 'preact/hooks'
import type { Overview, PeerRow, RiskRow, TimelineEvent } from '../../protocol.ts'
import { count, plural, size, termOf, timeOfDay } from '../format.ts'
import { Chart } from '../parts/chart.ts'
import { JobsBar } from '../parts/jobs-bar.ts'
import { Empty } from '../parts/list.ts'
import { isGone, PeerButtons, Role, Status, Zone } from '../parts/peer.ts'
import { Ring } from '../parts/ring.ts'
import { Tile } from '../parts/tile.ts'

const writeLatency = { title: 'Write latency', caption: 'Mean, of this peer', field: 'writeMs' }
const readLatency = {
  title: 'Read latency',
  caption: 'Linearizable, on this peer',
  field: 'readMs',
}

export function OverviewTab(props: { overview: Overview }) {
  // A command joins for a moment, and would move every peer of the ring. Like an observer that
  // serves this page, it is no replica.
  const isTool = ({ isCommand, id, role }: PeerRow) =>
    isCommand || (id === props.overview.self && role === 'observer')
  const overview = {
    ...props.overview,
    peers: props.overview.peers.filter((one) => !isTool(one)),
  }
  const { peers, samples } = overview
  // The selection does not follow the leader, or a button could change its target under the pointer.
  const [selectedId, select] = useState(overview.leader)
  const selected = peers.find(({ id }) => id === selectedId) ?? peers[0]
  const isWriting = samples.slice(-3).some(({ writeMs }) => writeMs !== undefined)
  return html`${overview.risks.map((risk) => html`<${Risk} ...${risk} />`)}
    <${Tiles} overview=${overview} />
    <${JobsBar} hasQuorum=${overview.outage === undefined} />
    <div class="overview">
      <section class="card topology">
        <header>
          <h2>Cluster</h2>
          <ul class="legend">
            ${['leader', 'voter', 'learner', 'suspect', 'dead'].map((kind) => html`<li class=${kind}>${kind}</li>`)}
          </ul>
        </header>
        <${Ring} overview=${overview} selected=${selected} onSelect=${select} />
        ${
          selected &&
          html`<footer>
            <div>
              <p class="line"><strong><bdi>${selected.name}</bdi></strong><${Role} peer=${selected} /><${Status} peer=${selected} /></p>
              <code class="muted">${selected.address}</code><${Zone} peer=${selected} />
            </div>
            <${PeerButtons} peer=${selected} />
          </footer>`
        }
      </section>
      <${Chart} title="Write rate" unit="per second" caption="Committed, by all peers" samples=${samples} field="writeRate" />
      <${Chart} ...${isWriting ? writeLatency : readLatency} unit="ms" samples=${samples} />
      <${Timeline} events=${overview.events} />
    </div>`
}

function Risk({ name, peers, warning, remedy }: RiskRow) {
  return html`<p class="banner warning risk">
    <strong>Risk <bdi>${name}</bdi></strong> at <bdi>${peers}</bdi>: <bdi>${warning}</bdi>. Fix: <bdi>${remedy}</bdi>.
  </p>`
}

function Tiles({ overview }: { overview: Overview }) {
  const leader = overview.peers.find(({ role }) => role === 'leader')
  return html`<dl class="tiles">
    <${Tile} label="Leader" value=${leader?.name ?? (overview.outage?.cause === 'unknown' ? 'Unknown' : 'None')} tone=${leader ? undefined : 'warning'}>Term ${termOf(overview)}<//>
    <${QuorumTile} overview=${overview} />
    <${PeersTile} overview=${overview} />
    <${StoreTile} overview=${overview} />
  </dl>`
}

function QuorumTile({ overview: { quorum, outage } }: { overview: Overview }) {
  const { isAvailable, up, voters } = quorum
  if (outage?.cause === 'unknown') {
    return html`<${Tile} label="Quorum" value="Unknown" tone="warning">No voter has answered<//>`
  }
  if (up === null || voters === null) {
    return html`<${Tile} label="Quorum" value="Voters unknown" tone="bad">Unavailable<//>`
  }
  const spare = up - (Math.floor(voters / 2) + 1)
  const tolerance = spare > 0 ? `Tolerates ${plural(spare, 'failure')}` : 'Tolerates no failure'
  const tone = !isAvailable ? 'bad' : spare > 0 ? 'good' : 'warning'
  return html`<${Tile} label="Quorum" value="${up} of ${plural(voters, 'voter')}" tone=${tone}>
    ${isAvailable ? tolerance : 'Unavailable'}
  <//>`
}

function PeersTile({ overview: { peers, quorum } }: { overview: Overview }) {
  const alive = peers.filter((peer) => peer.status === 'alive').length
  const gone = peers.filter(isGone).length
  const failing = peers.length - alive - gone
  const isUnknown = quorum.voters === null
  const blocked = peers.filter((peer) => peer.mainBlockedSeconds)
  const others = [
    ...blocked.map((peer) => `${peer.name} blocked for ${peer.mainBlockedSeconds} s`),
    failing > 0 && `${failing} failing`,
    gone > 0 && `${gone} gone`,
    isUnknown && 'Others unknown',
  ].filter(Boolean)
  return html`<${Tile} label="Peers" value="${count(alive)} alive" tone=${failing + blocked.length > 0 || isUnknown ? 'warning' : undefined}>
    ${others.join(', ') || 'None failing'}
  <//>`
}

function StoreTile({ overview: { store, source } }: { overview: Overview }) {
  const { keys, bytes, revision } = store
  if (keys === null || bytes === null || revision === null) {
    return html`<${Tile} label="Store" value="Unknown" tone="warning">No peer has sent its keys<//>`
  }
  return html`<${Tile} label="Store" value=${plural(keys, 'key')} tone=${source && 'warning'}>
    ${source ? 'Possibly stale' : size(bytes)} · revision ${count(revision)}
  <//>`
}

function Timeline({ events }: { events: readonly TimelineEvent[] }) {
  return html`<section class="card timeline">
    <header><h2>Timeline</h2></header>
    ${events.length === 0 && html`<${Empty} title="No events yet" hint="Elections and membership changes appear here." />`}
    <ol tabindex="0" aria-label="Timeline">
      ${events.map(
        ({ id, at, tone, subject, text }) => html`<li key=${id} class=${tone}>
          <span>${subject && html`<strong><bdi>${subject}</bdi></strong>`} ${text}</span>
          <time>${timeOfDay(at)}</time>
        </li>`,
      )}
    </ol>
  </section>`
}
