import type { Worker } from 'node:cluster'

/** This process as a worker of `node:cluster`. Loads that module only in a process that may be one. */
export function clusterWorker(): Worker | undefined {
  if (!process.connected) return undefined
  return Reflect.get(process.getBuiltinModule('node:cluster'), 'worker') ?? undefined
}
