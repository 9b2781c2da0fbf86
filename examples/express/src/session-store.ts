/**
 * A store for express-session. A request writes only the fields that it changed, and only to a
 * session that still exists. So a slow request undoes neither a logout nor a change of another field.
 */
import { createHash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import session, { type SessionData } from 'express-session'
import { type Peer, TransactionFailedError } from 'quorate'

type Fields = { [name: string]: unknown; cookie: { originalMaxAge: number | null } }
/** A TTL stands still while the cluster is down, so the key also has its end by the wall clock. */
type Stored = { fields: Fields; endsAt: number }
type Callback<Result> = (error: unknown, result?: Result) => void

/** Logs and the dashboard show paths, so a path must not reveal the id. */
const pathOf = (id: string) => `/sessions/${createHash('sha256').update(id).digest('base64url')}`
/** A cookie without `maxAge` gets a day. A TTL has at most 68 years. */
const ttlOf = ({ cookie }: Fields) => Math.min(Math.max(1, cookie.originalMaxAge ?? 864e5), 2e12)

/** Each request moves the cookie's `expires`, and can cost its age a millisecond. That is no change. */
function fieldsOf(data: SessionData): Fields {
  const fields = JSON.parse(JSON.stringify(data))
  const ageMs = fields.cookie.originalMaxAge
  fields.cookie.originalMaxAge = typeof ageMs === 'number' ? Math.ceil(ageMs / 1e3) * 1e3 : null
  delete fields.cookie.expires
  return fields
}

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
    if (!stored || stored.endsAt <= Date.now()) return null
    const { cookie } = stored.fields
    const expires = cookie.originalMaxAge === null ? null : new Date(stored.endsAt)
    return { ...stored.fields, cookie: { ...cookie, expires } } as SessionData
  }

  async function save(id: string, data: SessionData, signal: AbortSignal, before = seen.get(data)) {
    const [path, after] = [pathOf(id), fieldsOf(data)]
    const names = Object.keys({ ...before, ...after })
    const changed = names.filter((name) => !isDeepStrictEqual(before?.[name], after[name]))
    // A field that the request deleted is undefined here, and JSON leaves it out.
    const changes = Object.fromEntries(changed.map((name) => [name, after[name]]))
    for (;;) {
      const key = json.local.get<Stored>(path)
      if (before && !key) return // the session has ended, and must not come back
      const fields = { ...(before && key?.value.fields), ...changes } as Fields
      const ttlMs = ttlOf(fields)
      const endsAt = Date.now() + ttlMs
      const isFresh = key && endsAt - key.value.endsAt < Math.min(renewAfterMs, ttlMs / 10)
      if (isFresh && changed.length === 0) return
      const steps = json.transaction<Stored>().check(path, { revision: key?.revision ?? 0 })
      try {
        await steps.set(path, { fields, endsAt }, { ttlMs }).commit({ signal })
        return void seen.set(data, after)
      } catch (error) {
        // If only the check failed, another write came first, or the local copy lagged.
        if (!(error instanceof TransactionFailedError && error.index === 0)) throw error
      }
    }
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
      call((signal) => save(id, data, signal), done)
    }
    /** express-session also calls this if only the cookie has changed. It never creates a session. */
    override touch(id: string, data: SessionData, done?: Callback<unknown>) {
      call((signal) => save(id, data, signal, seen.get(data) ?? fieldsOf(data)), done)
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
