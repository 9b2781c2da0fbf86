/** Finds the peers that others refuse because a disk went back in time. They explain other findings. */
import { refusalsOf } from '@quorate/inspect'
import type { Examination } from '../examination.ts'
import type { Named, Problem } from '../findings.ts'

export function checkRefusals({ answered }: Examination): Problem[] {
  return refusalsOf(answered).map(({ peer, problem, remedy }) => ({
    peers: [peer],
    problem,
    remedy,
  }))
}

/** A refused or dead peer answers no probe and gets no log, which would look like a firewall or a slow copy. */
export function without(
  examination: Examination,
  isLeftOut: (peer: Named) => boolean,
): Examination {
  return {
    ...examination,
    peers: examination.peers.filter(({ peer }) => !isLeftOut(peer)),
    answered: examination.answered.filter(({ peer }) => !isLeftOut(peer)),
  }
}
