/** The queues, schedules and shards of one peer. Some jobs fail, so that the dashboard shows it. */
import { once } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'
import type { Peer } from 'quorate'
import { queue, scheduler, shards } from 'quorate/recipes'

interface Email {
  readonly to: string
  readonly template: string
}

const work = (ms: number, signal: AbortSignal) =>
  delay(ms * (0.5 + Math.random()), undefined, { signal })

export function startJobs(peer: Peer): void {
  const emails = queue<Email>(peer, 'emails').json
  const thumbnails = queue(peer, 'thumbnails').text

  emails.process(
    async ({ value, signal }) => {
      await work(600, signal)
      if (value.to.endsWith('.invalid')) throw new Error(`550 no such mailbox: ${value.to}`)
    },
    { concurrency: 2, backoffMs: ({ attempt }) => attempt < 3 && 500, keepFailed: { count: 100 } },
  )
  thumbnails.process(({ signal }) => work(2_000, signal), { keepFailed: { count: 100 } })

  scheduler(peer, 'take-orders', {
    schedule: '*/5 * * * * *',
    async run({ at }) {
      const order = Math.floor(at.getTime() / 5_000) % 10_000
      await emails.put({ to: `user-${order}@example.com`, template: 'receipt' })
      await emails.put({ to: `user-${order}@example.com`, template: 'review' }, { delayMs: 30_000 })
      // The id keeps the failed items to three, however long the demo runs.
      const user = ['ada', 'grace', 'linus'][order % 3]
      await emails.put(
        { to: `${user}@example.invalid`, template: 'welcome' },
        { id: `welcome-${user}` },
      )
      for (let photo = 1; photo <= 8; photo++) await thumbnails.put(`${order}/${photo}.jpg`)
    },
  })
  scheduler(peer, 'sync-crm', {
    schedule: '*/10 * * * * *',
    async run({ at, signal }) {
      await work(1_500, signal)
      if (at.getSeconds() % 30 !== 0) throw new Error('CRM answered 503 Service Unavailable')
    },
  })
  scheduler(peer, 'nightly-backup', {
    schedule: '0 3 * * *',
    run: ({ signal }) => work(4_000, signal),
  })

  void shards(peer, 'tenants', { count: 32 }).run(({ signal }) => once(signal, 'abort'))
}
