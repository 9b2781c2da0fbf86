/** Loads the database library. It has a native binary, so it may be installed but unable to run. */
import { isSingleExecutable } from '../../single-executable.ts'
import { reasonOf, storageError } from '../storage-error.ts'
import { importDatabase } from './import-database.ts'

type Library = typeof import('classic-level')

/**
 * Loads the library, which only a peer with disk storage needs.
 *
 * @throws QuorateError ERR_QUORATE_STORAGE if it cannot be loaded. The directory has not been read
 * at that point, so a missing file in the cause does not mean damage.
 */
export async function loadDatabase(
  directory: string,
  load: () => Promise<Library> = importDatabase,
): Promise<Library> {
  return await load().catch((cause: unknown) => {
    const what =
      `cannot be opened: the option storage needs the optional package classic-level, which cannot ` +
      `be loaded (${reasonOf(cause)}); ${remedyFor(cause)}`
    throw storageError('unusable', directory, what, cause)
  })
}

function remedyFor(cause: unknown): string {
  const { code } = Object(cause) as NodeJS.ErrnoException
  if (code === 'ERR_DLOPEN_DISABLED' || code === 'ERR_ACCESS_DENIED') {
    return 'run without `node --permission`, which also forbids the fsync that storage needs'
  }
  if (isSingleExecutable()) return "run `npm install classic-level` in the executable's folder"
  return (
    'run `npm install classic-level` on the platform where the ' +
    'application runs (Alpine on ARM may first need `apk add python3 make g++`), ' +
    'and keep it out of a bundle (esbuild: --external:classic-level; ' +
    "Next.js: serverExternalPackages: ['quorate'])"
  )
}
