/**
 * L3: copies at the same log index have the same state. Every copy makes the changes that the
 * committed log prescribes, batch by batch, and digests at the same index are equal. S1: an
 * ephemeral key exists exactly as long as its session, unless it was deleted. At the end, all
 * copies hold the same tree.
 */

import type { ClusterNotice } from '@quorate/cluster'
import type { ChangeBatch } from '@quorate/replicated-state'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import { describeBatch, textOf } from '../../workload/history.ts'
import type { Oracle } from '../oracle.ts'

/** A digest is taken at every index that is a multiple of this. */
const digestEvery = 16

interface Seen {
  /** Batches and snapshot revisions that the copy has reported and that are not yet compared. */
  readonly told: (ChangeBatch | number)[]
  revision: number
  appliedIndex: number
}

export class EqualCopies implements Observer {
  readonly #simulation: Simulation
  readonly #oracle: Oracle
  readonly #seen = new Map<ProcessRun, Seen>()
  readonly #digests = new Map<number, { readonly digest: string; readonly by: string }>()

  constructor(simulation: Simulation, oracle: Oracle) {
    this.#simulation = simulation
    this.#oracle = oracle
  }

  readonly onStart = (run: ProcessRun): void => {
    const { tree } = run.host.cluster.state
    this.#seen.set(run, { told: [], revision: tree.revision, appliedIndex: 0 })
  }

  readonly onEnd = (run: ProcessRun): void => {
    this.#seen.delete(run)
  }

  readonly onNotice = (run: ProcessRun, notice: ClusterNotice): void => {
    const seen = this.#seen.get(run)
    if (seen === undefined) return
    if (notice.type === 'applied') seen.told.push(notice.batch)
    if (notice.type === 'installed') seen.told.push(notice.revision)
  }

  readonly onStep = (run: ProcessRun): void => {
    const seen = this.#seen.get(run)
    if (seen === undefined) return
    for (const reported of seen.told.splice(0)) {
      if (typeof reported === 'number') seen.revision = reported
      else this.#compare(run, seen, reported)
    }
    const { state } = run.host.cluster
    if (state.appliedIndex === seen.appliedIndex) return
    seen.appliedIndex = state.appliedIndex
    this.#checkSessionsKeys(run)
    // `Excerpts` compares an excerpt.
    if (state.appliedIndex % digestEvery === 0 && !state.replica.isExcerpt) this.#compareDigest(run)
  }

  readonly onVerdict = (): void => {
    for (const run of this.#simulation.runs()) {
      this.#compareDigest(run)
      this.#compareTree(run)
    }
  }

  #compare(run: ProcessRun, seen: Seen, batch: ChangeBatch): void {
    if (batch.revision !== Math.max(seen.revision, this.#oracle.base) + 1) {
      const text = `${run.name} applies revision ${batch.revision} after ${seen.revision}`
      this.#simulation.report('L3', text)
    }
    seen.revision = batch.revision
    const expected = this.#oracle.at(batch.revision)
    const said = describeBatch(batch)
    if (expected !== undefined && describeBatch(expected.batch) === said) return
    const log = expected === undefined ? 'nothing' : describeBatch(expected.batch)
    this.#simulation.report('L3', `${run.name} applies ${said}; the log says ${log}`)
  }

  /** Checks that the copy's ephemeral keys and its sessions refer to each other. */
  #checkSessionsKeys(run: ProcessRun): void {
    const { tree, sessions } = run.host.cluster.state
    let owned = 0
    for (const session of sessions.alive()) {
      for (const path of session.keys) {
        owned++
        if (tree.get(path)?.owner === session.handle) continue
        const text = `${path} of session ${session.handle} has vanished at ${run.name}`
        this.#simulation.report('S1', text)
      }
    }
    for (const path of this.#oracle.paths) {
      const owner = tree.get(path)?.owner
      if (owner === undefined) continue
      owned--
      if (sessions.get(owner) !== undefined) continue
      const text = `${path} outlives its session ${owner} at ${run.name}`
      this.#simulation.report('S1', text)
    }
    if (owned !== 0) {
      this.#simulation.report(
        'S1',
        `${run.name} has ${owned} keys in a session but not in its tree`,
      )
    }
  }

  #compareDigest(run: ProcessRun): void {
    const { state } = run.host.cluster
    const digest = hashOf(state.digest())
    const known = this.#digests.get(state.appliedIndex)
    if (known === undefined) this.#digests.set(state.appliedIndex, { digest, by: run.name })
    else if (known.digest !== digest) {
      const text = `${run.name} and ${known.by} have different states`
      this.#simulation.report('L3', `${text} after entry ${state.appliedIndex}`)
    }
  }

  /** Skips a copy that lags: its state is older, not wrong, and L4 checks what it lacks. */
  #compareTree(run: ProcessRun): void {
    const { tree, appliedIndex } = run.host.cluster.state
    if (appliedIndex !== this.#oracle.index) return
    if (tree.revision !== this.#oracle.revision) {
      const text = `${run.name} ends at revision ${tree.revision}`
      this.#simulation.report('L3', `${text}, but the log is at ${this.#oracle.revision}`)
      return
    }
    for (const path of this.#oracle.paths) {
      const expected = this.#oracle.keys.get(path)
      const key = tree.get(path)
      const isEqual =
        key?.version === expected?.version &&
        key?.revision === expected?.revision &&
        key?.owner === expected?.owner &&
        key?.expiresAt === expected?.expiresAt &&
        textOf(key?.value ?? noBytes) === textOf(expected?.value ?? noBytes)
      if (!isEqual) this.#simulation.report('L3', `${run.name} differs from the log at ${path}`)
    }
  }
}

const noBytes = new Uint8Array(0)

/** Two 32-bit FNV-1a hashes: enough to tell states apart that are not made to collide. */
function hashOf(bytes: Uint8Array): string {
  let a = 0x811c9dc5
  let b = 0x01234567
  for (const byte of bytes) {
    a = Math.imul(a ^ byte, 0x01000193)
    b = Math.imul(b ^ byte, 0x01000199)
  }
  return `${bytes.length}-${a >>> 0}-${b >>> 0}`
}
