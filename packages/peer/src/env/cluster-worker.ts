/** Tells a worker of `node:cluster`, and loads that module only in a process that may be one. */
export function isClusterWorker(): boolean {
  return process.connected && Reflect.get(process.getBuiltinModule('node:cluster'), 'isWorker')
}
