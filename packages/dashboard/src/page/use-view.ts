import { useEffect, useState } from 'preact/hooks'
import type { Fresh, Views } from '../protocol.ts'
import { type RequestError, read } from './api.ts'

export interface Live<Data> {
  /** The last answer. It stays while requests fail, unless its subject is gone. */
  readonly data: Data | undefined
  readonly error: RequestError | undefined
  readonly refresh: () => void
}

const intervalMs = 500

/** Polls a view while the tab is visible, one request at a time. */
export function useView<Name extends keyof Views>(
  view: Name,
  parameters: Record<string, string> = {},
): Live<Views[Name] & Fresh> {
  const [answer, setAnswer] = useState<{ data?: Views[Name] & Fresh; error?: RequestError }>({})
  const [round, setRound] = useState(0)
  const query = new URLSearchParams(parameters).toString()
  useEffect(() => {
    let isActive = true
    let timer: number | undefined
    async function poll(isFirst: boolean) {
      const startedAt = performance.now()
      try {
        const data = isFirst || !document.hidden ? await read(view, query) : undefined
        if (isActive && data !== undefined) setAnswer({ data })
      } catch (thrown) {
        const error = thrown as RequestError
        if (isActive) setAnswer((last) => ({ ...(error.status !== 404 && last), error }))
        if (error.status === 401) return
      }
      // A view that is costly for the server is asked for less often.
      const delayMs = Math.min(5_000, Math.max(intervalMs, 4 * (performance.now() - startedAt)))
      if (isActive) timer = setTimeout(() => poll(false), delayMs)
    }
    void poll(true)
    return () => {
      isActive = false
      clearTimeout(timer)
    }
  }, [view, query, round])
  return { data: answer.data, error: answer.error, refresh: () => setRound((last) => last + 1) }
}
