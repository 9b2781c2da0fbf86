/** The values of counters: signed 64-bit numbers, stored as decimal text. */

const maxDigits = 19

/** Whether this is the decimal text of an addend. It may exceed 64 bits, as long as the sum fits. */
export function isDecimal(text: string): boolean {
  return /^-?\d{1,20}$/.test(text)
}

export function fitsCounter(number: bigint): boolean {
  return BigInt.asIntN(64, number) === number
}

/** The number that a key holds; undefined if it holds anything else. */
export function decodeSum(value: Uint8Array): bigint | undefined {
  if (value.length > maxDigits + 1) return undefined
  const text = String.fromCharCode(...value)
  if (!/^-?\d{1,19}$/.test(text)) return undefined
  const number = BigInt(text)
  return fitsCounter(number) ? number : undefined
}

export function encodeSum(sum: string): Uint8Array {
  return Uint8Array.from(sum, (character) => character.charCodeAt(0))
}
