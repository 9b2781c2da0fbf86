import { lanTiming, type PeerId } from '@quorate/kernel'
import type { Member, MemberStatus } from '@quorate/membership'
import { lossDetector } from '../../src/bootstrap/loss-detector.ts'
import { RebootstrapGuard } from '../../src/bootstrap/rebootstrap-guard.ts'
import type { ClusterParts } from '../../src/routing/parts.ts'
import { encodeSettings } from '../../src/settings/settings.ts'
import type { Tags } from '../../src/wire/tags.ts'
import { memberWith, partsWith } from '../builder.ts'

export const clusterId = '00112233445566778899aabbccddeeff'

export function member(
  id: string,
  changes: Partial<Tags> = {},
  status: MemberStatus = 'alive',
): Member {
  return memberWith(id, { clusterId, ...changes }, { status })
}

/** A member of a cluster with three other voters, and its view of them. */
export class Bench {
  readonly crashed = new Set<PeerId>()
  readonly election: { leader: PeerId | undefined } = { leader: undefined }
  readonly state: { configuration: { voters: PeerId[]; settings: Uint8Array }; session: unknown }
  readonly members: Member[] = []
  readonly localStatus = {
    clusterId,
    isLost: false,
    hasBootstrapPeers: (members: readonly Member[]) => members.length === 2,
  }
  readonly guard: RebootstrapGuard
  readonly #parts: ClusterParts
  isAsking = false

  constructor({ isDurable = false, searchesFirst = false } = {}) {
    const settings = encodeSettings({ timing: lanTiming, algorithm: 'bully', voters: 3, isDurable })
    this.state = { configuration: { voters: ['a', 'b', 'c'], settings }, session: {} }
    const { election, state, localStatus } = this
    const hasCrashed = (peer: PeerId) => this.crashed.has(peer)
    const membership = { members: () => this.members, isAsking: () => this.isAsking }
    const connections = { hasCrashed }
    this.#parts = partsWith({ id: 'me', membership, election, state, localStatus, connections })
    this.guard = new RebootstrapGuard({ ...this.#parts, searchesFirst: () => searchesFirst })
  }

  /** Runs the loss detector. Returns the inputs that it queued, and `status` if that changed. */
  asked(): string[] {
    const { context } = this.#parts
    lossDetector(this.#parts).work?.(0)
    const asked: string[] = []
    for (let next = context.next(); next; next = context.next()) asked.push(next.input.type)
    return context.takeStatusChange() ? [...asked, 'status'] : asked
  }
}
