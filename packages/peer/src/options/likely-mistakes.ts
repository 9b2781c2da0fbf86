/**
 * Finds options that are valid but probably not meant. They cause only a warning, because a working
 * cluster may depend on them: trimming a secret or a name would change the keys derived from them.
 */
import { isUtf8 } from 'node:buffer'
import { resolve } from 'node:path'
import type { Secrets } from '@quorate/kernel'
import { leftoverIn } from './leftovers.ts'
import type { PeerOptions } from './peer-options.ts'

export interface Mistake {
  readonly option: string
  readonly text: string
}

const paddedText =
  'starts or ends with white space, such as the line end of a file. Peers without it belong to ' +
  'another cluster, with its own locks'

export const paddedSecretText = `secret ${paddedText}; trim it, or in a running cluster rotate to the trimmed secret`

/** Call this once the options are known to be valid. No text contains the secret. */
export function likelyMistakes(options: PeerOptions): Mistake[] {
  const { cluster, secret, storage } = options
  const mistakes: Mistake[] = []
  if (cluster !== cluster.trim()) {
    const text = `cluster ${JSON.stringify(cluster)} ${paddedText}; trim it, unless a running or stored cluster has this name`
    mistakes.push({ option: 'cluster', text })
  }
  if (hasPaddedSecret(secret)) mistakes.push({ option: 'secret', text: paddedSecretText })
  const leftover = [secret]
    .flat()
    .map((one) => (typeof one === 'string' ? leftoverIn(one, { isSecret: true }) : undefined))
    .find(Boolean)
  if (leftover) mistakes.push({ option: 'secret', text: `secret ${leftover}` })
  const directory = typeof storage === 'string' ? storage : storage?.directory
  if (directory?.startsWith('~')) {
    const text = `storage starts with ~, which only a shell expands, so the directory is ${JSON.stringify(resolve(directory))}; pass that path to keep it, or build another with os.homedir()`
    mistakes.push({ option: 'storage', text })
  }
  return mistakes
}

/** Bytes count only if they are text, because random ones may end in a line feed by chance. */
export function hasPaddedSecret(secrets: Secrets | undefined): boolean {
  return [secrets ?? []].flat().some((secret) => {
    if (typeof secret !== 'string' && !isUtf8(secret)) return false
    const text = typeof secret === 'string' ? secret : new TextDecoder().decode(secret)
    return text !== text.trim()
  })
}
