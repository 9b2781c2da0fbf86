/** What the experiments with clusters of their own share. */
import type { Build } from '../compare/systems/quorate.ts'
import { Cluster, type System } from '../compare/systems/system.ts'
import type { Arguments } from './arguments.ts'

export interface Experiment extends Arguments {
  readonly released: Build
  readonly checkout: Build
  readonly nextDirectory: () => string
}

/**
 * Starts a cluster of each system, and ends them all after `use`. They start together, because a
 * younger process spends more time on compiling.
 */
export async function withClusters<T>(
  { nextDirectory }: Experiment,
  { systems, size }: { readonly systems: readonly System[]; readonly size: number },
  use: (clusters: readonly Cluster[]) => Promise<T>,
): Promise<T> {
  const starts = systems.map(async (system) => {
    const place = { size, directory: nextDirectory(), timing: 'default' } as const
    return (await Cluster.start(system, place)).cluster
  })
  try {
    return await use(await Promise.all(starts))
  } finally {
    for (const start of await Promise.allSettled(starts)) {
      if (start.status === 'fulfilled') await start.value.end()
    }
  }
}
