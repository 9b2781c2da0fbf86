/** A replacement peer joins and receives the whole state. */
import { isDeepStrictEqual } from 'node:util'
import type { View } from '../orders/view.ts'
import { type Fleet, latest } from './fleet.ts'
import { NotObserved } from './not-observed.ts'
import type { Stage } from './step.ts'
import type { WorkerProcess } from './worker-process.ts'
import { count } from './writes.ts'

export async function join({ fleet, screen, isSabotaged }: Stage): Promise<void> {
  const others = fleet.running
  screen.step('join', 'Start a replacement with only the cluster name. It finds the others.')
  const newcomer = isSabotaged ? fleet.start(undefined, 'another') : fleet.start()
  const since = newcomer.startedAt

  const ready = await fleet.observe('the replacement joins', () => newcomer.readyAt)
  screen.observed(ready - since, `${newcomer.name} has started, joined and caught up`)
  const everywhere = await fleet.observe("every peer's watch shows the replacement's key", () =>
    latest([...others, newcomer].map(({ here }) => here.get(newcomer.name))),
  )
  screen.observed(everywhere - since, "every peer's watch shows its key")

  const [its, theirs] = await viewsAtOneRevision(fleet, [newcomer, ...others.slice(0, 1)])
  if (!isDeepStrictEqual(its, theirs)) {
    throw new NotObserved("the replacement's copy equals a survivor's")
  }
  const size = `${count(its?.entries.length ?? 0)} keys at revision ${count(its?.revision ?? 0)}`
  screen.checked(`its copy is complete: ${size}, equal to a survivor's`)
}

/** A session that expires on a busy machine can change the keys between two answers. */
async function viewsAtOneRevision(fleet: Fleet, peers: readonly WorkerProcess[]): Promise<View[]> {
  for (;;) {
    const asked = Promise.all(peers.map((peer) => peer.ask({ type: 'view' })))
    const views = await fleet.answer('two peers return their copies', asked)
    if (views.every(({ revision }) => revision === views[0]?.revision)) return views
  }
}
