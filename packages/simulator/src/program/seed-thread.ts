/** A thread that runs the seeds it is posted, one after another. */
import { parentPort, workerData } from 'node:worker_threads'
import { trySeed } from '../run-seed.ts'

parentPort?.on('message', (seed: number) => parentPort?.postMessage(trySeed(seed, workerData)))
