/** Reads a stopped server's nodes: its latest snapshot, and every transaction that it logged after it. */
import { setImmediate } from 'node:timers/promises'
import { MalformedError } from '@quorate/zookeeper'
import { exitCodes, Failure } from '../../failure.ts'
import { configPath, curatorWarningsOfFiles } from '../server-list.ts'
import { type Reading, type Source, shownZxid } from '../source.ts'
import { decompressed } from './compression.ts'
import { damaged } from './damage.ts'
import { type Digest, matchesDigest } from './digest.ts'
import { type Bytes, FileBytes } from './file-bytes.ts'
import { LargestRequests } from './largest-requests.ts'
import { changedFile, type DataFile, listFiles } from './listing.ts'
import { readLog } from './log.ts'
import { Replay } from './replay.ts'
import { readSnapshot, type Snapshot } from './snapshot.ts'
import { decodeTransaction, type Transaction, zxidOf } from './transaction.ts'

export interface DirectoryOptions {
  readonly dataDir: string
  readonly logDir?: string | undefined
  /** Whether the logs may be missing, or end before the snapshot. */
  readonly mayLackLogs?: boolean | undefined
  readonly ignoresDigest?: boolean | undefined
  readonly subtree?: string | undefined
}

const mib = 2 ** 20

/** The tree as of one transaction. */
interface Position {
  readonly zxid: bigint
  readonly digest: Digest | undefined
}

/** @throws Failure if the files are damaged, incomplete or still being written */
export async function readDirectory(options: DirectoryOptions, reading: Reading): Promise<Source> {
  const { dataDir, logDir = dataDir } = options
  const list = () => Promise.all([listFiles(dataDir, 'snapshot'), listFiles(logDir, 'log')])
  const [snapshots, logs] = await list()
  const findChange = async () => changedFile([...snapshots, ...logs], (await list()).flat())
  if (snapshots.length + logs.length === 0) {
    const text = `${dataDir} has no snapshot and no transaction log; name the dataDir of zoo.cfg`
    throw new Failure(exitCodes.usage, text)
  }
  const reader = new DirectoryReader(options, reading)
  // The files of a running server can look damaged, so a change is the better explanation.
  const read = await reader.read(snapshots, logs).finally(async () => {
    const file = await findChange()
    if (file === undefined) return
    const text = `${file} changed while it was read; stop ZooKeeper first. Nothing has changed`
    throw new Failure(exitCodes.refused, text)
  })
  return { ...read, findChange }
}

class DirectoryReader {
  readonly #options: DirectoryOptions
  readonly #reading: Reading
  readonly #warnings: string[] = []
  readonly #requests: LargestRequests

  constructor(options: DirectoryOptions, reading: Reading) {
    this.#options = options
    this.#reading = reading
    this.#requests = new LargestRequests(options.subtree)
  }

  async read(snapshots: DataFile[], logs: DataFile[]): Promise<Omit<Source, 'findChange'>> {
    const { zxid, snapshot } = await this.#latestSnapshot(snapshots)
    const replay = new Replay(snapshot)
    // A leader names its first snapshot after the new epoch, and the digest after the last transaction.
    const isExact = snapshot?.digest?.zxid === zxid && zxid > 0n
    const start = { zxid, digest: isExact ? snapshot.digest : undefined }
    const end = await this.#replay(replay, start, logs, snapshot === undefined)
    for (const needed of [snapshot?.latestZxid ?? 0n, snapshots.at(-1)?.zxid ?? 0n]) {
      if (needed <= end.zxid) continue
      const zxids = `zxid ${shownZxid(needed)}, but the logs end at ${shownZxid(end.zxid)}`
      throw damaged(`transactions are missing: the latest snapshot has reached ${zxids}`)
    }
    const path = replay.findInconsistency()
    if (path !== undefined) {
      throw damaged(`transactions are missing: the snapshot and the logs disagree about ${path}`)
    }
    this.#checkDigest(replay, end)
    const { nodes, sessions } = replay
    this.#warnings.push(...curatorWarningsOfFiles(nodes.get(configPath)?.data, end.zxid))
    return { nodes, sessions, zxid: end.zxid, warnings: this.#warnings, requests: this.#requests }
  }

  async #latestSnapshot(files: DataFile[]): Promise<{ zxid: bigint; snapshot?: Snapshot }> {
    for (const file of files.toReversed()) {
      const snapshot = await this.#readSnapshot(file)
      if (snapshot !== undefined) return { zxid: file.zxid, snapshot }
      this.#warnings.push(`${file.path} is unfinished, so older files were read instead`)
    }
    if (files.length > 0) throw damaged(`${files.at(-1)?.path} is cut short`)
    // ZooKeeper 3.4 writes its first snapshot only after many transactions.
    return { zxid: 0n }
  }

  async #readSnapshot({ path }: DataFile): Promise<Snapshot | undefined> {
    const file = new FileBytes(path)
    let readBytes = 0
    const stored: Bytes = {
      length: file.length,
      subarray: (start, end) => {
        readBytes = start
        return file.subarray(start, end)
      },
    }
    const report = () => this.#report('Reading the snapshot', readBytes, file.length)
    const content = (async function* () {
      for await (const piece of decompressed(path, stored)) {
        await report()
        yield piece
      }
    })()
    try {
      return await readSnapshot(path, content)
    } finally {
      await content.return()
      file.close()
    }
  }

  /** Yields the records of the logs in batches of about 1 MiB. */
  async *#recordsOf(logs: readonly DataFile[]): AsyncGenerator<[DataFile, Buffer[]]> {
    const totalBytes = logs.reduce((sum, { size }) => sum + size, 0)
    let doneBytes = 0
    for (const file of logs) {
      const bytes = new FileBytes(file.path)
      try {
        const log = readLog(file.path, bytes)
        let [batch, batchAt]: [Buffer[], number] = [[], 0]
        for (const record of log.records) {
          batch.push(record)
          if (log.readBytes - batchAt < mib) continue
          yield [file, batch]
          ;[batch, batchAt] = [[], log.readBytes]
          await this.#report('Reading the logs', doneBytes + batchAt, totalBytes)
        }
        yield [file, batch]
        if (log.isTorn) this.#warnings.push(tornWarning(file))
      } finally {
        bytes.close()
      }
      doneBytes += file.size
      await this.#report('Reading the logs', doneBytes, totalBytes)
    }
  }

  /** Shows the progress, and lets an interrupt through. */
  async #report(what: string, doneBytes: number, totalBytes: number): Promise<void> {
    const { progress, signal } = this.#reading
    progress(what, Math.ceil(doneBytes / mib), Math.max(Math.ceil(totalBytes / mib), 1), 'MiB')
    await setImmediate()
    signal.throwIfAborted()
  }

  async #replay(replay: Replay, start: Position, logs: DataFile[], lacksSnapshot: boolean) {
    const first = logs.findLastIndex(({ zxid }) => zxid <= start.zxid)
    const needed = logs.slice(Math.max(first, 0))
    let position = start
    let lastLogged: bigint | undefined
    for await (const [file, records] of this.#recordsOf(needed)) {
      for (const record of records) {
        const zxid = zxidOf(record)
        if (lacksSnapshot && lastLogged === undefined) requireFirst(zxid, file)
        lastLogged = zxid
        if (zxid <= position.zxid) {
          this.#requests.addEarlier(record)
          continue
        }
        requireNext(position.zxid, zxid, file)
        const transaction = decoded(record, file)
        this.#requests.add(transaction)
        replay.apply(transaction)
        position = transaction
      }
    }
    if (position === start) this.#requireLogs(start.zxid, lastLogged, lacksSnapshot)
    return position
  }

  /** Logs that were left in another directory would be lost without a trace. */
  #requireLogs(snapshotZxid: bigint, lastLogged: bigint | undefined, lacksSnapshot: boolean): void {
    const { dataDir, logDir = dataDir, mayLackLogs } = this.#options
    if (lacksSnapshot) throw damaged(`${dataDir} has no snapshot, and the logs are empty`)
    const beginsEpoch = counterOf(snapshotZxid) === 0n
    if (lastLogged === snapshotZxid || (lastLogged !== undefined && beginsEpoch)) return
    const problem = `${logDir} has no transaction log that reaches the snapshot of zxid ${shownZxid(snapshotZxid)}`
    if (mayLackLogs) return void this.#warnings.push(`${problem}, so later writes are not copied`)
    const remedy =
      'if zoo.cfg has a dataLogDir, pass it as --log-dir. To import the snapshot without later writes, pass --snapshot-only'
    throw damaged(problem, remedy)
  }

  #checkDigest({ nodes }: Replay, { zxid, digest }: Position): void {
    if (digest === undefined) return
    const matches = matchesDigest(nodes, digest)
    if (matches === undefined) {
      this.#warnings.push(
        `the digest has the unknown version ${digest.version}, and was not checked`,
      )
    }
    if (matches !== false) return
    const problem = `the nodes do not match the digest that ZooKeeper recorded at zxid ${shownZxid(zxid)}`
    if (this.#options.ignoresDigest) return void this.#warnings.push(problem)
    const remedy =
      "a log may be missing. Use another server's directory, or pass --ignore-digest if ZooKeeper itself reports this mismatch"
    throw damaged(problem, remedy)
  }
}

function tornWarning({ path }: DataFile): string {
  return `${path} ends in an incomplete transaction, which was left out. A crash leaves such an end, but so does an incomplete copy of the file`
}

/** A zxid is an epoch and a counter of 32 bits each. An ensemble's counter starts again in each epoch. */
function counterOf(zxid: bigint): bigint {
  return zxid & 0xffff_ffffn
}

function requireNext(last: bigint, zxid: bigint, file: DataFile): void {
  if (zxid === last + 1n || (zxid >> 32n > last >> 32n && counterOf(zxid) <= 1n)) return
  const gap = `after zxid ${shownZxid(last)}, ${file.path} goes on with ${shownZxid(zxid)}`
  throw damaged(`transactions are missing: ${gap}`)
}

function requireFirst(zxid: bigint, file: DataFile): void {
  if (zxid === 1n || zxid === 0x1_0000_0001n) return
  const problem = `there is no snapshot, and ${file.path} does not begin with the first transaction`
  throw damaged(problem, 'name the dataDir of zoo.cfg, and pass its dataLogDir as --log-dir')
}

function decoded(record: Buffer, file: DataFile): Transaction {
  try {
    return decodeTransaction(record)
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error
    const which = `transaction ${shownZxid(zxidOf(record))} in ${file.path}`
    throw damaged(`${which} is not supported: ${error.message}`)
  }
}
