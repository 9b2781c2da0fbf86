/** Injected bugs in crash evidence and exit notices. `all.ts` explains the rows. */
import { addressGivenAway } from '../../../src/scenarios/network/address-conflicts.ts'
import {
  delayedNotice,
  followerExits,
  gatewaysCloseOnFollower,
  leaderExits,
  noticeBeforeNewSession,
} from '../../../src/scenarios/state/exit-notices.ts'
import {
  endingsDuringStall,
  middleboxAtLeader,
  middleboxAtLearner,
  twoMiddleboxes,
} from '../../../src/scenarios/state/lifelines.ts'
import { crashSeenByRestartedVoter } from '../../../src/scenarios/state/silent-holders.ts'
import type { Mutation } from '../mutation.ts'

export const evidenceMutations: readonly Mutation[] = [
  {
    invariant: 'S7',
    name: 'crash evidence covers only a run that has sent a frame',
    edits: [
      {
        file: 'cluster/src/connections/boots.ts',
        find: 'return this.#options.latestBootOf(peer)',
        replace: 'return this.#options.inbox.bootOf(peer)',
      },
    ],
    scenario: crashSeenByRestartedVoter,
  },
  {
    invariant: 'S2',
    name: 'a process keeps its session after it has announced its exit',
    edits: [{ file: 'cluster/src/host.ts', find: 'this.#hasExited ? undefined : ', replace: '' }],
    scenario: followerExits,
  },
  {
    invariant: 'E3',
    name: 'a leader keeps its lease after it has announced its exit',
    edits: [
      { file: 'cluster/src/host.ts', find: 'if (this.#hasExited) return false', replace: '' },
    ],
    scenario: leaderExits,
  },
  {
    invariant: 'S2',
    name: 'an exit notice ends the session of a later run',
    edits: [
      {
        file: 'cluster/src/shutdown/exit-notices.ts',
        find: 'boot?.nonce !== nonce',
        replace: 'boot === undefined',
      },
      {
        file: 'cluster/src/shutdown/exit-notices.ts',
        find: 'set(peer, nonce)',
        replace: 'set(peer, boot.nonce)',
      },
    ],
    scenario: delayedNotice,
  },
  {
    invariant: 'E3',
    name: 'an exit notice ends the lease of a later run',
    edits: [
      {
        file: 'cluster/src/shutdown/exit-notices.ts',
        find: ' || this.#inbox.bootOf(peer) > boot.counter',
        replace: '',
      },
    ],
    scenario: noticeBeforeNewSession,
  },
  {
    invariant: 'X1',
    name: "a gateway's close counts as the end of the process",
    edits: [
      { file: 'cluster/src/assemble.ts', find: "=== 'tcp' && !isForwarded", replace: "=== 'tcp'" },
      {
        file: 'cluster/src/assemble.ts',
        find: 'ports.isForwarded ? undefined : new LastFrames',
        replace: 'new LastFrames',
      },
    ],
    scenario: gatewaysCloseOnFollower,
  },
  {
    invariant: 'S2',
    name: 'a reset link is crash evidence without a trusted refusal',
    edits: [
      {
        file: 'cluster/src/connections/links.ts',
        find: 'if (refused && this.#isLatestRun(',
        replace: 'if (this.#isLatestRun(',
      },
    ],
    scenario: addressGivenAway,
  },
  {
    invariant: 'S2',
    name: 'the end of one lifeline is crash evidence',
    edits: [
      {
        file: 'cluster/src/lifelines/watcher.ts',
        find: 'if (pair.ended === undefined) {',
        replace: 'if (false) {',
      },
    ],
    scenario: middleboxAtLearner,
  },
  {
    invariant: 'S2',
    name: 'a holder resets its lifelines because one of them has ended',
    edits: [
      {
        file: 'cluster/src/lifelines/holder.ts',
        find: "if (input.event === 'lost') pair.phase = 'idle'",
        replace:
          "if (input.event === 'lost') { pair.phase = 'idle'; pair.askAt = now + 500; this.#reset(pair) }",
      },
    ],
    scenario: middleboxAtLeader,
  },
  {
    invariant: 'S2',
    name: 'a voter believes the lifelines that ended while it was stalled',
    edits: [
      {
        file: 'cluster/src/lifelines/watcher.ts',
        find: 'now >= this.#blindUntil && ',
        replace: '',
      },
    ],
    scenario: endingsDuringStall,
  },
  {
    invariant: 'S2',
    name: 'a voter believes the lifelines of a holder whose link stays open',
    edits: [
      {
        file: 'cluster/src/lifelines/watcher.ts',
        find: 'if (now <= (pair.linkEndedAt ?? never) + linkMs)',
        replace: 'if (true)',
      },
    ],
    scenario: twoMiddleboxes,
  },
]
