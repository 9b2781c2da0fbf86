/** An application that coordinates almost nothing. It imports the package only when asked to start. */
import { report } from '@quorate/test-support/processes/parent'
import type { PeerOptions } from 'quorate'
import { awaitNs, idleUse, processorMs } from './meters.ts'
import type { Message, Request } from './protocol.ts'

let inJob: ((job: () => Promise<number>) => Promise<number>) | undefined

process.on('message', async (request: Request) => report<Message>(await answer(request)))

async function answer(request: Request): Promise<Message> {
  if (request.type === 'start') return await start(request.options)
  if (request.type === 'idle') return { type: 'idled', ...(await idleUse(request.forMs)) }
  if (request.type !== 'await') throw new Error(`an application cannot "${request.type}"`)
  if (!request.isInJob) return { type: 'awaited', ns: await awaitNs() }
  if (inJob === undefined) throw new Error('a job needs a started peer')
  return { type: 'awaited', ns: await inJob(awaitNs) }
}

async function start(options: PeerOptions): Promise<Message> {
  const before = processorMs()
  const { createPeer } = await import('quorate')
  const { lock } = await import('quorate/recipes')
  const importMs = processorMs() - before
  const peer = await createPeer(options)
  await peer.ready()
  inJob = (job) => lock(peer, `job-${process.pid}`).run(job)
  await inJob(async () => 0)
  return { type: 'started', importMs, readyMs: processorMs() - before }
}
