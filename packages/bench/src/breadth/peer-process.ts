/**
 * One peer of the breadth benchmark. It plays a scenario on request, or only measures its own start.
 * Usage: `peer-process.ts SETUP`, as JSON.
 */
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { report } from '@quorate/test-support/processes/parent'
import { createPeer } from 'quorate'
import { startMeter } from './meter.ts'
import type { Message, Request, Setup } from './protocol.ts'
import { type Stage, Usage, type Work } from './scenario.ts'
import { scenarios } from './scenarios/all.ts'

const { options, directory = '', home = import.meta.url }: Setup = JSON.parse(process.argv[2] ?? '')
const logger = { debug() {}, info() {}, warn() {}, error: console.error }
const endStart = await startMeter()
const peer = await createPeer({ ...options, logger })
report<Message>({ type: 'open', address: peer.address })
await peer.ready()
await peer.state.sync()
process.on('message', async (request: Request) => {
  if (request.type !== 'play') return
  await scenarios.find(({ name }) => name === request.scenario)?.play(stageOf(request))
  report<Message>({ type: 'played' })
})
report<Message>({ type: 'ready', isLeader: peer.leader?.id === peer.id, reading: await endStart() })

/** Resolves when all peers have sent such a message. */
async function meet(message: Message) {
  report(message)
  await once(process, 'message')
}

function stageOf({ role, n, id, isProfiled }: Request & { type: 'play' }): Stage {
  const children = new Usage()
  const step = async (label, growth, work: Work, maxStallMs?: number) => {
    await peer.state.sync()
    await meet({ type: 'step', label, growth, maxStallMs })
    Object.assign(children, new Usage())
    const end = await startMeter(isProfiled && label !== undefined)
    const parts = typeof work === 'function' ? { app: work } : work
    await (parts[role] ?? parts.all)?.()
    await meet({ type: 'done' })
    const own = await end()
    const cpuMs = own.cpuMs + children.cpuMs
    const stallMs = Math.max(own.stallMs, children.stallMs)
    report<Message>({ type: 'measured', reading: { ...own, cpuMs, stallMs } })
  }
  const prepare = (work: Work) => step(undefined, undefined, work)
  return { peer, options, n, id, directory, require: createRequire(home), children, step, prepare }
}
