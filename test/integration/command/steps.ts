/** For tests that follow a message word for word. */
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { renameSync } from 'node:fs'
import { within } from '@quorate/test-support/until'

/** Takes each step, if the message has the words of all steps in this order. */
export async function follow(message: string, steps: Record<string, () => unknown>) {
  let place = 0
  for (const words of Object.keys(steps)) {
    place = message.indexOf(words, place)
    assert.ok(place >= 0, `"${words}" is missing or out of order in: ${message}`)
  }
  for (const step of Object.values(steps)) await step()
}

export function moveAway(directory: string): void {
  renameSync(directory, `${directory}.${randomUUID()}`)
}

export async function checkOneCluster(peers): Promise<void> {
  await within('all are ready', Promise.all(peers.map((peer) => peer.ready())), 40_000)
  assert.equal(new Set(peers.map((peer) => peer.inspect().cluster.id)).size, 1, 'one cluster')
  const path = `/written/${randomUUID()}`
  await peers[0].state.text.set(path, '')
  for (const peer of peers) assert.ok(await peer.state.get(path), `${peer.name} has a new write`)
}
