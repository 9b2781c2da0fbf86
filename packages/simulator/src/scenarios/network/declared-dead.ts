/** A live member that the others have declared dead (M4). */
import type { Scenario } from '../scenario.ts'

/**
 * After a partition, buffered frames would still report the suspicion, and refuting that would be
 * enough. A restarted member hears only of its death. Guards `refute` in membership/src/view/view.ts.
 */
export const declaredDead: Scenario = {
  name: 'a restarted member refutes the report of its death',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const [member] = others
    script.crash(member)
    script.run(5_000)
    const known = script.of(leader).membership.get(member.id)
    script.check(known?.status === 'dead', 'the leader has declared it dead')
    member.start()
    script.conclude()
  },
}
