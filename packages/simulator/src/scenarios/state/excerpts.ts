/** A command that takes a lock gets excerpts instead of the log (replicated-state/src/learners/excerpt.ts). */
import { Excerpts } from '../../checkers/raft/excerpts.ts'
import { dispatch } from '../../process-run.ts'
import type { Scenario } from '../scenario.ts'

const folder = '/locks'

export const excerptOfLock: Scenario = {
  name: 'a learner with a scope sees all tickets of its lock, through a failover and a crash',
  run: (begin) => {
    const script = begin()
    const excerpts = new Excerpts(script.simulation, folder)
    script.simulation.watch(excerpts)
    const { leader, others } = script.bootstrap()
    const [holder, writer] = others
    script.checkWrite(writer, '/elsewhere')
    script.done(script.lock(holder, `${folder}/1`))
    const command = script.start({ hasBootstrap: false })
    const scope = [`${folder}/`]
    dispatch(script.runOf(command), { type: 'defer-log', isDeferred: false, scope })
    const copy = () => script.of(command).state.replica
    const tickets = () => copy().tree.children(folder).join()
    script.until('it has a session', () => script.runOf(command).host.isSessionHeld, 3_000)
    script.done(script.lock(command, `${folder}/2`))
    script.check(tickets() === '1,2', 'it sees the holder before its own ticket')
    script.crash(leader)
    script.failover(leader, 3_000)
    leader.start()
    script.done(script.lock(writer, `${folder}/3`), 3_000)
    script.until('it sees the next ticket', () => tickets() === '1,2,3', 3_000)
    script.crash(holder)
    script.until('it has the lock', () => tickets() === '2,3', 10_000)
    script.check(copy().isExcerpt && !copy().tree.has('/elsewhere'), 'it has only its scope')
    script.check(excerpts.compared >= 3, 'its excerpts were compared')
  },
}
