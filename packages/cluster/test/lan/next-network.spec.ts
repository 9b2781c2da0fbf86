import assert from 'node:assert/strict'
import { integerBelow, type Random, seededRandom, shuffled } from '@quorate/kernel'
import { sized } from '@quorate/kernel/test-size'
import { patientSearches } from '../../src/lan/network-choice.ts'
import { nextNetwork, type Searcher } from '../../src/lan/next-network.ts'

const shop = { id: 'shop', epoch: 1 }
const voters = ['a', 'b', 'c', 'd', 'e']

function answer(id: string, more = {}) {
  return { id, cluster: shop, origin: undefined, hasLeader: false, mayYield: false, ...more }
}

function member(id: string, more = {}): Searcher {
  return { id, own: { cluster: 'shop', voters }, isLeader: false, mayYield: false, ...more }
}

/** The best interface comes first, and `*` marks the current one. Returns `host`, `host later` or `stay`. */
function decide(searcher: Searcher, layout: Record<string, ReturnType<typeof answer>[]>): string {
  const networks = Object.entries(layout).map(([name, answers]) => {
    return { host: name.replace('*', ''), isCurrent: name.includes('*'), answers }
  })
  const move = nextNetwork(searcher, networks)
  return move === undefined ? 'stay' : `${move.host}${move.isPatient ? ' later' : ''}`
}

describe('the choice of a network', () => {
  const [a, b, c, d] = [answer('a'), answer('b'), answer('c'), answer('d')]
  const led = answer('z', { hasLeader: true })
  const stranger = answer('a', { cluster: { id: 'other', epoch: 1 }, hasLeader: true })
  const fresh = answer('new', { cluster: undefined })

  it('follows its own leader past any number of voters, and never leaves it', () => {
    assert.equal(decide(member('e'), { '*eth': [a, b, c], wifi: [led] }), 'wifi')
    assert.equal(decide(member('e'), { eth: [a, b, c, led], '*wifi': [led] }), 'stay')
  })

  it('follows the leader of a cluster that was recovered from its own', () => {
    const recovered = { ...stranger, origin: { id: 'shop', revision: 7 } }
    assert.equal(decide(member('e'), { '*eth': [], wifi: [recovered] }), 'wifi')
  })

  it('moves only to more of its voters than answer here', () => {
    assert.equal(decide(member('a'), { '*eth': [], wifi: [b, c] }), 'wifi')
    assert.equal(decide(member('e'), { eth: [a], '*wifi': [b] }), 'stay')
    const others = [stranger, fresh, answer('learner')]
    assert.equal(decide(member('e'), { '*eth': [], wifi: others }), 'stay')
  })

  it('lets the group with the lowest id wait for an equal one', () => {
    assert.equal(decide(member('d'), { '*eth': [a], wifi: [b, c] }), 'wifi later')
    assert.equal(decide(member('b'), { '*wifi': [c], eth: [a, d] }), 'eth')
    assert.equal(decide(member('c'), { '*eth': [], usb: [b], wifi: [a] }), 'wifi')
    assert.equal(decide(member('0-learner'), { '*eth': [], wifi: [b] }), 'wifi')
  })

  it('returns to the best interface if nothing answers', () => {
    assert.equal(decide(member('a'), { eth: [], '*wifi': [] }), 'eth later')
    assert.equal(decide(member('a'), { '*eth': [], wifi: [] }), 'stay')
  })

  it('takes any network once its own is gone', () => {
    assert.equal(decide(member('a'), { usb: [], wifi: [] }), 'usb')
    assert.equal(decide(member('a'), { usb: [], wifi: [b] }), 'wifi')
    assert.equal(decide(member('a'), {}), 'stay')
  })

  it('moves a new device to any cluster, and rather to one with a leader', () => {
    const device = member('x', { own: undefined })
    assert.equal(decide(device, { '*eth': [fresh], wifi: [a] }), 'wifi')
    assert.equal(decide(device, { eth: [a, b], '*wifi': [c] }), 'stay')
    assert.equal(decide(device, { '*eth': [b, c], wifi: [stranger] }), 'wifi')
  })

  it('moves a lone leader only to a member or a new device that does not come', () => {
    const leader = member('a', { isLeader: true })
    assert.equal(decide(leader, { eth: [stranger], '*wifi': [] }), 'stay')
    assert.equal(decide(leader, { eth: [answer('learner')], '*wifi': [] }), 'eth later')
    assert.equal(decide(leader, { eth: [fresh], '*wifi': [] }), 'eth later')
  })

  it('moves a mistaken first start to a cluster that stays, and no device to it', () => {
    const mistaken = member('x', { isLeader: true, mayYield: true })
    const alike = { ...stranger, mayYield: true }
    assert.equal(decide(mistaken, { '*hotspot': [], eth: [stranger] }), 'eth')
    assert.equal(decide(mistaken, { '*hotspot': [], eth: [alike] }), 'stay')
    assert.equal(decide(member('y', { own: undefined }), { '*eth': [], a: [alike], b: [led] }), 'b')
  })

  describe('on any layout of networks', () => {
    const layouts = sized({ quick: 500, full: 5_000 })
    const schedules: Record<string, (random: Random) => boolean> = {
      'all search and move at the same instants': () => true,
      'they search at random times': (random) => integerBelow(random, 2) === 0,
    }

    for (const [name, isDue] of Object.entries(schedules)) {
      it(`comes to rest, with no voter alone that could join another, if ${name}`, () => {
        for (let seed = 1; seed <= layouts; seed++) {
          const random = seededRandom(seed)
          const devices = drawDevices(random)
          let rounds = 0
          while (playRound(devices, () => isDue(random))) {
            assert.ok(++rounds < 100, `seed ${seed} never ends: ${JSON.stringify(devices)}`)
          }
          for (const device of devices) {
            const others = devices.filter((one) => one !== device && voters.includes(one.id))
            const couldJoin = others.some(({ at }) => device.networks.includes(at))
            const hasJoined = others.some(({ at }) => at === device.at)
            assert.equal(hasJoined, couldJoin, `seed ${seed}: ${JSON.stringify(devices)}`)
          }
        }
      })
    }
  })
})

interface Device {
  readonly id: string
  readonly networks: readonly string[]
  at: string
  /** The hosts that its latest searches have given, as long as they agree. */
  wishes: string[]
}

/** Some of five voters and two learners, each with some of up to five networks in an order of its own. */
function drawDevices(random: Random): Device[] {
  const all = ['n1', 'n2', 'n3', 'n4', 'n5'].slice(0, 2 + integerBelow(random, 4))
  const ids = shuffled(random, [...voters, '0-learner', 'z-learner'])
  return ids.slice(0, 2 + integerBelow(random, 6)).map((id) => {
    const networks = shuffled(random, all).slice(0, 1 + integerBelow(random, all.length))
    return { id, networks, at: shuffled(random, networks)[0] as string, wishes: [] }
  })
}

/** No leader is ever elected, which would end the search early. Returns whether any device wants to move. */
function playRound(devices: readonly Device[], isDue: () => boolean): boolean {
  const moves = devices.map((device) => {
    const networks = device.networks.map((host) => {
      const there = devices.filter((one) => one !== device && one.at === host)
      return { host, isCurrent: host === device.at, answers: there.map(({ id }) => answer(id)) }
    })
    return { device, move: nextNetwork(member(device.id), networks) }
  })
  for (const { device, move } of moves.filter(isDue)) {
    device.wishes = move ? [...device.wishes.filter((host) => host === move.host), move.host] : []
    if (move === undefined || (move.isPatient && device.wishes.length < patientSearches)) continue
    device.at = move.host
    device.wishes = []
  }
  return moves.some(({ move }) => move !== undefined)
}
