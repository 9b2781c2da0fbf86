/** Reads the cluster's secret. There is no flag for it, because other users can see arguments. */
import { isUtf8 } from 'node:buffer'
import { createReadStream } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import type { Secret } from '@quorate/kernel'
import { exitCodes, Failure } from '../failure.ts'

/** Far above the longest secret. It keeps a wrong path, such as a device, from being read for ever. */
const maxFileBytes = 8_192

/** A file takes precedence over `QUORATE_SECRET`. */
export async function readSecret(file: string | undefined): Promise<Secret | undefined> {
  if (file === undefined) return process.env.QUORATE_SECRET
  const failure = (problem: string) =>
    new Failure(exitCodes.usage, `cannot use the secret file ${file}: ${problem}`)
  const bytes = await buffer(createReadStream(file, { end: maxFileBytes })).catch((error) => {
    throw failure(error.message)
  })
  if (bytes.length > maxFileBytes) throw failure('it is too long to be a secret')
  const secret = decodeSecret(bytes)
  if (secret.length === 0) throw failure('it is empty')
  return secret
}

/** Text loses its byte order mark and surrounding white space. Other bytes are used as they are. */
export function decodeSecret(bytes: Buffer): Secret {
  const mark = bytes.subarray(0, 2).toString('hex')
  const utf16 = { fffe: 'utf-16le', feff: 'utf-16be' }[mark]
  if (utf16 === undefined && !isUtf8(bytes)) return new Uint8Array(bytes)
  return new TextDecoder(utf16).decode(bytes).trim().replaceAll('\r\n', '\n')
}
