/**
 * The option `releaseOnExit`. In the process's `exit` listener, each peer first gives up all that it
 * holds. It then tells the voters, unless the application's work could overlap with the next holder's.
 *
 * No signal is aborted there, because its listeners could start new work or change the exit code.
 */
import { type PendingWork, pendingWork, watchPendingWork } from '@quorate/runtime'
import type { HostFactory, PeerHost } from '../contract/peer-host.ts'
import { stoppedError } from '../model/errors.ts'
import type { Logger } from '../reporting/logger.ts'
import { ownThreads } from '../worker/main/own-threads.ts'

interface Releasing {
  readonly host: PeerHost
  readonly logger: Logger | undefined
  readonly stopPeer: () => void
}

const peers = new Set<Releasing>()

/** Returns a factory whose host is released when the process exits, until `ended` resolves. */
export function releasedOnExit(
  createHost: HostFactory,
  logger: Logger | undefined,
  ended: Promise<void>,
): HostFactory {
  watchPendingWork()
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
  // After `process.emit('exit')`, the jobs go on. Only this undocumented flag of Node shows that.
  if ((process as { _exiting?: boolean })._exiting === false) return
  for (const { host } of peers) host.exit()
  const work = pendingWork(ownThreads)
  for (const peer of peers) {
    try {
      // The process goes on if a later listener throws and the caller of `process.exit()` catches it.
      peer.host.clock.soon(peer.stopPeer)
      if (work === 'none') peer.host.announceExit()
      else warn(peer, work)
    } catch {
      // An error, such as the logger's, would change the exit code and skip the later listeners.
    }
  }
}

function warn({ host, logger }: Releasing, work: PendingWork): void {
  const reason =
    work === 'unknown'
      ? 'this runtime or thread cannot tell whether work is pending'
      : `the process exits with ${work} pending`
  const text = `releaseOnExit frees no locks, because ${reason}; they wait for crash evidence or the session timeout`
  if (logger !== undefined) return logger.warn({ peer: host.name }, text)
  // `emitWarning` waits for the next tick, which never comes.
  process.emit('warning', Object.assign(new Error(`${host.name}: ${text}`), { name: 'Warning' }))
}
