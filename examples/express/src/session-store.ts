/**
 * A store for express-session. A request writes only the fields that it changed, and only to a
 * session that still exists. So a slow request undoes neither a logout nor a change of another field.
 */
import { isDeepStrictEqual } from 'node:util'
import session, { type SessionData } from 'express-session'
import { type Peer, pathSegment, TransactionFailedError } from 'quorate'

type Fields = Record<string, unknown>
/** A TTL stands still while the cluster is down, so the key also has its end by the wall clock. */
type Stored = { fields: Fields; endsAt: number }
type Callback<Result> = (error: unknown, result?: Result) => void

const pathOf = (id: string) => `/sessions/${pathSegment(id)}`
const fieldsOf = (data: SessionData): Fields => JSON.parse(JSON.stringify(data))
/** A cookie without `maxAge` gets a day. */
const ttlOf = ({ cookie }: SessionData) => Math.max(1, Math.ceil(cookie.originalMaxAge ?? 864e5))

/** A request that changes nothing renews its session only after `renewAfterMs`, to save writes. */
export function sessionStore(
  peer: Peer,
  { timeoutMs = 5_000, renewAfterMs = 60_000 } = {},
): session.Store {
  const { json } = peer.state
  /** What each request last read or wrote. A new session has no entry. */
  const seen = new WeakMap<SessionData, Fields>()

  async function get(id: string, signal: AbortSignal) {
    const stored = (await json.get<Stored>(pathOf(id), { signal }))?.value
    return stored && stored.endsAt > Date.now() ? (stored.fields as unknown as SessionData) : null
  }

  /** Returns false if the key is not at this revision, as when the local copy lagged. */
  async function write(
    id: string,
    revision: number,
    fields: Fields,
    ttlMs: number,
    signal: AbortSignal,
  ) {
    const steps = json.transaction<Stored>().check(pathOf(id), { revision })
    steps.set(pathOf(id), { fields, endsAt: Date.now() + ttlMs }, { ttlMs })
    try {
      await steps.commit({ signal })
      return true
    } catch (error) {
      if (error instanceof TransactionFailedError && error.index === 0) return false
      throw error
    }
  }

  async function set(id: string, data: SessionData, signal: AbortSignal) {
    const [before, after] = [seen.get(data), fieldsOf(data)]
    const names = Object.keys({ ...before, ...after })
    const changed = names.filter((name) => !isDeepStrictEqual(before?.[name], after[name]))
    // A field that the request deleted is undefined here, and JSON leaves it out.
    const changes = Object.fromEntries(changed.map((name) => [name, after[name]]))
    for (;;) {
      const key = json.local.get<Stored>(pathOf(id))
      if (before && !key) return // the session has ended, and must not come back
      const fields = { ...(before && key?.value.fields), ...changes }
      if (await write(id, key?.revision ?? 0, fields, ttlOf(data), signal)) break
    }
    seen.set(data, after)
  }

  async function touch(id: string, data: SessionData, signal: AbortSignal) {
    const key = json.local.get<Stored>(pathOf(id))
    const ttlMs = ttlOf(data)
    if (!key || Date.now() + ttlMs - key.value.endsAt < Math.min(renewAfterMs, ttlMs / 10)) return
    // If another write comes first, it has renewed or ended the session.
    const fields = { ...key.value.fields, cookie: data.cookie }
    await write(id, key.revision, fields, ttlMs, signal)
  }

  function call<Result>(work: (signal: AbortSignal) => Promise<Result>, done?: Callback<Result>) {
    work(AbortSignal.timeout(timeoutMs)).then(
      (result) => done?.(null, result),
      done ?? console.error,
    )
  }

  return new (class extends session.Store {
    override get(id: string, done: Callback<SessionData | null>) {
      call((signal) => get(id, signal), done)
    }
    override set(id: string, data: SessionData, done?: Callback<unknown>) {
      call((signal) => set(id, data, signal), done)
    }
    override touch(id: string, data: SessionData, done?: Callback<unknown>) {
      call((signal) => touch(id, data, signal), done)
    }
    override destroy(id: string, done?: Callback<unknown>) {
      call((signal) => json.delete(pathOf(id), { force: true, signal }), done)
    }
    /** express-session calls this for each session that it has loaded. */
    override createSession(...args: Parameters<session.Store['createSession']>) {
      const data = super.createSession(...args)
      seen.set(data, fieldsOf(data))
      return data
    }
  })()
}
