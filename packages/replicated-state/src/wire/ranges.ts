/** Validates numbers and ids from the network before they are used. */
import { maxIdLength, maxVoters } from '../limits.ts'

/** Whether the value is a non-negative safe integer. */
export function isNumber(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0
}

/** Whether the text is a valid peer id, boot nonce or cluster id. */
export function isId(text: string): boolean {
  return text.length > 0 && text.length <= maxIdLength && text.isWellFormed()
}

/** Whether this is a valid target number of voters. An even number is no safer than one fewer. */
export function isVoterCount(count: number): boolean {
  return Number.isInteger(count) && count >= 1 && count <= maxVoters && count % 2 === 1
}
