/** Imports the database library without the rest of the storage, which a worker's main thread never needs. */
import { besideExecutable } from '../../single-executable.ts'

type Library = typeof import('classic-level')

/** @internal */
export function importDatabase(): Promise<Library> {
  return import('classic-level').catch(besideExecutable<Library>('classic-level'))
}
