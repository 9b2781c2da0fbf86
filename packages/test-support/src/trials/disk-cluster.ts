/**
 * Three peers with disk storage in separate processes, and a record of the writes acknowledged
 * under load. Tests kill them or fill their disks, and then check that nothing is missing.
 */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import type { PeerOptions } from 'quorate'
import { bytes, text, uniqueCluster } from '../peers.ts'
import { PeerProcess } from '../processes/peer-process.ts'
import { until, within } from '../until.ts'

/** After all peers restart, an election timeout and a session timeout may pass. */
export const restartLimitMs = 20_000

export interface Children {
  readonly names: readonly string[]
}

/** A cluster of three on disk. */
export class Trio {
  readonly cluster = uniqueCluster('disk')
  readonly root = mkdtempSync(join(tmpdir(), 'quorate-storage-'))
  readonly peers: PeerProcess[] = []
  /** The acknowledged keys. Each key is written once. */
  readonly acknowledged = new Set<string>()
  #written = 0

  options(place: number): PeerOptions {
    return {
      cluster: this.cluster,
      name: `p${place}`,
      bootstrap: { expect: 3 },
      storage: { directory: join(this.root, `p${place}`) },
    }
  }

  /** `enter` is a command prefix; see `PeerProcess`. */
  async spawn(place: number, enter?: readonly string[]): Promise<PeerProcess> {
    const peer = await PeerProcess.start(this.options(place), enter)
    this.peers[place] = peer
    return peer
  }

  async start(...places: readonly number[]): Promise<void> {
    await Promise.all(places.map((place) => this.spawn(place)))
    await this.ready()
  }

  async ready(): Promise<void> {
    const ready = Promise.all(this.peers.map((peer) => peer.ask('ready')))
    await within('all are ready', ready, restartLimitMs)
  }

  /** Writes sequentially at every peer, until the peer exits or the returned function is called. */
  load(): () => Promise<void> {
    let hasEnded = false
    const writers = this.peers.map(async (peer) => {
      while (!hasEnded) {
        const name = String(this.#written++)
        try {
          await peer.ask('state.create', `/written/${name}`, bytes(name))
        } catch (error) {
          if ((error as { code?: string }).code !== 'ERR_QUORATE_DISK_FULL') return
          // A refusal comes at once, so an unpaced writer would take a whole core.
          await delay(10)
          continue
        }
        this.acknowledged.add(name)
      }
    })
    return async () => {
      hasEnded = true
      await Promise.all(writers)
    }
  }

  async acknowledges(more: number): Promise<void> {
    const { size } = this.acknowledged
    await until(
      'writes are acknowledged',
      () => this.acknowledged.size >= size + more,
      restartLimitMs,
    )
  }

  /** Asserts that every peer has every acknowledged key. */
  async hasAll(): Promise<void> {
    for (const peer of this.peers) {
      const { names } = await peer.ask<Children>('state.children', '/written')
      const missing = [...this.acknowledged.difference(new Set(names))]
      assert.deepEqual(missing, [], `at ${peer.name}`)
    }
    const [name = ''] = this.acknowledged
    const read = await this.peers[0]?.ask<{ value: Uint8Array }>('state.get', `/written/${name}`)
    assert.equal(text(read?.value), name)
  }

  peer(place: number): PeerProcess {
    return this.peers[place] as PeerProcess
  }

  ids(): string[] {
    return this.peers.map(({ id }) => id)
  }

  async remove(): Promise<void> {
    await Promise.all(this.peers.map((peer) => peer.kill()))
    rmSync(this.root, { recursive: true, force: true })
  }
}
