/** Finds out whether this thread can hold lifelines. */
import { release } from 'node:os'
import { isMainThread } from 'node:worker_threads'
import type { Lifelines } from '@quorate/kernel'

/** @internal */
export function lifelineObstacle(
  { platform, versions, env }: Pick<NodeJS.Process, 'platform' | 'versions' | 'env'> = process,
  kernel: string = release(),
): Lifelines['obstacle'] {
  // Windows resets every socket of a process that has ended, and Bun leaves no byte unread.
  if (platform !== 'linux' || (versions.bun ?? versions.deno) !== undefined) return 'platform'
  // WSL 1 only imitates Linux, and can close a socket that it was told to reset.
  if (kernel.endsWith('-Microsoft')) return 'platform'
  if (!isMainThread) return 'thread'
  // libuv reads the variable with `atoi`.
  return Number.parseInt(env.UV_USE_IO_URING ?? '', 10) ? 'io-uring' : undefined
}
