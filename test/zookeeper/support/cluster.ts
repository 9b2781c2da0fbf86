/** Three `quorate serve --zookeeper` processes on loopback. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { commandFile } from '@quorate/test-support/command-file'
import { uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { freePorts, Program } from './programs.ts'
import { fourLetters } from './raw-client.ts'

export class Cluster {
  readonly peers: Program[] = []
  /** Where clients connect, in the order of the peers. */
  addresses: string[] = []
  readonly #name = uniqueCluster('zookeeper')
  #seeds: string[] = []
  #directory = ''
  #flags: string[] = []

  /** Starts before the tests of the enclosing `describe`, and stops after them. */
  static forSuite(flags = (): string[] => []): Cluster {
    const cluster = new Cluster()
    before(() => cluster.#start(flags()))
    after(() => cluster.#stop())
    return cluster
  }

  /** Starts a peer from its directory, and waits until it has a session. */
  async startPeer(index: number): Promise<void> {
    const peer = new Program(process.execPath, [
      ...[commandFile, 'serve', '-c', this.#name, '--json', '--bootstrap', '3'],
      ...['--listen', `${this.#seeds[index]}`, '--seeds', this.#seeds.join()],
      ...['--data', join(this.#directory, `${index}`), '--zookeeper', `${this.addresses[index]}`],
      ...this.#flags,
    ])
    this.peers[index] = peer
    await peer.line(/"event":"ready"/)
  }

  /** Runs the `quorate` command against this cluster. */
  async command(...args: string[]): Promise<{ code: number | null; output: string }> {
    const flags = ['-c', this.#name, '--seeds', this.#seeds.join(), '--no-lan', '--timeout', '60s']
    const program = new Program(process.execPath, [commandFile, ...args, ...flags])
    return { code: await program.exitCode, output: program.output }
  }

  async leader(): Promise<number> {
    const find = async () => {
      const reports = await Promise.all(this.addresses.map((at) => fourLetters(at, 'srvr')))
      const index = reports.findIndex((report) => report.includes('Mode: leader'))
      return index >= 0 && { index }
    }
    return (await until('a peer leads', find, 30_000)).index
  }

  async #start(flags: string[]): Promise<void> {
    this.#flags = flags
    this.#directory = mkdtempSync(join(tmpdir(), 'quorate-zookeeper-'))
    const addresses = (await freePorts(6)).map((port) => `127.0.0.1:${port}`)
    this.#seeds = addresses.slice(0, 3)
    this.addresses = addresses.slice(3)
    await Promise.all([0, 1, 2].map((index) => this.startPeer(index)))
  }

  async #stop(): Promise<void> {
    await Promise.all(this.peers.map((peer) => peer.kill()))
    rmSync(this.#directory, { recursive: true, force: true })
  }
}
