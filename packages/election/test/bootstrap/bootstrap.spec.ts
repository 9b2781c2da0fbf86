import assert from 'node:assert/strict'
import { majority, type PeerId, seededRandom } from '@quorate/kernel'
import {
  Bootstrap,
  type BootstrapEffect,
  type BootstrapInput,
  type BootstrapMessage,
  type BootstrapState,
  encodeBootstrapRecord,
  type Proposal,
} from '../../src/index.ts'
import { roundMs, settings, World } from '../support/bootstrap-network.ts'

describe('bootstrap', () => {
  it('three peers that see each other bootstrap one cluster within milliseconds', () => {
    const world = new World(1, 3, ['a', 'b', 'c'])
    world.seeAll(['a', 'b', 'c'])
    world.run(20)
    assert.equal(world.living().length, 1)
    assert.equal(new Set(world.installedIds()).size, 1)
    const founded = world.peer('c').effects.filter(({ type }) => type === 'founded')
    assert.equal(founded.length, 1)
    assert.match(world.living()[0]?.id ?? '', /^[0-9a-f]{32}$/)
    world.run(10_000)
    assert.equal(world.peer('a').machine.deadline(), undefined, 'no timer is left')
  })

  it('a lone peer bootstraps a cluster only if it expects one peer', () => {
    const alone = new World(1, 1, ['a'])
    alone.seeAll(['a'])
    alone.run(10)
    assert.deepEqual(alone.living()[0]?.voters, ['a'])
    const waiting = new World(1, 2, ['a'])
    waiting.seeAll(['a'])
    waiting.run(10_000)
    assert.deepEqual(waiting.living(), [])
  })

  it('waits while one of the peers may not bootstrap yet', () => {
    const ids = ['a', 'b', 'c']
    const world = new World(1, 3, ids)
    world.seeAll(ids)
    world.peer('c').machine.step({ type: 'candidates', peers: [] }, 0)
    world.run(3_000)
    assert.deepEqual(world.living(), [])
    world.seeAll(ids)
    world.run(3_000)
    assert.equal(new Set(world.installedIds()).size, 1)
  })

  it('does not send an acceptance before it is durable', () => {
    const machine = new Bootstrap({
      id: 'b',
      expect: 2,
      settings,
      random: seededRandom(1),
      roundMs,
    })
    const proposal = { id: '0'.repeat(32), voters: ['a', 'b'], settings }
    const effects = machine.step(
      { type: 'message', from: 'a', message: { type: 'propose', proposal } },
      0,
    )
    assert.deepEqual(
      effects.map(({ type }) => type),
      ['mark', 'persist'],
    )
    const accepting = machine.step({ type: 'persisted', token: 1 }, 5)
    assert.deepEqual(said(accepting), ['accept'])
    assert.equal(machine.state, 'ratified')
    // The ratification by a alone is not a majority, and this peer's own counts only once durable.
    const ratify = { type: 'ratify', id: proposal.id } as const
    assert.deepEqual(said(machine.step({ type: 'message', from: 'a', message: ratify }, 5)), [])
    assert.equal(machine.state, 'ratified')
    const ratifying = machine.step({ type: 'persisted', token: 2 }, 6)
    assert.deepEqual(said(ratifying), ['ratify'])
    assert.equal(machine.state, 'installed')
    assert.ok(!ratifying.some(({ type }) => type === 'founded'), 'no installation is announced yet')
    const done = machine.step({ type: 'persisted', token: 3 }, 7)
    assert.ok(done.some(({ type }) => type === 'founded'))
  })

  it('six candidates that expect three bootstrap nothing, and report why', () => {
    const ids = ['a', 'b', 'c', 'd', 'e', 'f']
    const world = new World(1, 3, ids)
    world.seeAll(ids)
    world.run(5_000)
    assert.deepEqual(world.living(), [])
    const [refused] = world.peer('a').effects.filter(({ type }) => type === 'refused')
    assert.deepEqual(refused, { type: 'refused', reason: 'too-many', candidates: 6 })
  })

  it('does not report a restarted candidate that briefly counts twice', () => {
    const ids = ['a', 'b', 'c', 'd', 'e', 'former']
    const world = new World(1, 3, ids)
    world.seeAll(ids)
    world.run(1_000)
    assert.deepEqual(world.living(), [])
    world.seeAll(ids.slice(0, 5))
    world.run(5_000)
    assert.equal(world.living().length, 1)
    assert.ok(!world.peer('a').effects.some(({ type }) => type === 'refused'))
  })

  it('refuses different settings, and both sides name the other peer', () => {
    const world = new World(1, 3, ['a', 'b', 'c'], 'b')
    world.seeAll(['a', 'b', 'c'])
    world.run(5_000)
    assert.deepEqual(world.living(), [])
    const at = (id: PeerId) => world.peer(id).effects.filter(({ type }) => type === 'refused')
    const theirs = new Uint8Array([9])
    assert.deepEqual(at('a'), [
      { type: 'refused', reason: 'settings', peer: 'b', settings: theirs },
    ])
    assert.deepEqual(at('b'), [{ type: 'refused', reason: 'settings', peer: 'a', settings }])
  })

  it('a member that dies before it accepts is replaced by another candidate', () => {
    const world = new World(1, 3, ['a', 'b', 'c', 'd'])
    world.peer('c').crash()
    for (const id of ['a', 'b']) world.see(id, ['a', 'b', 'c'])
    world.run(200)
    for (const id of ['a', 'b', 'd']) world.see(id, ['a', 'b', 'd'])
    world.run(3_000)
    assert.deepEqual(world.living()[0]?.voters, ['a', 'b', 'd'])
    // The dead peer returns, learns of the old proposal, and joins no other proposal on its own.
    world.peer('c').start()
    world.run(1_000)
    assert.equal(world.peer('c').installed, undefined)
  })

  it('skips a live peer that accepts nothing, even the proposer', () => {
    for (const silent of ['a', 'b', 'c', 'd']) {
      const ids = ['a', 'b', 'c', 'd']
      const world = new World(1, 3, ids)
      world.passes = (from, to) => from !== silent && to !== silent
      world.seeAll(ids)
      world.run(10_000)
      const others = ids.filter((id) => id !== silent)
      assert.deepEqual(world.living()[0]?.voters, others)
    }
  })

  it('a peer that installed informs the others, even after the proposer died', () => {
    const world = new World(1, 3, ['a', 'b', 'c'])
    world.seeAll(['a', 'b', 'c'])
    for (let i = 0; i < 100 && world.peer('c').installed === undefined; i++) world.run(0.5)
    world.peer('a').crash()
    world.run(500)
    assert.equal(world.living().length, 1)
  })

  it('never bootstraps an existing cluster a second time', () => {
    const world = new World(1, 3, ['a', 'b', 'c'])
    world.input('b', { type: 'withdraw', foundingId: '1'.repeat(32) })
    world.seeAll(['a', 'b', 'c'])
    world.run(5_000)
    assert.deepEqual(world.living(), [])
    world.input('b', { type: 'withdraw', foundingId: undefined })
    world.run(5_000)
    assert.equal(world.living().length, 1, 'until it is gone')
  })

  it('a peer that abandoned still installs when it learns that another peer did', () => {
    const foundingId = proposal3.id
    const founded = { type: 'founded', proposal: proposal3 } as const
    const words: BootstrapInput[] = [
      { type: 'message', from: 'b', message: founded },
      { type: 'heard-founded', foundingId },
      { type: 'withdraw', foundingId },
    ]
    for (const word of words) {
      const machine = restored('abandoned')
      machine.step({ type: 'heard-founded', foundingId: '1'.repeat(32) }, 1)
      machine.step({ type: 'message', from: 'x', message: founded }, 1)
      assert.equal(machine.state, 'abandoned', 'ignores another proposal and a non-member')
      machine.step(word, 2)
      assert.equal(machine.state, 'installed', word.type)
    }
  })

  it('does not accept a late copy of a proposal it was freed from', () => {
    for (const state of ['accepted', 'ratified', 'abandoned'] as const) {
      const machine = restored(state)
      const abandon = { type: 'abandon', id: proposal3.id, isAnswer: false } as const
      machine.step(from('a', abandon), 1)
      assert.equal(machine.state, state === 'abandoned' ? 'free' : state)
      machine.step(from('b', abandon), 1)
      assert.equal(machine.state, 'free')
      machine.step({ type: 'persisted', token: 1 }, 1)
      const effects = machine.step(from('a', { type: 'propose', proposal: proposal3 }), 2)
      assert.equal(machine.state, 'free')
      const answer = { ...abandon, isAnswer: true }
      assert.deepEqual(effects, [{ type: 'send', to: 'a', message: answer }])
    }
  })

  it('after a restart, an acceptance still binds and an installation is announced again', () => {
    const world = new World(1, 3, ['a', 'b', 'c'])
    world.peer('c').crash()
    for (const id of ['a', 'b']) world.see(id, ['a', 'b', 'c'])
    world.run(100)
    world.peer('b').crash()
    world.peer('b').start()
    assert.equal(world.peer('b').machine.state, 'accepted')
    world.peer('c').start()
    world.run(300)
    assert.equal(new Set(world.installedIds()).size, 1)
    world.peer('b').effects.length = 0
    world.peer('b').crash()
    world.peer('b').start()
    world.run(10)
    assert.ok(world.peer('b').effects.some(({ type }) => type === 'founded'))
  })

  it('restores every state after a restart', () => {
    const firstWords = (machine: Bootstrap) => said(machine.step({ type: 'tick' }, 1))
    const accepted = restored('accepted')
    assert.deepEqual(firstWords(accepted), ['accept', 'accept'])
    accepted.step({ type: 'tick' }, 1 + 30 * roundMs)
    assert.equal(accepted.state, 'abandoned')

    const ratified = restored('ratified')
    assert.deepEqual(firstWords(ratified), ['ratify', 'ratify'])
    ratified.step({ type: 'withdraw', foundingId: '1'.repeat(32) }, 2)
    ratified.step({ type: 'tick' }, 1_000 * roundMs)
    assert.equal(ratified.state, 'ratified', 'it never abandons')
    ratified.step(from('a', { type: 'ratify', id: proposal3.id }), 1_000 * roundMs)
    assert.equal(ratified.state, 'installed', 'its own ratification counts')

    const abandoned = restored('abandoned')
    assert.deepEqual(firstWords(abandoned), ['abandon', 'abandon'])
    abandoned.step(from('a', { type: 'ratify', id: proposal3.id }), 2)
    assert.equal(abandoned.state, 'abandoned', 'it never ratifies')
    abandoned.step(from('b', { type: 'ratify', id: proposal3.id }), 3)
    assert.equal(abandoned.state, 'installed', 'ratification by a majority is enough')

    const installed = restored('installed')
    const effects = installed.step({ type: 'tick' }, 1)
    assert.ok(effects.some((effect) => effect.type === 'founded' && effect.id === proposal3.id))
    installed.step(from('a', { type: 'abandon', id: proposal3.id, isAnswer: false }), 2)
    installed.step(from('b', { type: 'abandon', id: proposal3.id, isAnswer: false }), 2)
    assert.equal(installed.state, 'installed', 'installation is final')

    const free = restored('free')
    const answer = free.step(from('a', { type: 'propose', proposal: proposal3 }), 1)
    assert.deepEqual(said(answer), ['abandon'])
    assert.equal(free.state, 'free')
  })

  it('frees a peer that abandoned or ratified once all other members have certainly ended', () => {
    for (const state of ['accepted', 'abandoned', 'ratified', 'installed'] as const) {
      const machine = restored(state)
      machine.step({ type: 'candidates', peers: ['c'], ended: ['a'] }, 1)
      assert.equal(machine.state, state, 'b may have installed it')
      machine.step({ type: 'candidates', peers: ['c'], ended: ['a', 'b'] }, 1)
      const hasDecided = state === 'abandoned' || state === 'ratified'
      assert.equal(machine.state, hasDecided ? 'free' : state)
    }
  })

  it('one ratification tells a peer that all members accepted', () => {
    const machine = restored('accepted')
    machine.step(from('x', { type: 'ratify', id: proposal3.id }), 1)
    assert.equal(machine.state, 'accepted', 'a non-member is ignored')
    machine.step(from('a', { type: 'ratify', id: proposal3.id }), 1)
    assert.equal(machine.state, 'ratified')
  })
})

describe('bootstrap: when only some members abandon', () => {
  it('three abandon and two learn too late that all accepted: all are freed and bootstrap again', () => {
    const ids = ['p1', 'p2', 'p3', 'p4', 'p5']
    const late = ['p3', 'p5']
    const world = new World(357, 5, ids)
    // The last acceptance reaches only p3, and no other peer learns what those two know.
    world.passes = (from, to, { type }) =>
      type !== 'abandon' && (late.includes(to) || !(from === 'p5' || type === 'ratify'))
    world.seeAll(ids)
    world.run(30 * roundMs + 50)
    assert.deepEqual(world.states(), [
      'abandoned',
      'abandoned',
      'ratified',
      'abandoned',
      'ratified',
    ])
    world.passes = () => true
    world.run(10 * roundMs)
    assert.deepEqual(world.states(), Array(5).fill('installed'))
    assert.equal(world.everInstalled.size, 1)
  })

  for (const n of [2, 3, 4, 5, 6]) {
    it(`no split of ${n} members blocks them`, () => {
      const ids = ['a', 'b', 'c', 'd', 'e', 'f'].slice(0, n)
      for (let mask = 0; mask < 2 ** n; mask++) {
        const withdrawn = ids.filter((_, i) => (mask & (1 << i)) !== 0)
        // The second of two members knows that all accepted as soon as it accepts.
        if (n === 2 && withdrawn.includes('b')) continue
        const split = `split ${withdrawn.join('')}`
        const world = new World(1 + mask, n, ids)
        // The members that will abandon receive the proposal and nothing else.
        world.passes = (_, to, { type }) => type === 'propose' || !withdrawn.includes(to)
        world.seeAll(ids)
        world.run(10 * roundMs)
        world.passes = (from, to, { type }) =>
          type !== 'abandon' && !withdrawn.includes(to) && !withdrawn.includes(from)
        world.run(25 * roundMs)
        const isFounded = n - withdrawn.length >= majority(n)
        for (const { id, machine } of world.peers.values()) {
          const state = isFounded ? 'installed' : 'ratified'
          if (!withdrawn.includes(id)) assert.equal(machine.state, state, split)
          // With two members, one abandonment is enough, so that member is free and tries again.
          else if (n > 2) assert.equal(machine.state, 'abandoned', split)
        }
        const installed = [...world.everInstalled.keys()]
        assert.equal(installed.length, isFounded ? 1 : 0, split)
        world.passes = () => true
        world.run(10 * roundMs)
        assert.deepEqual(world.states(), Array(n).fill('installed'), split)
        assert.equal(world.everInstalled.size, 1, split)
      }
    })
  }

  for (const [n, deaths] of [
    [3, 1],
    [4, 1],
    [5, 2],
    [6, 2],
  ] as const) {
    it(`of ${n} members ${deaths} may die after they have accepted`, () => {
      const ids = ['a', 'b', 'c', 'd', 'e', 'f'].slice(0, n)
      const dying = ids.slice(-deaths)
      const world = new World(n, n, ids)
      // Their acceptance reaches only b, and they receive no other acceptance.
      world.passes = (from, to, { type }) =>
        dying.includes(to) ? type === 'propose' : !dying.includes(from) || to === 'b'
      world.seeAll(ids)
      while (world.peer('b').machine.state === 'free') world.run(0.1)
      while (world.peer('b').machine.state === 'accepted') world.run(0.1)
      for (const id of dying) world.peer(id).crash()
      world.run(2 * roundMs)
      assert.deepEqual(world.states().slice(0, n - deaths), Array(n - deaths).fill('installed'))
      // A member that returns with its disk learns of the cluster.
      world.passes = () => true
      for (const id of dying) world.peer(id).start()
      world.run(2 * roundMs)
      assert.deepEqual(world.states(), Array(n).fill('installed'))
    })
  }
})

describe('bootstrap: when neither count can be reached', () => {
  it('bound peers wait for the dead member, report it once, and continue when it returns', () => {
    const ids = ['a', 'b', 'c']
    const world = new World(1, 3, ids)
    // c accepts and dies. b knows of the acceptance, but that never reaches a.
    world.passes = (from, to, { type }) =>
      to === 'c' ? type === 'propose' : from === 'c' ? to === 'b' : type !== 'ratify'
    world.seeAll(ids)
    while (world.peer('b').machine.state !== 'ratified') world.run(0.1)
    world.peer('c').crash()
    world.run(35 * roundMs)
    assert.deepEqual(world.states().slice(0, 2), ['abandoned', 'ratified'])
    world.passes = () => true
    assert.deepEqual(waiting(world, 'a'), [], 'a short wait is not reported')
    world.run(250 * roundMs)
    assert.deepEqual(world.states().slice(0, 2), ['abandoned', 'ratified'])
    for (const id of ['a', 'b']) {
      assert.deepEqual(waiting(world, id), [['c']], `${id} names the peer it waits for`)
    }
    world.peer('c').start()
    world.run(40 * roundMs)
    assert.deepEqual(world.states(), Array(3).fill('installed'))
  })
})

/** The peers that this peer reported waiting for, one list per report. */
function waiting(world: World, id: PeerId): (readonly PeerId[])[] {
  return world
    .peer(id)
    .effects.flatMap((effect) =>
      effect.type === 'refused' && effect.reason === 'waiting' ? [effect.peers] : [],
    )
}

const proposal3: Proposal = { id: '0'.repeat(32), voters: ['a', 'b', 'c'], settings }

/** Peer c of three, restarted with this record. */
function restored(state: BootstrapState): Bootstrap {
  const isOver = state === 'free' || state === 'abandoned'
  const record = encodeBootstrapRecord({
    state,
    proposal: state === 'free' ? undefined : proposal3,
    abandoned: isOver ? [proposal3.id] : [],
  })
  const random = seededRandom(1)
  return new Bootstrap({ id: 'c', expect: 3, settings, random, roundMs, restored: record })
}

function from(peer: PeerId, message: BootstrapMessage): BootstrapInput {
  return { type: 'message', from: peer, message }
}

function said(effects: readonly BootstrapEffect[]): string[] {
  return effects.flatMap((effect) => (effect.type === 'send' ? effect.message.type : []))
}
