/** What each device of the soak runs: the program of "Run on a LAN", with writes and a lock. */
import { randomUUID } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { report } from '@quorate/test-support/processes/parent'
import { createPeer, type PeerOptions } from 'quorate'
import { lock } from 'quorate/recipes'
import type { Hold } from './history.ts'

export type Message =
  /** `at`: when the write began. */
  | {
      readonly type: 'wrote'
      readonly at: number
      readonly path: string
      readonly voters: readonly string[]
    }
  | { readonly type: 'held'; readonly hold: Hold }
  | { readonly type: 'logged'; readonly text: string }
  | { readonly type: 'missing'; readonly paths: readonly string[] }

/** Asks which of these keys the device lacks. */
export type Request = readonly string[]

/** A holder releases the lock after this long, so that faults also meet hand-overs. */
const holdMs = 20_000

const ignore = (): undefined => undefined
const log = (fields: { err?: Error; leader?: string; status?: string }, text: string): void => {
  const detail = fields.err?.message ?? fields.leader ?? fields.status ?? ''
  report<Message>({ type: 'logged', text: `${text} ${detail}` })
}
const logger = { debug: ignore, info: log, warn: log, error: log }
const peer = await createPeer({ ...(JSON.parse(process.argv[2] ?? '') as PeerOptions), logger })

process.on('message', (paths: Request) => {
  const missing = paths.filter((path) => peer.state.local.get(path) === undefined)
  report<Message>({ type: 'missing', paths: missing })
})
await peer.ready()
await Promise.all([write(), hold()])

async function write(): Promise<never> {
  for (; ; await delay(500)) {
    const [at, path] = [monotonicMs(), `/written/${randomUUID()}`]
    if ((await peer.state.text.create(path, peer.name).catch(ignore)) === undefined) continue
    report<Message>({ type: 'wrote', at, path, voters: peer.quorum.voters.map(({ name }) => name) })
  }
}

async function hold(): Promise<never> {
  for (; ; await delay(100)) {
    const held = await lock(peer, 'job').acquire().catch(ignore)
    const from = monotonicMs()
    // Read the clock before `isHeld`, so that a pause between the two cannot lengthen the hold.
    for (let to = from; held?.isHeld === true && to < from + holdMs; to = monotonicMs()) {
      report<Message>({
        type: 'held',
        hold: { device: peer.name, from, to, token: held.fencingToken },
      })
      await delay(50)
    }
    await held?.release().catch(ignore)
  }
}
