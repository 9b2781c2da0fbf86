/**
 * Encodes and decodes bootstrap messages and the stored record. Decoders never throw: they return
 * undefined for input that is malformed, out of range or too large. They skip unknown fields.
 */
import type { BootstrapMessage, BootstrapRecord, BootstrapState, Proposal } from './contract.ts'
import {
  BootstrapFrame,
  type Proposal as ProposalFrame,
  BootstrapRecord as StoredRecord,
} from './generated/wire.js'

/** Limits of one proposal: the largest voter set, and the settings it carries. */
export const maxVoters = 64
export const maxSettingsBytes = 16_384
/** How many abandoned proposals a peer remembers. More than can ever arrive late. */
export const maxAbandoned = 128

const maxIdLength = 128
const maxBytes = maxSettingsBytes + (maxVoters + maxAbandoned) * (4 * maxIdLength)

const states: readonly BootstrapState[] = ['free', 'accepted', 'abandoned', 'installed', 'ratified']

export function encodeBootstrapMessage(message: BootstrapMessage): Uint8Array {
  return BootstrapFrame.encode(frameOf(message))
}

export function decodeBootstrapMessage(bytes: Uint8Array): BootstrapMessage | undefined {
  if (bytes.length > maxBytes) return undefined
  try {
    return messageOf(
      BootstrapFrame.decode(bytes, {
        limits: {
          propose: { proposal: { voters: maxVoters } },
          founded: { proposal: { voters: maxVoters } },
        },
      }),
    )
  } catch {
    return undefined
  }
}

export function encodeBootstrapRecord(record: BootstrapRecord): Uint8Array {
  const state = states.indexOf(record.state)
  const abandoned = [...record.abandoned]
  if (record.proposal === undefined) return StoredRecord.encode({ state, abandoned })
  return StoredRecord.encode({ state, abandoned, proposal: frameOfProposal(record.proposal) })
}

export function decodeBootstrapRecord(bytes: Uint8Array): BootstrapRecord | undefined {
  if (bytes.length > maxBytes) return undefined
  try {
    const stored = StoredRecord.decode(bytes, { limits: { abandoned: maxAbandoned } })
    const state = states[stored.state]
    if (state === undefined || !stored.abandoned.every(isProposalId)) return undefined
    if (state === 'free') return { state, abandoned: stored.abandoned }
    const proposal = proposalOf(stored.proposal)
    return proposal === undefined ? undefined : { state, proposal, abandoned: stored.abandoned }
  } catch {
    return undefined
  }
}

function frameOf(message: BootstrapMessage): Partial<BootstrapFrame> {
  switch (message.type) {
    case 'propose':
      return { propose: { proposal: frameOfProposal(message.proposal) } }
    case 'accept':
      return { accept: message }
    case 'ratify':
      return { ratify: message }
    case 'abandon':
      return { abandon: message }
    case 'refuse':
      return { refuse: { id: message.id, settings: owned(message.settings) } }
    case 'founded':
      return { founded: { proposal: frameOfProposal(message.proposal) } }
  }
}

function frameOfProposal(proposal: Proposal): ProposalFrame {
  const { id, voters, settings } = proposal
  return { id, voters: [...voters], settings: owned(settings) }
}

function messageOf(frame: BootstrapFrame): BootstrapMessage | undefined {
  if (frame.propose !== undefined) {
    const proposal = proposalOf(frame.propose.proposal)
    return proposal === undefined ? undefined : { type: 'propose', proposal }
  }
  if (frame.founded !== undefined) {
    const proposal = proposalOf(frame.founded.proposal)
    return proposal === undefined ? undefined : { type: 'founded', proposal }
  }
  if (frame.accept !== undefined) {
    const { id } = frame.accept
    return isProposalId(id) ? { type: 'accept', id } : undefined
  }
  if (frame.ratify !== undefined) {
    const { id } = frame.ratify
    return isProposalId(id) ? { type: 'ratify', id } : undefined
  }
  if (frame.abandon !== undefined) {
    const { id, isAnswer } = frame.abandon
    return isProposalId(id) ? { type: 'abandon', id, isAnswer } : undefined
  }
  if (frame.refuse !== undefined) {
    const { id, settings } = frame.refuse
    if (!isProposalId(id) || settings.length > maxSettingsBytes) return undefined
    return { type: 'refuse', id, settings }
  }
  return undefined
}

function proposalOf(frame: ProposalFrame | undefined): Proposal | undefined {
  if (frame === undefined) return undefined
  const { id, voters, settings } = frame
  if (!isProposalId(id) || settings.length > maxSettingsBytes) return undefined
  if (voters.length === 0 || voters.length > maxVoters) return undefined
  const isOrdered = voters.every((voter, i) => {
    const before = voters[i - 1]
    const isId = voter.length > 0 && voter.length <= maxIdLength
    return isId && (before === undefined || before < voter)
  })
  return isOrdered ? { id, voters, settings } : undefined
}

/** The generated code requires bytes that are not shared between threads. These never are. */
function owned(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  return bytes as Uint8Array<ArrayBuffer>
}

function isProposalId(id: string): boolean {
  return /^[0-9a-f]{32}$/.test(id)
}
