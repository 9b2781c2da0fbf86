/** The cost and the freshness of picks, among many gossiped instances. */
import assert from 'node:assert/strict'
import { availableView, type GossipPeer } from '../../src/services/available-view.ts'
import { Picker, type PickStrategy } from '../../src/services/picker.ts'

/** A peer that sees this many members, each with one instance, and counts how many it reads. */
function fleetOf(size: number) {
  const metadata = { services: { api: { one: null } } }
  const ids = Array.from({ length: size }, (_, i) => `m${i}`)
  const all = new Map(ids.map((id) => [id, { id, name: id, status: 'alive', metadata }]))
  const fleet = { all, reads: 0, near: 'm0' }
  const counted = <T>(result: T, weight = 1) => {
    fleet.reads += weight
    return result
  }
  const members = {
    list: () => counted([...all.values()], all.size),
    get: (id: string) => counted(all.get(id)),
    roundTripMs: (id: string) => counted(id === fleet.near ? 1 : 50),
  }
  const peer = { id: 'self', members } as unknown as GossipPeer
  const [picker, view] = [new Picker(), availableView(peer, 'api')]
  const pick = (count: number, strategy: PickStrategy = 'round-robin') =>
    Array.from({ length: count }, () => picker.pick(peer, view, strategy)?.peer.id)
  return Object.assign(fleet, { pick })
}

describe('a pick among many instances', () => {
  for (const strategy of ['round-robin', 'random', 'nearest'] as const) {
    it(`by ${strategy} reads at most twice as much with ten times as many`, () => {
      const [few, many] = [fleetOf(40), fleetOf(400)]
      for (const fleet of [few, many]) fleet.pick(1_000, strategy)
      assert.ok(many.reads <= 2 * few.reads, `${few.reads} reads, then ${many.reads}`)
    })
  }

  it('rotates through all, and never returns one that has left', () => {
    const fleet = fleetOf(400)
    assert.equal(new Set(fleet.pick(400)).size, 400)
    assert.deepEqual(fleet.pick(1, 'nearest'), ['m0'])
    for (const id of fleet.all.keys()) if (id !== 'm7') fleet.all.delete(id)
    assert.deepEqual([...fleet.pick(1, 'nearest'), ...fleet.pick(2)], ['m7', 'm7', 'm7'])
    fleet.all.clear()
    assert.deepEqual(fleet.pick(1), [undefined])
  })

  it('follows a changed round trip', () => {
    const fleet = fleetOf(400)
    fleet.pick(1, 'nearest')
    fleet.near = 'm9'
    assert.equal(fleet.pick(50, 'nearest').at(-1), 'm9')
  })
})
