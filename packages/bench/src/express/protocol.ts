/** What the benchmark of sessions and limits asks of each process, and how a rate is measured. */
export type Load = 'read' | 'save' | 'count'

export type Request = { readonly load: Load }

export type Message =
  | { readonly type: 'ready'; readonly port: number }
  | { readonly type: 'measured'; readonly rate: number }

/** The users of one process. Each makes one call after the other. */
export const users = Array.from({ length: 20 }, (_, user) => user)

const roundMs = 1_500

/** Returns the calls a second of all users together. */
export async function rateOf(call: (user: number) => Promise<unknown>): Promise<number> {
  const startedAt = performance.now()
  let calls = 0
  await Promise.all(
    users.map(async (user) => {
      for (; performance.now() - startedAt < roundMs; calls++) await call(user)
    }),
  )
  return (1_000 * calls) / (performance.now() - startedAt)
}
