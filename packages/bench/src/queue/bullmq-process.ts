/** One process of BullMQ in the queue benchmark. It has BullMQ's defaults, but keeps no completed job. */
import { Queue, Worker } from 'bullmq'
import { payload, serve } from './protocol.ts'

const connection = { host: '127.0.0.1', port: Number(process.argv[2]) }

serve({
  async put(name, count, delay) {
    const jobs = new Queue(name, { connection })
    const job = { name: 'job', data: payload, opts: { delay, removeOnComplete: true } }
    await jobs.addBulk(Array.from({ length: count }, () => job))
    await jobs.close()
  },
  async work(name, concurrency, handler) {
    const worker = new Worker(name, handler, { connection, concurrency })
    await worker.waitUntilReady()
    return () => worker.close()
  },
  isLeader: () => false,
})
