/**
 * The context of a chaos process: its peer, its settings and the runner's commands. The process is
 * not told when it is stopped, killed or cut off.
 */
import process from 'node:process'
import { createPeer } from '@quorate/test-support/peers'
import type { Peer } from 'quorate'
import type { Command, Phase, ProcessSettings, StatusMessage } from './commands.ts'

export interface ProcessContext<Reported> {
  readonly peer: Peer
  readonly made: ProcessSettings
  readonly report: (reported: Reported) => void
  /** Like `report`, but resolves once the report is sent, so that a later kill cannot lose it. */
  readonly reportAndWait: (reported: Reported) => Promise<void>
  /** Each signal aborts when its phase begins. After `stop`, other peers may no longer answer. */
  readonly phases: Readonly<Record<Phase, AbortSignal>>
  readonly isToStay: () => boolean
}

/** Runs `play`, which must return on `stop` or reject with the reason of that signal. */
export async function runProcess<Reported>(
  play: (processContext: ProcessContext<Reported>) => Promise<void>,
): Promise<void> {
  const made = JSON.parse(process.argv[2] ?? '{}') as ProcessSettings
  const report = (reported: Reported | StatusMessage) =>
    process.send?.(reported, undefined, undefined, () => {})
  const reportAndWait = (reported: Reported) =>
    new Promise<void>((resolve) => process.send?.(reported, undefined, undefined, () => resolve()))
  const ends = {
    rest: new AbortController(),
    sum: new AbortController(),
    stop: new AbortController(),
  }
  let isToStay = made.stays
  let siblings: readonly number[] = []
  process.once('disconnect', () => {
    for (const pid of siblings) wake(pid)
    process.exit()
  })
  process.on('message', (order: Command) => {
    if (order.type === 'siblings') siblings = order.pids
    else if (order.type === 'block') block(order.ms)
    else if (order.type === 'stay' || order.type === 'go') isToStay = order.type === 'stay'
    else ends[order.type].abort(new Error(`received the ${order.type} command`))
  })
  const { cluster, name, directory, expect, worker, host } = made
  const { listen, secret, seeds } = host ?? {}
  const peer = await createPeer({
    cluster,
    name,
    worker,
    bootstrap: { expect },
    storage: { directory },
    acceptRisks: ['temporary-storage'],
    ...(listen === undefined ? {} : { listen }),
    ...(secret === undefined ? {} : { secret }),
    ...(seeds === undefined ? {} : { discovery: { lan: false, seeds } }),
  })
  await peer.ready()
  report({ type: 'ready' })
  const { rest, sum, stop } = ends
  const signals = { rest: rest.signal, sum: sum.signal, stop: stop.signal }
  const context = { peer, made, report, reportAndWait, phases: signals, isToStay: () => isToStay }
  await play(context).catch((error) => {
    if (error !== stop.signal.reason) throw error
  })
  await peer.stop()
  report({ type: 'stopped' })
  process.channel?.unref()
}

/** Blocks the event loop. It does not spin, because other tests need the processor. */
export function block(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
}

function wake(pid: number): void {
  try {
    process.kill(pid, 'SIGCONT')
  } catch {
    // It has ended.
  }
}
