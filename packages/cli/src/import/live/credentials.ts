/** Reads the credentials for private nodes. No message shows the file's content, or its name if it is none. */

import { isUtf8 } from 'node:buffer'
import { createReadStream } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { exitCodes, Failure } from '../../failure.ts'

const maxFileBytes = 65_536

/**
 * Each line is `NAME:PASSWORD`. It may begin with `digest`, as it does for zkCli's `addauth`.
 */
export async function readCredentials(file: string): Promise<string[]> {
  const bytes = await buffer(createReadStream(file, { end: maxFileBytes })).catch((error) => {
    throw unusable(`it cannot be read (${error.code}); the flag takes the path of a file`)
  })
  if (bytes.length > maxFileBytes) throw unusable('it is not a short text file')
  if (!isUtf8(bytes)) throw unusable('it is not UTF-8 text; save it as UTF-8')
  const text = new TextDecoder().decode(bytes)
  const credentials = text.split('\n').flatMap((whole, index) => {
    const line = whole.trim()
    if (line === '' || line.startsWith('#')) return []
    const credential = line.replace(/^(addauth\s+)?digest(\s+|:(?=.*:))/, '')
    if (!/^[^:]+:/.test(credential)) throw unusable(`line ${index + 1} is not NAME:PASSWORD`)
    // A user may be named `digest`, and have a colon in the password.
    return line.startsWith('digest:') ? [credential, line] : [credential]
  })
  if (credentials.length === 0) throw unusable('it has no line NAME:PASSWORD')
  return [...new Set(credentials)]
}

function unusable(problem: string): Failure {
  return new Failure(exitCodes.usage, `cannot use --auth-file: ${problem}`)
}
