/** A peer's role, status and buttons, wherever it is shown. */
import { html } from 'htm/preact'
import type { PeerRow } from '../../protocol.ts'
import { ActionButton } from './actions.ts'

export function toneOf({
  status,
  mainBlockedSeconds,
}: PeerRow): 'good' | 'warning' | 'bad' | 'plain' {
  if (status === 'alive') return mainBlockedSeconds ? 'warning' : 'good'
  if (status === 'left') return 'plain'
  return status === 'dead' ? 'bad' : 'warning'
}

export function isVoter({ role }: PeerRow): boolean {
  return role === 'leader' || role === 'voter'
}

export function isGone({ status }: PeerRow): boolean {
  return status === 'dead' || status === 'left'
}

export function Role({ peer }: { peer: PeerRow }) {
  if (peer.isCommand) return html`<span class="badge">command</span>`
  // Only a voter keeps its role after it is gone.
  if (isGone(peer) && !isVoter(peer)) return html`<span class="badge">former</span>`
  return html`<span class="badge ${peer.role}">${peer.role}</span>`
}

export function Status({ peer }: { peer: PeerRow }) {
  const { status, mainBlockedSeconds: seconds } = peer
  const text = seconds ? `${status}, main thread blocked for ${seconds} s` : status
  return html`<span class="status ${toneOf(peer)}">${text}</span>`
}

export function Zone({ peer: { zone } }: { peer: PeerRow }) {
  if (zone === undefined) return null
  return html`<span class="muted"> · zone <bdi>${zone ?? 'unknown'}</bdi></span>`
}

/** Marks the holder or owner that it follows. */
export function Dead({ isDead }: { isDead: boolean | undefined }) {
  return isDead
    ? html`${' '}<span class="badge bad" title="Its process has ended or cannot be reached">dead</span>`
    : null
}

export function PeerButtons({ peer }: { peer: PeerRow }) {
  const confirmation = {
    title: 'Transfer leadership?',
    text: html`<bdi>${peer.name}</bdi> becomes the leader. Writes wait for a moment, and none fails.`,
  }
  return html`<div class="buttons">
    ${
      peer.role === 'voter' &&
      peer.status === 'alive' &&
      html`<${ActionButton} label="Make leader" description="Make leader: ${peer.name}"
        action=${{ type: 'transfer', peer: peer.id }} confirmation=${confirmation} />`
    }
    ${peer.actions.map(
      (
        label,
      ) => html`<${ActionButton} key=${label} label=${label} description="${label} ${peer.name}"
        action=${{ type: 'peer-action', label, peer: peer.id }} />`,
    )}
  </div>`
}
