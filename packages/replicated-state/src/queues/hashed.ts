/** Presents the records of queues as keys, so that the hash of a replica covers them. */
import type { KeyList, KeyValue } from '../kv/key-table.ts'
import type { Hashed, QueueRecord } from './queue.ts'

export function asKey(queue: string, record: Hashed): KeyValue {
  const value = record === 'paused' ? new Uint8Array(0) : record.value
  return { path: `${queue} ${fieldsOf(record)}`, value, version: 0, revision: 0 } as KeyValue
}

/** One list for each kind of record of each queue. */
export function keyListsOf(queues: readonly QueueRecord[]): KeyList[] {
  return queues.flatMap(({ path, items, schedules, isPaused }) =>
    [items, schedules, isPaused ? (['paused'] as const) : []].map((records) => ({
      length: records.length,
      at: (position: number) => asKey(path, records[position] as Hashed),
    })),
  )
}

function fieldsOf(record: Hashed): string {
  if (record === 'paused') return record
  const { id, group, priority } = record
  if ('rule' in record) return [id, group, priority, record.rule, record.next].join()
  const { number, position, state, time, attempts, crashes, claim, holder, error } = record
  const attempt = [attempts, crashes, claim, holder, error, record.successor?.position]
  return [id, group, priority, number, position, state, time, attempt].join()
}
