/**
 * The option `releaseOnExit`. In the process's `exit` listener, each peer first gives up all that it
 * holds. It then tells each voter in the last frame of a link. That frame counts when the kernel closes
 * the link, so the application's work does not overlap with the next holder's.
 *
 * No signal is aborted there, because its listeners could start new work or change the exit code.
 */
import { writeSync } from 'node:fs'
import {
  endsBeforeLinks,
  hasBusyThread,
  type PendingWork,
  pendingWork,
  watchPendingWork,
} from '@quorate/runtime'
import type { HostFactory, PeerHost } from '../contract/peer-host.ts'
import { stoppedError } from '../model/errors.ts'
import { guardedLogger, type Logger } from '../reporting/logger.ts'
import { stderrLogger } from '../reporting/stderr-logger.ts'
import { isExiting } from '../worker/main/before-exit.ts'
import { ownThreads } from '../worker/main/own-threads.ts'

interface ReleaseOptions {
  readonly logger: Logger
  readonly worker: boolean
  readonly transport: string
}

interface Releasing extends ReleaseOptions {
  readonly host: PeerHost
  readonly stopPeer: () => void
}

const peers = new Set<Releasing>()

/** Returns a factory whose host is released when the process exits, until `ended` resolves. */
export function releasedOnExit(
  createHost: HostFactory,
  { logger, worker, transport }: ReleaseOptions,
  ended: Promise<void>,
): HostFactory {
  if (!worker) watchPendingWork(ownThreads)
  return (notify) => {
    const host = createHost(notify)
    const stopPeer = () => notify({ type: 'fatal', error: stoppedError() })
    const peer = { host, logger, worker, transport, stopPeer }
    if (peers.size === 0) process.on('exit', onExit)
    peers.add(peer)
    void ended.then(() => {
      peers.delete(peer)
      if (peers.size === 0) process.off('exit', onExit)
    })
    return host
  }
}

function onExit(): void {
  if (!isExiting()) return
  for (const { host } of peers) host.exit()
  // A peer in a thread sends no notice, so it needs no search.
  const work = peers.values().every(({ worker }) => worker) ? 'unknown' : pendingWork(ownThreads)
  for (const peer of peers) {
    try {
      // The process goes on if a later listener throws and the caller of `process.exit()` catches it.
      peer.host.clock.soon(peer.stopPeer)
      const isTold = endsBeforeLinks(work) && peer.host.announceExit()
      if (!isTold) warn(peer, refusalText(peer, work))
      else if (hasBusyThread(ownThreads)) warn(peer, busyText)
    } catch {
      // An error, such as a listener's, would change the exit code and skip the later listeners.
    }
  }
}

const busyText =
  'releaseOnExit frees no locks until a busy worker thread has stopped; if it is in a long native call, they wait for the session timeout'

function refusalText(peer: Releasing, work: PendingWork): string {
  return `releaseOnExit frees no locks, because ${reasonOf(peer, work)}; they wait for crash evidence or the session timeout`
}

function reasonOf({ worker, transport }: Releasing, work: PendingWork): string {
  if (worker) return "with worker: true the links close before the process's last file write"
  if (transport === 'quic') return "it needs TCP links, and the transport is 'quic'"
  if (process.platform === 'win32') return 'Windows resets the links of a process that has ended'
  if (work === 'unknown') return 'this runtime or thread cannot tell whether a child process runs'
  if (work === 'a child process') return 'the process exits with a child process pending'
  if (!endsBeforeLinks(work)) return 'with UV_USE_IO_URING a file write can outlive the process'
  return 'too few voters can see a direct TCP link of this peer close'
}

function warn({ host, logger }: Releasing, text: string): void {
  guardedLogger(logger).warn({ peer: host.name }, text)
  // An asynchronous logger never writes its line.
  if (logger !== stderrLogger) writeSync(2, `Warning: ${host.name}: ${text}\n`)
}
