/** Reads a file of passwords, keys or certificates. No error shows its content. */
import { isUtf8 } from 'node:buffer'
import { createReadStream } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { notShown, optionError } from '@quorate/kernel'
import { requireRule } from '@quorate/peer/internal'

/** It keeps a wrong path, such as a device, from being read for ever. */
const maxFileBytes = 1_024 * 1_024

/** @throws QuorateError ERR_QUORATE_OPTION */
export async function readSecretFile(option: string, file: unknown): Promise<string> {
  const isName = typeof file === 'string' && /^[^\0\n]+$/.test(file)
  requireRule(option, notShown, isName, 'the path of a file, not its content')
  const bytes = await buffer(createReadStream(file, { end: maxFileBytes })).catch(({ code }) => {
    // What names no file may be the secret itself.
    const isPath = /^(?:\.{0,2}[/\\]|~|[A-Za-z]:\\)|^[\w./-]+\.\w{2,5}$/.test(file)
    throw optionError(option, isPath ? file : notShown, `the path of a readable file (${code})`)
  })
  requireRule(option, file, bytes.length <= maxFileBytes, 'a file of at most 1 MiB')
  requireRule(option, file, isUtf8(bytes), 'a text file; save it as UTF-8')
  return new TextDecoder().decode(bytes)
}
