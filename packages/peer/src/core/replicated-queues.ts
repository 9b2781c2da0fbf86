/** Implements `peer.jobs.queues` on the peer's own copy, which both hosts keep in this thread. */

import { assert, optionError } from '@quorate/kernel'
import type { QueueAction, Step } from '@quorate/replicated-state'
import { nextTick, queueMicrotask } from '@quorate/runtime'
import type { AdminRequests } from '../admin/admin-requests.ts'
import type { Features } from '../admin/features.ts'
import type { AbortOptions } from '../arguments/operation-arguments.ts'
import { detached } from '../async/async-context.ts'
import type { PeerHost } from '../contract/peer-host.ts'
import { knownName } from '../contract/view.ts'
import type { QueuePort, QueueResult, SubmitOptions } from '../jobs/queue-port.ts'
import type { Session } from '../model/session.ts'
import type { Requests } from '../operations/requests.ts'
import { commitWith, type Transaction } from '../operations/transaction.ts'

export interface QueueSources {
  readonly host: Pick<PeerHost, 'id' | 'cluster'>
  readonly session: Session
  readonly requests: Requests
  readonly admin: AdminRequests
  readonly features: Features
}

/** `stop` calls every listener once more. */
export function replicatedQueues(sources: QueueSources): QueuePort & { stop: () => void } {
  const { host, session, requests, admin, features } = sources
  const { cluster } = host
  const listeners = new Map<string, Set<() => void>>()
  const changed = new Set<string>()

  const onChange = (path: string) => {
    if (!listeners.has(path)) return
    if (changed.size === 0) detached(() => queueMicrotask(callListeners))
    changed.add(path)
  }
  const callListeners = () => {
    const due = [...changed].flatMap((path) => [...(listeners.get(path) ?? [])])
    changed.clear()
    for (const listener of due) listener()
  }
  const changeAll = () => {
    for (const path of listeners.keys()) onChange(path)
  }
  const follow = () => {
    cluster.state.replica.queues.onChange = onChange
  }
  const onInstalled = () => {
    follow()
    changeAll()
  }

  return {
    get: (path) => cluster.state.replica.queues.get(path),
    all: () => cluster.state.replica.queues,
    logTime: () => cluster.state.replica.time,
    session: () => {
      const own = cluster.state.sessions.of(host.id)
      return own !== undefined && session.endOf(own.id.number) === undefined
        ? own.handle
        : undefined
    },
    limits: () => cluster.limits,
    isEnabled: () => features.has('queues'),
    enable: async ({ signal }: AbortOptions = {}) => {
      if (features.has('queues')) return []
      const lacking = await admin.changeSettings({ feature: 'queues' }, signal)
      // A peer that has just restarted may not have applied the entry that enabled the feature.
      if (lacking.length > 0) await requests.confirm(signal)
      if (features.has('queues')) return []
      return lacking.map((peer) => knownName(cluster, peer) ?? peer)
    },
    submit: async (path, action, { signal, transaction, onApplied }: SubmitOptions = {}) => {
      // An earlier release cannot read the entry, and would stop following the log.
      assert(features.has('queues'), 'the feature queues is enabled before an action is sent')
      const send = (action: QueueAction) =>
        requests.operate(
          { type: 'queue', path, action },
          signal,
          false,
          ({ queue }) => queue && onApplied?.(queue),
        )
      const withSteps = (steps: readonly Step[]) => send({ ...action, steps } as QueueAction)
      const { revision, keys, queue } = await (transaction === undefined
        ? send(action)
        : checkedTransaction(transaction)[commitWith](withSteps))
      return { ...queue, revision, keys } as QueueResult
    },
    afterMicrotasks: () => new Promise(nextTick),
    watch: (path, listener) => {
      cluster.watches.onInstalled = onInstalled
      follow()
      const ofPath = listeners.get(path) ?? new Set()
      // One of the listeners that are due may end the calls of the next.
      const call = () => ofPath.has(call) && listener()
      listeners.set(path, ofPath.add(call))
      return () => {
        if (ofPath.delete(call) && ofPath.size === 0) listeners.delete(path)
      }
    },
    stop: changeAll,
  }
}

function checkedTransaction(transaction: object): Pick<Transaction, typeof commitWith> {
  if (commitWith in Object(transaction)) return transaction as Transaction
  throw optionError(
    'transaction',
    transaction,
    'the result of state.transaction(), before commit()',
  )
}
