/** A process of 0.10.0 that puts, takes and processes the items of the queue `jobs` on request. */
import { report } from '@quorate/test-support/processes/parent'

export type Request =
  | { type: 'put'; values: string[] }
  | { type: 'take-all' }
  | { type: 'work'; count: number }
export type Message = { type: 'ready' } | { type: 'put' } | { type: 'taken'; values: string[] }

const [quorateUrl = '', recipesUrl = '', options = ''] = process.argv.slice(2)
const { createPeer }: typeof import('quorate') = await import(quorateUrl)
const { queue }: typeof import('@quorate/recipes') = await import(recipesUrl)
const peer = await createPeer(JSON.parse(options))
await peer.ready()
const jobs = queue(peer, 'jobs', { capacity: 1_000 })

async function answer(request: Request): Promise<Message> {
  if (request.type === 'put') {
    for (const value of request.values) await jobs.put(Buffer.from(value))
    return { type: 'put' }
  }
  const values: string[] = []
  if (request.type === 'work') {
    const done = Promise.withResolvers<void>()
    const worker = jobs.text.process(({ value, attempt }) => {
      if (values.push(`${value} ${attempt}`) === request.count) done.resolve()
    })
    await done.promise
    await worker.stop()
    return { type: 'taken', values }
  }
  for (let item = await jobs.tryTake(); item !== undefined; item = await jobs.tryTake()) {
    values.push(Buffer.from(item.value).toString())
    await item.done()
  }
  return { type: 'taken', values }
}

process.on('message', async (request: Request) => report(await answer(request)))
report<Message>({ type: 'ready' })
