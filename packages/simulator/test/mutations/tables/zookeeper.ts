/** Injected bugs in leases and in the ZooKeeper gateway. `all.ts` explains the rows. */
import { eventForSilentClient } from '../../../src/scenarios/state/silent-holders.ts'
import type { Mutation } from '../mutation.ts'

const plan = { zookeeper: { clients: 4, faultEveryMs: 1_500 }, safetyMs: 16_000 }

export const zookeeperMutations: readonly Mutation[] = [
  {
    invariant: 'Z1',
    name: 'a write overtakes a waiting read',
    edits: [
      {
        file: 'zookeeper/src/connections/pipeline.ts',
        find: "else if (request.type !== 'ping') return",
        replace: "else if (request.type === 'auth') return",
      },
    ],
    plan,
  },
  {
    invariant: 'Z2',
    name: 'reads are answered before the events are sent',
    edits: [
      {
        file: 'zookeeper/src/connections/pipeline.ts',
        find: 'if (next === undefined || next > revision) return false',
        replace: 'if (next !== -revision - 1) return false',
      },
    ],
    plan,
  },
  {
    invariant: 'Z3',
    name: 'the leader ends a lease a tenth of its timeout early',
    edits: [
      {
        file: 'replicated-state/src/sessions/expiry-table.ts',
        find: 'now + ownTimeoutMs)',
        replace: 'now + 0.9 * ownTimeoutMs)',
      },
    ],
    plan,
  },
  {
    invariant: 'Z3',
    name: 'a lagging gateway tells a client that its session has expired',
    edits: [
      {
        file: 'zookeeper/src/connections/connection.ts',
        find: '!this.#hasCaughtUp && isAhead(handshake, context)',
        replace: 'false',
      },
    ],
    plan,
  },
  {
    invariant: 'Z4',
    name: 'a gateway answers for as long as the lease lasts',
    edits: [
      {
        file: 'zookeeper/src/connections/liveness.ts',
        find: '(2 * this.#timeoutMs) / 3',
        replace: '0',
      },
    ],
    scenario: eventForSilentClient,
  },
  {
    invariant: 'Z5',
    name: 'a restored implicit parent is created without its record',
    edits: [
      {
        file: 'replicated-state/src/nodes/restoring.ts',
        find: 'if (!existed && record !== undefined)',
        replace: 'if (!existed && record !== undefined && version > 0)',
      },
    ],
    plan,
  },
  {
    invariant: 'Z5',
    name: 'a restore writes a zxid that the cluster has not reached',
    edits: [
      {
        file: 'replicated-state/src/nodes/restoring.ts',
        find: 'highestZxid(node.record) > lastZxid',
        replace: 'false',
      },
    ],
    plan,
  },
]
