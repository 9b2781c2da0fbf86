/** Says that the cluster has lost data, until the user dismisses that. */
import { html } from 'htm/preact'
import { useRef, useState } from 'preact/hooks'
import { type Lineage, lineageAfter } from '../../data-loss.ts'
import type { Overview } from '../../protocol.ts'
import { dateAndTime } from '../format.ts'
import { recall, remember } from '../storage.ts'

export function LossBanner({ overview }: { overview: Overview }) {
  const { cursor, outage, now } = overview
  const name = `lineage ${location.pathname} ${overview.cluster}`
  const own = useRef<Lineage>(JSON.parse(recall('sessionStorage', name) ?? '{}'))
  own.current = lineageAfter(own.current, { cursor, isLive: outage === undefined, at: now })
  remember('sessionStorage', name, JSON.stringify(own.current))
  const [dismissed, setDismissed] = useState(recall('sessionStorage', 'dismissed'))

  const { seen, loss: ownLoss } = own.current
  const losses = [overview.loss, ownLoss].filter((one) => one && one.cluster === seen?.cluster)
  const loss = losses.find((one) => one?.isCertain) ?? losses[0]
  if (loss === undefined || loss.cluster === dismissed) return null
  const dismiss = () => {
    remember('sessionStorage', 'dismissed', loss.cluster)
    setDismissed(loss.cluster)
  }
  return html`<section class="banner loss ${loss.isCertain ? 'bad' : 'warning'}" aria-label="Data loss">
    <p role="alert">
      <strong>${loss.isCertain ? 'Data was lost.' : 'Data may have been lost.'}</strong>${' '}
      By ${dateAndTime(loss.at)}, another cluster had replaced this one, as after a restart in memory or a recovery from one survivor.${' '}
      ${loss.isCertain ? 'It lacks earlier writes.' : 'It may lack writes, even acknowledged ones.'}${' '}
      Check your keys and queues, and restore a backup if you need to.
    </p>
    <button onClick=${dismiss}>Dismiss</button>
  </section>`
}
