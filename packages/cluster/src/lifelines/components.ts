/** Builds the components that hold and watch lifelines. */
import type { Ports } from '@quorate/kernel'
import type { Component } from '../routing/component.ts'
import type { Inbox } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { EndedRuns } from './ended-runs.ts'
import { LifelineHolder } from './holder.ts'
import { LifelineWatcher } from './watcher.ts'

export function lifelineComponents(
  parts: ClusterParts,
  inbox: Inbox,
  { lifelines, boot }: Ports,
): { readonly holder?: LifelineHolder; readonly all: readonly Component[] } {
  if (lifelines === undefined) return { all: [] }
  const endedRuns = new EndedRuns(parts)
  const watcher = new LifelineWatcher({ ...parts, inbox, endedRuns, newToken: lifelines.newToken })
  const holder = new LifelineHolder(parts, lifelines, boot.nonce)
  return { holder, all: [watcher, endedRuns, holder] }
}
