/** A primary of `node:cluster`, whose worker is the program of a drain. SIGHUP disconnects the worker. */
import cluster from 'node:cluster'

if (cluster.isPrimary) {
  const worker = cluster.fork()
  console.log(`worker ${worker.process.pid}`)
  process.on('SIGHUP', () => worker.disconnect())
  worker.on('exit', (code, signal) => console.log(`ended with ${signal ?? code}`))
} else {
  await import('./drain-program.ts')
}
