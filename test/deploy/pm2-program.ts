/**
 * An application under pm2, with a directory per instance. It writes keys all the time, and appends
 * what happens to the file `facts` in the folder `DATA`.
 */
import { appendFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { createPeer, type QuorateError } from 'quorate'

export type Fact = { readonly pid: number } & (
  | { readonly type: 'ready'; readonly id: string; readonly keys: readonly string[] }
  | { readonly type: 'wrote'; readonly key: string }
  | { readonly type: 'refused'; readonly code: string; readonly problem: unknown }
  | { readonly type: 'quorum:lost' }
)

const { DATA = '', CLUSTER = '', EXPECT, DIRECTORY, NODE_APP_INSTANCE = '' } = process.env
const { pid } = process
const record = (fact: Fact) => appendFileSync(join(DATA, 'facts'), `${JSON.stringify(fact)}\n`)

const peer = await createPeer({
  cluster: CLUSTER,
  bootstrap: { expect: Number(EXPECT) },
  storage: { directory: join(DATA, DIRECTORY ?? NODE_APP_INSTANCE) },
  acceptRisks: ['temporary-storage'],
  listen: { host: '127.0.0.1' },
  secret: `the secret of the cluster ${CLUSTER}`,
  stopOnSignal: true,
}).catch(({ code, data }: QuorateError) => {
  record({ pid, type: 'refused', code, problem: data.problem })
  process.exit(1)
})
peer.on('quorum:lost', () => record({ pid, type: 'quorum:lost' }))
await peer.ready()
const keys = (await peer.state.children('/written')).names
record({ pid, type: 'ready', id: peer.id, keys })
createServer().listen(0, '127.0.0.1')
process.send?.('ready')

for (let number = 0; ; number++) {
  const key = `${pid}-${number}`
  await peer.state.set(`/written/${key}`, new Uint8Array())
  record({ pid, type: 'wrote', key })
  await sleep(100)
}
