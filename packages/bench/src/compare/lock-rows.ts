/** The lock rows: the cost of a lock, alone and with contenders. */
import { combined, load, milliseconds, perSecond, type Row, shareOf, type Trial } from './rows.ts'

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
]

/** The contenders are spread evenly over the clients. */
async function contended({ cluster, loadMs, note }: Trial): Promise<number> {
  const { clients } = cluster
  const answers = clients.map((client, i) =>
    client.ask(`load contend ${shareOf(contenders, i, clients)} ${loadMs}`),
  )
  return combined(await Promise.all(answers), note).perSecond
}
