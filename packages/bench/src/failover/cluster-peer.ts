/** A peer process that reports its id and every change of leader. */
import type { Serializable } from 'node:child_process'
import { until } from '@quorate/test-support/until'
import { Forked } from '../harness/child.ts'

export type LeaderMessage =
  | { readonly type: 'ready'; readonly id: string }
  | { readonly type: 'leader'; readonly id: string | undefined; readonly term: number }

const limitMs = 20_000

export class ClusterPeer<Message, Request extends Serializable> extends Forked<Message, Request> {
  id = ''
  leader: string | undefined
  term = 0

  constructor(program: string, args: string[], env = process.env) {
    super(program, args, { env, limitMs })
    this.process.on('message', (message: LeaderMessage) => {
      if (message.type === 'ready') this.id = message.id
      if (message.type !== 'leader') return
      this.leader = message.id
      this.term = message.term
    })
  }
}

type View = Pick<ClusterPeer<unknown, never>, 'id' | 'leader' | 'term'>

/** Returns the leader once all of these peers agree on it. */
export function agreedLeader<Peer extends View>(peers: readonly Peer[]): Promise<Peer> {
  const isAgreed = ({ id, term }: Peer) => peers.every((it) => it.leader === id && it.term === term)
  return until('the peers agree on a leader', () => peers.find(isAgreed), limitMs)
}
