/** What the experiments with clusters of their own share. */
import type { Build } from '../compare/systems/quorate.ts'
import { Cluster, type System } from '../compare/systems/system.ts'
import type { Arguments } from './arguments.ts'

export interface Experiment extends Arguments {
  readonly released: Build
  readonly checkout: Build
  readonly nextDirectory: () => string
}

/** Starts a cluster of each system, one after the other, and ends them all after `use`. */
export async function withClusters<T>(
  { nextDirectory }: Experiment,
  { systems, size }: { readonly systems: readonly System[]; readonly size: number },
  use: (clusters: readonly Cluster[]) => Promise<T>,
): Promise<T> {
  const clusters: Cluster[] = []
  try {
    for (const system of systems) {
      const place = { size, directory: nextDirectory(), timing: 'default' } as const
      clusters.push((await Cluster.start(system, place)).cluster)
    }
    return await use(clusters)
  } finally {
    await Promise.all(clusters.map((cluster) => cluster.end()))
  }
}
