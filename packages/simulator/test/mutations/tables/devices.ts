/** Injected bugs in the decisions on old images and mistaken first starts. `all.ts` explains the rows. */
import {
  firstWithKeyStops,
  formerPairStays,
  loneFirstsStay,
  oldFirstStays,
} from '../../../src/scenarios/bootstrap/mistaken-firsts.ts'
import {
  imageAsMajority,
  imageOfSoleVoter,
  soundSoleVoter,
} from '../../../src/scenarios/bootstrap/old-images.ts'
import type { Mutation } from '../mutation.ts'

const firstDevice = 'cluster/src/lan/first-device.ts'
const mistakenFirst = 'cluster/src/lan/mistaken-first.ts'
const oldImage = 'cluster/src/lan/old-image.ts'

export const deviceMutations: readonly Mutation[] = [
  {
    invariant: 'R2',
    name: 'a mistaken first start gives up its lasting keys by itself',
    edits: [
      {
        file: mistakenFirst,
        find: "contentsOf(state, false) === 'none'",
        replace: 'true',
      },
    ],
    scenario: firstWithKeyStops,
  },
  {
    invariant: 'R2',
    name: 'a cluster forgets its second device in a restart',
    edits: [
      {
        file: firstDevice,
        find: 'this.#parts.context.store(valueName, StoredDevices.encode({ several: true }))',
        replace: '',
      },
    ],
    scenario: formerPairStays,
  },
  {
    invariant: 'R2',
    name: 'a cluster yields at any age',
    edits: [{ file: firstDevice, find: ' && this.#runningTime.isYoung', replace: '' }],
    scenario: oldFirstStays,
  },
  {
    invariant: 'R2',
    name: 'a cluster yields to a lone leader',
    edits: [{ file: mistakenFirst, find: ' || !leader.hasHadSeveral', replace: '' }],
    scenario: loneFirstsStay,
  },
  {
    invariant: 'R3',
    name: 'a sole voter holds back for its own term',
    edits: [
      { file: oldImage, find: 'last.term > election.term', replace: 'last.term >= election.term' },
    ],
    scenario: soundSoleVoter,
  },
  {
    invariant: 'E3',
    name: 'a sole voter on a LAN leads without asking the members',
    edits: [
      { file: oldImage, find: "type === 'start' ? this.#isSole :", replace: '' },
      { file: oldImage, find: 'isOpen ? members.filter(isAsked) : []', replace: '[]' },
    ],
    scenario: imageOfSoleVoter,
  },
  {
    invariant: 'E4',
    name: 'an old image goes on voting',
    edits: [
      { file: 'cluster/src/lan/hold-back.ts', find: 'inbox.mutedBy.add(rule)', replace: '{}' },
    ],
    scenario: imageAsMajority,
    // The new leader overwrites the entry that it lacks.
    alsoSeenBy: ['L2'],
  },
]
