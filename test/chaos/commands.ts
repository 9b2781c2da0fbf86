/** The startup settings of a chaos process, and the commands that it receives. */

export interface ProcessSettings {
  readonly cluster: string
  readonly name: string
  readonly directory: string
  readonly expect: number
  /** Counts the starts of the process, so that reports from different runs stay distinct. */
  readonly run: number
  /** Whether the process starts as if it had received `stay`. */
  readonly stays: boolean
  /** A deliberate bug that the checker must detect. */
  readonly sabotage: string | undefined
  /** Runs the peer in a worker thread, which continues while the application thread is blocked. */
  readonly worker: boolean
  /** The process's own host, or undefined to use loopback. */
  readonly host: Host | undefined
}

export interface Host {
  readonly listen: { readonly host: string; readonly port: number }
  readonly secret: string
  readonly seeds: readonly string[]
}

/** The final phases that processes go through in order. A run may skip some. */
export type Phase = 'rest' | 'sum' | 'stop'

export type Command =
  | { readonly type: 'block'; readonly ms: number }
  /** After `stay`, keep holding for as long as possible, until `go`. */
  | { readonly type: 'stay' | 'go' }
  /** `rest` finishes the work, `sum` reports the totals, and `stop` ends the process. */
  | { readonly type: Phase }
  /** The processes to resume if the runner dies, because a stopped process cannot notice that. */
  | { readonly type: 'siblings'; readonly pids: readonly number[] }

/** Status messages that every process sends, whatever the run. */
export type StatusMessage = { readonly type: 'ready' | 'stopped' }
