/** What the breadth benchmark and its peers tell each other. */
import type { PeerOptions } from 'quorate'
import type { Reading } from './meter.ts'
import type { Role } from './scenario.ts'

export interface Setup {
  readonly options: PeerOptions
  readonly directory?: string
  /** A file of the benchmarks' package, from which its libraries resolve. */
  readonly home?: string
}

export type Request =
  | { type: 'play'; scenario: string; role: Role; n: number; id: string; isProfiled: boolean }
  | { type: 'go' }

export type Message =
  | { type: 'open'; address: string }
  | { type: 'ready'; isLeader: boolean; reading: Reading }
  | { type: 'step'; label?: string; growth?: number; maxStallMs?: number }
  | { type: 'done' }
  | { type: 'measured'; reading: Reading }
  | { type: 'played' }
