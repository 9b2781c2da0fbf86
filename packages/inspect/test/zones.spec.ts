import assert from 'node:assert/strict'
import { decodeTags, digestOfZone, encodeTags } from '@quorate/cluster'
import { ZoneNames } from '../src/cluster/zones.ts'

/** A peer whose members are named for their zones, as `a/1`. Those in `silent` do not answer. */
function peerWith(ids, silent = []) {
  const zoneOf = (id) => id.split('/')[0]
  const members = ids.map((id) => {
    const zone = zoneOf(id) ? digestOfZone(zoneOf(id)) : undefined
    return { id, status: 'alive', tags: encodeTags({ ...decodeTags(new Uint8Array(0)), zone }) }
  })
  const asked = []
  const reportOf = async (id) => {
    asked.push(id)
    return { report: silent.includes(id) ? undefined : { zone: zoneOf(id) } }
  }
  const peer = { members: { list: () => members, get: (id) => members[ids.indexOf(id)] } }
  return { names: new ZoneNames(peer, reportOf), asked }
}

describe('the names of zones', () => {
  it('cost no request in a cluster without zones', async () => {
    const { names, asked } = peerWith(['/1', '/2'])
    await names.learn(1)
    assert.deepEqual([names.of('/1'), asked], [undefined, []])
  })

  it('come from any member of the zone, and are null while all of them are silent', async () => {
    const { names, asked } = peerWith(['a/1', 'a/2', 'b/1'], ['a/1', 'b/1'])
    await Promise.all([names.learn(1), names.learn(1)])
    await names.learn(1)
    assert.deepEqual([names.of('a/1'), names.of('b/1'), asked.length], ['a', null, 3])
  })

  it('cost a bounded number of requests at ten times the members or zones', async () => {
    for (const size of [100, 1_000]) {
      const ids = (idOf) => Array.from({ length: size }, (_, i) => idOf(i))
      const [few, many] = [peerWith(ids((i) => `${i % 3}/${i}`)), peerWith(ids((i) => `${i}/1`))]
      await Promise.all([few.names.learn(1), many.names.learn(1)])
      assert.deepEqual([few.asked.length, many.asked.length], [9, 64])
    }
  })
})
