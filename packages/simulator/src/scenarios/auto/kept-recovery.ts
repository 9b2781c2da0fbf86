/** A cluster that loses its majority just after an operator has chosen it (A4). */
import { Stage } from '../../auto/stage.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'

/** Guards `appliesTo` in precedence.ts. Each recovery would stop for the cluster that it replaces. */
export const keptClusterRecovers: Scenario = {
  name: 'a cluster that an operator has just kept recovers from the loss of its majority',
  run: (begin) => {
    const stage = new Stage(begin, { replicas: 5, lagMs: 500 })
    const { script, replicas } = stage
    const voters = script.of(replicas[0] as SimulatedPeer).state.configuration?.voters ?? []
    const lost = replicas.filter(({ id }) => voters.includes(id)).slice(0, (voters.length >> 1) + 1)
    stage.keep(replicas.find((peer) => !lost.includes(peer)) as SimulatedPeer)
    for (const peer of lost) peer.crash({ losesPower: false })
    stage.delist(...lost)
    stage.expectHealing()
    script.check(script.marks('auto-recovered') === 1, 'one recovery was enough')
  },
}
