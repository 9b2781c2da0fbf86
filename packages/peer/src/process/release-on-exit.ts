/**
 * The option `releaseOnExit`. In the process's `exit` listener, each peer first gives up all that it
 * holds. It then tells the voters in a way that keeps the application's work from overlapping with the
 * next holder's: in the last frame of a link, or else in a datagram if no work is pending.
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

interface Releasing {
  readonly host: PeerHost
  readonly logger: Logger
  readonly stopPeer: () => void
}

const peers = new Set<Releasing>()

/** Call it before a peer's thread starts, whose id then shows whether other threads came earlier. */
export function watchBeforeThread(): void {
  watchPendingWork(ownThreads, true)
}

/** Returns a factory whose host is released when the process exits, until `ended` resolves. */
export function releasedOnExit(
  createHost: HostFactory,
  logger: Logger,
  ended: Promise<void>,
): HostFactory {
  watchPendingWork(ownThreads)
  return (notify) => {
    const host = createHost(notify)
    const peer = { host, logger, stopPeer: () => notify({ type: 'fatal', error: stoppedError() }) }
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
  const work = pendingWork(ownThreads)
  const facts = { closesLast: endsBeforeLinks(work), isIdle: work === 'none' }
  for (const peer of peers) {
    try {
      // The process goes on if a later listener throws and the caller of `process.exit()` catches it.
      peer.host.clock.soon(peer.stopPeer)
      if (!peer.host.announceExit(facts)) warn(peer, refusalText(work))
      else if (hasBusyThread(ownThreads)) warn(peer, busyText)
    } catch {
      // An error, such as a listener's, would change the exit code and skip the later listeners.
    }
  }
}

const busyText =
  'releaseOnExit frees no locks until a busy worker thread has stopped; if it is in a long native call, they wait for the session timeout'

function refusalText(work: PendingWork): string {
  return `releaseOnExit frees no locks, because ${reasonOf(work)}; they wait for crash evidence or the session timeout`
}

function reasonOf(work: PendingWork): string {
  const noLinks = 'too few voters can see a direct TCP link of its main thread close'
  if (work === 'none') return 'too few voters could be told'
  if (work === 'unknown') return 'this runtime or thread cannot tell whether work is pending'
  if (work === 'unchecked')
    return `Node ${process.versions.node} may hide a pending file request, and ${noLinks}`
  const pending = `the process exits with ${work} pending`
  return work === 'a child process' ? pending : `${pending}, and ${noLinks}`
}

function warn({ host, logger }: Releasing, text: string): void {
  guardedLogger(logger).warn({ peer: host.name }, text)
  // An asynchronous logger never writes its line.
  if (logger !== stderrLogger) writeSync(2, `Warning: ${host.name}: ${text}\n`)
}
