/** The lock rows: the cost of a lock, and the hand-over time after its holder is killed. */
import { setTimeout as delay } from 'node:timers/promises'
import {
  combined,
  load,
  milliseconds,
  perSecond,
  type Row,
  settleMs,
  shareOf,
  type Trial,
} from './rows.ts'
import type { Timing } from './systems/system.ts'

const contenders = 100

export const lockRows: readonly Row[] = [
  {
    group: 'locks',
    figures: [
      perSecond('a lock acquired and released, one client at a follower'),
      milliseconds('a lock acquired and released, p50'),
      milliseconds('a lock acquired and released, p99'),
    ],
    cluster: 'kept',
    measure: async (trial) => {
      const { perSecond, p50, p99 } = await load(trial, 'follower', 'lock', 1)
      return [perSecond, p50, p99]
    },
  },
  {
    group: 'locks',
    figures: [perSecond(`one lock, ${contenders} contenders, holders`)],
    cluster: 'kept',
    measure: async (trial) => [await contended(trial)],
  },
  handOver('default'),
  handOver('fast'),
]

/** The contenders are spread evenly over the clients. */
async function contended({ cluster, loadMs, note }: Trial): Promise<number> {
  const { clients } = cluster
  const answers = clients.map((client, i) =>
    client.ask(`load contend ${shareOf(contenders, i, clients)} ${loadMs}`),
  )
  return combined(await Promise.all(answers), note).perSecond
}

/** The holder and the waiter are clients of two different followers. Only the holder is killed. */
function handOver(timing: Timing): Row {
  const timings = timing === 'fast' ? 'short timeouts' : 'defaults'
  const label = `kill -9 of the holder of a lock → the next one has it, ${timings}`
  return {
    group: 'handover',
    figures: [{ ...milliseconds(label), showsSlowest: true }],
    cluster: timing,
    measure: async ({ cluster, loadMs, note }) => {
      await load({ cluster, loadMs: loadMs / 2, note }, 'each', 'lock', 1)
      const leader = await cluster.leader()
      const [holder, next] = cluster.clients.filter((_, i) => i !== leader)
      if (holder === undefined || next === undefined)
        throw new Error('the cluster has fewer than two followers')
      if (Number((await holder.ask('hold')).at) === 0)
        throw new Error('the holder did not acquire the lock')
      const waiting = next.ask('hold')
      // Wait until the waiter is queued and the earlier load has drained.
      await delay(settleMs)
      const since = holder.signal('SIGKILL')
      const at = Number((await waiting).at)
      if (at < since) throw new Error('the waiter acquired the lock before the holder was killed')
      return [at - since]
    },
  }
}
