/** Loads the database library. It has a native binary, so it may be installed but unable to run. */
import { reasonOf, storageError } from '../storage-error.ts'

type Library = typeof import('classic-level')

/**
 * Loads the library, which only a peer with disk storage needs.
 *
 * @throws QuorateError ERR_QUORATE_STORAGE if it cannot be loaded. The directory has not been read
 * at that point, so a missing file in the cause does not mean damage.
 */
export async function loadDatabase(
  directory: string,
  load: () => Promise<Library> = () => import('classic-level'),
): Promise<Library> {
  return await load().catch((cause: unknown) => {
    const what =
      `cannot be opened: the option storage needs the optional package classic-level, which cannot ` +
      `be loaded (${reasonOf(cause)}); run \`npm install classic-level\` on the platform where the ` +
      'application runs (Alpine on ARM may first need `apk add python3 make g++`), ' +
      'and keep it out of a bundle (esbuild: --external:classic-level; ' +
      "Next.js: serverExternalPackages: ['quorate'])"
    throw storageError('unusable', directory, what, cause)
  })
}
