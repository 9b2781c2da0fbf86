/**
 * Leaves out of the bundle what libp2p loads but Quorate does not use. Every process would otherwise
 * spend memory and start time on it. Nothing here changes what is sent or stored.
 */
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Metafile, Plugin } from 'esbuild'

/** Modules that a library imports but never calls, as esbuild's `alias` option takes them. */
export const neverCalled: Readonly<Record<string, string>> = Object.fromEntries(
  [
    // Noise uses Node's hashes and key exchange, and a faster cipher.
    '@chainsafe/as-sha256',
    '@noble/curves/ed25519.js',
    '@noble/ciphers/chacha.js',
    // Every peer has an Ed25519 key. A handshake with this kind of key fails.
    '@noble/curves/secp256k1.js',
    // The runtime gives libp2p a logger of its own.
    '@libp2p/logger',
  ].map((name) => [name, join(import.meta.dirname, 'never-called.ts')]),
)

interface Edit {
  readonly file: RegExp
  readonly find: RegExp
  readonly replacement: string
}

const edits: readonly Edit[] = [
  // Any order suits the address book. The first `localeCompare` loads 3 MB of collation tables.
  ...['dedupe-addresses', 'to-peer-pb'].map((name) => ({
    file: new RegExp(`@libp2p.peer-store.dist.src.utils.${name}\\.js$`),
    find: /return (a[\w.()]*)\.localeCompare\((b[\w.()]*)\);/g,
    replacement: 'return $1 < $2 ? -1 : Number($1 > $2);',
  })),
  {
    // The address book's locks stay within one thread. This file would open a channel to other
    // threads, and listen to the messages of the application's `node:cluster` workers.
    file: /mortice.dist.src.node\.js$/,
    find: /^.*\bexport default\b.*$/s,
    replacement: 'export default () => new EventTarget();',
  },
  {
    // Noise gives larger messages to Node's ChaCha20-Poly1305, except in Electron's main process.
    // Bun and Electron's renderer lack that cipher too, so try it instead of naming runtimes.
    file: /@libp2p.noise.dist.src.crypto.index\.js$/,
    find: /^if \(isElectronMain\) \{/m,
    replacement: `try {
      nodeCrypto.chaCha20Poly1305Encrypt(...[1, 12, 0, 32].map((length) => new Uint8Array(length)));
    } catch {`,
  },
  {
    // A buffer of its own is a large part of a short message's cost. `seal` writes every byte.
    file: /as-chacha20poly1305.lib.src.chacha20poly1305\.js$/,
    find: /result = new Uint8Array\(resultLength\);/,
    replacement: 'result = Buffer.allocUnsafe(resultLength);',
  },
  {
    // Importing `process` reads all its properties, which opens the three standard streams.
    file: /libp2p.dist.src.user-agent\.js$/,
    find: /^import process from 'node:process';/m,
    replacement: '',
  },
]

/** Applies the edits. The build fails if a new version of a file no longer has the edited text. */
export const editedLibraries: Plugin = {
  name: 'edited-libraries',
  setup(build) {
    for (const { file, find, replacement } of edits) {
      build.onLoad({ filter: file }, async ({ path }) => {
        const text = await readFile(path, 'utf8')
        const contents = text.replace(find, replacement)
        if (contents !== text) return { contents }
        throw new Error(`${path} no longer matches ${find}; update trimmed-libraries.ts`)
      })
    }
  },
}

/**
 * Throws unless every edit and every stub took effect in a bundle that contains libp2p. A library
 * that was renamed, or that moved a file, would otherwise lose its edit without an error.
 */
export function requireAllTrimmed({ inputs }: Pick<Metafile, 'inputs'>): void {
  const paths = Object.keys(inputs)
  const imports = Object.values(inputs).flatMap(({ imports }) => imports)
  const unused = [
    ...edits.map(({ file }) => file).filter((file) => !paths.some((path) => file.test(path))),
    ...Object.keys(neverCalled).filter((name) => !imports.some((one) => one.original === name)),
  ]
  if (unused.length === 0) return
  throw new Error(`no bundled module matches ${unused.join(', ')}; update trimmed-libraries.ts`)
}
