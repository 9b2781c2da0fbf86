/** The sessions of holders that end without closing them (S1, S7, Z4). */
import { JuteReader, JuteWriter, opcodes } from '@quorate/zookeeper'
import { LeaseEnds } from '../../checkers/zookeeper/lease-ends.ts'
import { dispatch } from '../../process-run.ts'
import { Gateways } from '../../zookeeper/gateways.ts'
import type { Scenario } from '../scenario.ts'
import { has } from './orphaned-keys.ts'

/** Without power the machine refuses no connection, so only the timeout can end the session. */
export const holderLosesPowerAndDisk: Scenario = {
  name: 'a holder loses power and its disk, and its session expires',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const [holder] = others
    script.done(script.lock(holder, '/e/lock'))
    holder.crash({ losesPower: true })
    script.loseDisk(holder)
    script.run(2_000)
    script.conclude()
    script.check(!has(script, leader, '/e/lock'), 'the lock is free')
  },
}

/** The restarted follower has received no frame from the holder. Guards `latestBootOf`. */
export const crashSeenByRestartedVoter: Scenario = {
  name: 'a restarted voter has evidence of the crash of a holder',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const [holder, restarted] = others
    script.crash(restarted)
    restarted.start()
    script.settle()
    script.done(script.lock(holder, '/e/lock'))
    script.run(500)
    script.crash(holder)
    script.run(1_000)
    const isFree = !has(script, leader, '/e/lock')
    script.conclude()
    script.check(isFree, 'the lock was free long before the session timeout')
  },
}

/**
 * An event is due at a ZooKeeper client that has been silent for over half of its timeout. If the gateway
 * sent it, the client would count on its session for longer than the lease lasts (Z4). Guards
 * `mayWrite` in zookeeper/src/connections/liveness.ts.
 */
export const eventForSilentClient: Scenario = {
  name: 'a silent ZooKeeper client gets no event late in its lease',
  run: (begin) => {
    const timeoutMs = 3_000
    const script = begin()
    const { simulation } = script
    const leases = new LeaseEnds(simulation)
    const gateways = new Gateways(simulation, leases)
    // The other checkers do not model leases.
    simulation.unwatchAll(['Z3', 'Z4'])
    simulation.watch(leases, gateways)
    const { leader } = script.bootstrap()
    let lease = 0
    let isClosed = false
    const socket = gateways.connect(script.runOf(leader), {
      onBytes: (bytes, writtenAt) => {
        // The first reply has the session id after its length, version and timeout.
        lease ||= Number(new JuteReader(bytes.subarray(12)).long())
        leases.onWritten(lease, writtenAt)
      },
      onClosed: () => {
        isClosed = true
      },
    })
    const out = new JuteWriter()
    out.frame(() => out.int(0).long(0n).int(timeoutMs).long(0n).buffer(new Uint8Array(16)))
    socket.send(out.take())
    script.until('the client has a session', () => lease > 0, 1_000)
    out.frame(() => out.int(1).int(opcodes.exists).text('/a').bool(true))
    socket.send(out.take())
    script.run(0.6 * timeoutMs)
    const operation = { type: 'set', path: '/a', value: Uint8Array.of(1) } as const
    dispatch(script.runOf(leader), { type: 'operate', operations: [{ id: 1, operation }] })
    script.run(timeoutMs)
    script.check(has(script, leader, '/a') && isClosed, 'the key is set and the lease has ended')
  },
}
