/** L6: a peer reports a contradiction only if a disk went back, lost writes or was cloned. */
import type { Observer } from '../../observe/observer.ts'

interface Watched {
  readonly peers: readonly { readonly hasUnsoundDisk: boolean }[]
  report(invariant: 'L6', text: string): void
}

export function falseAlarms(simulation: Watched): Observer {
  return {
    onNotice({ name }, notice) {
      if (notice.type !== 'mark' || notice.mark !== 'history-contradicted') return
      if (simulation.peers.some((peer) => peer.hasUnsoundDisk)) return
      simulation.report('L6', `${name} reports another history, but every disk has kept its data`)
    },
  }
}
