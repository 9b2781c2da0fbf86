/** A replica of `job.ts`. It has a worker, and times its own items when it is asked to. */
import { report } from '@quorate/test-support/processes/parent'
import { createPeer } from 'quorate'
import { queue } from 'quorate/recipes'

/** How many items to put, and how many of them at once. */
export interface Order {
  readonly items: number
  readonly atOnce: number
}

export type Message = { readonly type: 'ready' } | { readonly type: 'done'; readonly ms: number }

const [cluster = ''] = process.argv.slice(2)
const peer = await createPeer({ cluster, bootstrap: 'auto' })
await peer.ready()

const jobs = queue(peer, `jobs-${peer.id}`).text
let onHandled = () => {}
jobs.process(() => onHandled(), { concurrency: 50 })

async function putAndHandle(count: number): Promise<void> {
  const { promise: handled, resolve } = Promise.withResolvers<void>()
  let left = count
  onHandled = () => {
    if (--left === 0) resolve()
  }
  await Promise.all([handled, ...Array.from({ length: count }, () => jobs.put('item'))])
}

process.on('message', async ({ items, atOnce }: Order) => {
  const startedAt = performance.now()
  for (let done = 0; done < items; done += atOnce) await putAndHandle(atOnce)
  report<Message>({ type: 'done', ms: (performance.now() - startedAt) / items })
})
report<Message>({ type: 'ready' })
