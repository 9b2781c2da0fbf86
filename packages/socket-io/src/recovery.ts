/** Adds to Socket.IO's connection state recovery what it needs among replicas. */
import { realTime } from '@quorate/peer'
import type { Adapter, BroadcastOptions, Session } from 'socket.io-adapter'

export interface Recovery {
  /** Whether an event addresses a socket or a saved session here. No other event is worth storing. */
  hasRecipient(options: BroadcastOptions): boolean
  /** Lets no current session recover, because it would get back rooms that may be out of date. */
  forgetSessions(): void
}

export function recovering(
  Base: typeof Adapter,
  Index: typeof Adapter,
): new (
  nsp: unknown,
) => Adapter & Recovery {
  return class extends Base {
    /** The rooms of the saved sessions, and their times in ascending order, by private id. */
    readonly #saved = new Index(this.nsp)
    readonly #savedAt = new Map<string, number>()
    /** The sockets that were connected at the latest loss. */
    #stale = new Set<string>()

    hasRecipient(options: BroadcastOptions): boolean {
      if (!addressed(this, options).next().done) return true
      this.#expire()
      return !addressed(this.#saved, options).next().done
    }

    forgetSessions(): void {
      this.#stale = new Set(this.sids.keys())
      for (const pid of this.#savedAt.keys()) this.#forget(pid)
    }

    /** A saved session would otherwise return to a room that its user has left. */
    override delSockets(options: BroadcastOptions, rooms: string[]) {
      const isInRoom = (pid: string) => rooms.some((room) => this.#saved.sids.get(pid)?.has(room))
      for (const pid of [...addressed(this.#saved, options).filter(isInRoom)]) this.#forget(pid)
      super.delSockets(options, rooms)
    }

    /** A saved session would otherwise return without passing the middlewares. */
    override disconnectSockets(options: BroadcastOptions, close: boolean) {
      for (const pid of [...addressed(this.#saved, options)]) this.#forget(pid)
      super.disconnectSockets(options, close)
    }

    override persistSession(session: Session) {
      if (this.#stale.delete(session.sid)) return
      super.persistSession(session)
      this.#expire()
      this.#forget(session.pid)
      this.#saved.addAll(session.pid, new Set(session.rooms))
      this.#savedAt.set(session.pid, realTime.dateNow())
    }

    override restoreSession(pid: string, offset: string) {
      return this.#savedAt.has(pid) ? super.restoreSession(pid, offset) : (null as never)
    }

    #expire(): void {
      const { maxDisconnectionDuration } = this.nsp.server._opts.connectionStateRecovery
      for (const [pid, at] of this.#savedAt) {
        if (at + maxDisconnectionDuration < realTime.dateNow()) this.#forget(pid)
        else return
      }
    }

    #forget(pid: string): void {
      this.#savedAt.delete(pid)
      this.#saved.delAll(pid)
    }
  }
}

/** Yields the ids that the options address, once for each of their rooms. */
function addressed(
  index: Adapter,
  { rooms, except = new Set() }: BroadcastOptions,
): IteratorObject<string> {
  const ids =
    rooms.size === 0
      ? index.sids.keys()
      : rooms.values().flatMap((room) => index.rooms.get(room) ?? [])
  return ids.filter((id) => index.sids.get(id)?.isDisjointFrom(except))
}
