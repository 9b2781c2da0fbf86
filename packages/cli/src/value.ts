/** Reads the value for `set`, and finds the mistakes with which editors save JSON. */
import { exitCodes, Failure } from './failure.ts'

/** The highest `limits.valueBytes` that a cluster can have. */
const maxValueBytes = 2 * 1024 * 1024

export async function readStdin(): Promise<Buffer> {
  if (process.stdin.isTTY) {
    throw new Failure(exitCodes.usage, 'give the value as an argument, or pipe it to stdin')
  }
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of process.stdin) {
    size += chunk.length
    if (size > maxValueBytes) {
      throw new Failure(exitCodes.refused, `no value can have more than ${maxValueBytes} bytes`)
    }
    chunks.push(chunk)
  }
  return Buffer.concat(chunks)
}

/** Whether the value starts like a JSON object, or like an array of objects or strings. */
export function looksLikeJson(value: Buffer): boolean {
  return /^\s*(\{|\[\s*["{[])/.test(new TextDecoder().decode(value.subarray(0, 256)))
}

/** Says why peers cannot read the value as JSON. It quotes nothing, because values may be secret. */
export function jsonProblem(value: Buffer): string | undefined {
  try {
    JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(value))
    return undefined
  } catch (error) {
    if (!(error instanceof SyntaxError)) return 'the value is not UTF-8; save the file as UTF-8'
    const [, position] = /at position \d+ \((line \d+ column \d+)\)$/.exec(error.message) ?? []
    const where = position === undefined ? '' : ` at ${position}`
    return `the value is not valid JSON${where}; look for a trailing comma, a comment or a missing quote`
  }
}
