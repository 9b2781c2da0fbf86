/** `import zookeeper --verify`. */
import type { Peer } from '@quorate/peer'
import { isReceipt, restoreMarker, subtreeOfMarker } from '../backup/markers.ts'
import { savedNodeAt } from '../backup/nodes.ts'
import { isWithin } from '../backup/scope.ts'
import { inTurns } from '../backup/turns.ts'
import type { CommandContext } from '../context.ts'
import { exitCodes, Failure } from '../failure.ts'
import { findChanges } from '../import/changes.ts'
import { patientAsk } from '../import/patience.ts'
import { decodeReceipt, type Receipt } from '../import/receipt.ts'
import type { Source } from '../import/source.ts'
import { readSubtree } from '../subtree.ts'
import { counted } from '../terminal/text.ts'

const maxChangesShown = 100

/** @throws Failure if the source has changed since its import */
export async function verifySource(context: CommandContext, source: Source): Promise<void> {
  const { output, signal } = context
  const { subtree = '/' } = source
  const peer = await context.connect()
  await patientAsk(context, peer)((request) => peer.state.sync(request))
  const receipt = await receiptFor(peer, subtree, signal)
  const { keys } = await readSubtree(peer, subtree, { signal })
  const paths = keys.filter(({ owner }) => owner === undefined).map(({ path }) => path)
  const imported = { receipt, paths, nodeAt: (path: string) => savedNodeAt(peer, path) }
  const { changes, warnings } = await inTurns(findChanges(source, imported), signal)
  const hasChanged = changes.length > 0
  const shown = changes.slice(0, maxChangesShown)
  if (!output.isJson) for (const warning of warnings) output.note(`warning: ${warning}`)
  await output.result({ hasChanged, count: changes.length, changes: shown, warnings }, () =>
    hasChanged
      ? shown.map(({ path, what }) => `${path} ${what}`)
      : [`Unchanged since the import: ${subtree}`],
  )
  if (!hasChanged) return
  const text = `the source has changed since the import, in ${counted(changes.length, 'node')}. Cut off the clients that still use it. If none has used the cluster's copy yet, import again with --replace`
  throw new Failure(exitCodes.failed, text)
}

/** The receipt of the latest import that included the subtree. */
async function receiptFor(peer: Peer, subtree: string, signal: AbortSignal): Promise<Receipt> {
  const marker = peer.state.local.get(restoreMarker)
  const unfinished = marker && subtreeOfMarker(Buffer.from(marker.value).toString())
  if (unfinished && (isWithin(unfinished, subtree) || isWithin(subtree, unfinished))) {
    const text = `a restore or import of ${unfinished} is unfinished; finish it first`
    throw new Failure(exitCodes.refused, text)
  }
  const { keys } = await readSubtree(peer, '/zookeeper', { signal })
  const all = keys.flatMap(({ path, value }) => (isReceipt(path) && decodeReceipt(value)) || [])
  const [latest] = all
    .filter((receipt) => isWithin(subtree, receipt.subtree))
    .sort((a, b) => Number(b.zxid - a.zxid) || b.subtree.length - a.subtree.length)
  if (latest !== undefined) return latest
  const others = all.map((receipt) => receipt.subtree).join(', ')
  const hint = others ? `; name one of ${others} as the chroot or --subtree` : ''
  throw new Failure(
    exitCodes.notFound,
    `the cluster has no record of an import of ${subtree}${hint}`,
  )
}
