import assert from 'node:assert/strict'
import { majority, type PeerId } from '@quorate/kernel'
import { sized } from '@quorate/kernel/test-size'
import { World } from '../support/bootstrap-network.ts'

const seeds = sized({ quick: 200, full: 600 })

describe('bootstrap: invariants', function () {
  this.timeout(60_000)

  it('two proposals that share a member are never both installed, and one is installed', () => {
    let blocked = 0
    for (let seed = 1; seed <= seeds; seed++) {
      const expect = 3 + (seed % 3)
      const ids = ['a', 'b', 'c', 'd', 'e', 'f', 'g'].slice(0, expect + 2)
      const world = new World(seed, expect, ids)
      const dead = storm(world, expect, ids)
      checkDisjoint(world, seed)
      calm(world, ids, dead)
      checkDisjoint(world, seed)
      const [founded] = world.living()
      if (founded === undefined) {
        assert.ok(
          isExcused(world, dead),
          `seed ${seed}: no cluster was bootstrapped, ${world.states()}`,
        )
        blocked++
        continue
      }
      for (const voter of founded.voters) {
        if (dead.has(voter)) continue
        assert.equal(world.peer(voter).machine.state, 'installed', `seed ${seed}: ${voter}`)
      }
    }
    assert.ok(blocked <= seeds / 100, `${blocked} of ${seeds} runs wait for a dead member`)
  })
})

/**
 * Injects losses, partitions, crashes and wrong membership views. Returns the peers that died
 * permanently.
 */
function storm(world: World, expect: number, ids: readonly PeerId[]): ReadonlySet<PeerId> {
  const { random } = world
  const anyone = () => ids[Math.floor(random.next() * ids.length)] as PeerId
  const deaths = random.next() < 0.5 ? 0 : expect - majority(expect)
  const dead = new Set<PeerId>()
  world.faults = {
    loss: 0.35 * Math.sqrt(random.next()),
    doubled: 0,
    delayMs: [0.1, random.next() < 0.5 ? 20 : 1_000],
    diskMs: [0, 30 * random.next()],
  }
  let island = new Set<PeerId>()
  world.passes = (from, to) => island.has(from) === island.has(to)
  for (let at = 0; at < 5_000; at += 50) {
    const id = anyone()
    world.see(
      id,
      ids.filter((other) => other === id || random.next() < 0.9),
    )
    if (random.next() < 0.1) island = new Set(ids.filter(() => random.next() < 0.3))
    if (random.next() < 0.1) island = new Set()
    const victim = world.peer(anyone())
    if (random.next() < 0.03) {
      if (!victim.isUp && !dead.has(victim.id)) victim.start()
      else if (victim.isUp) victim.crash()
    }
    if (random.next() < 0.01 && dead.size < deaths) {
      victim.crash()
      dead.add(victim.id)
    }
    world.run(50)
  }
  return dead
}

/** Ends the faults: no message is lost, and all peers except the dead are up and see each other. */
function calm(world: World, ids: readonly PeerId[], dead: ReadonlySet<PeerId>): void {
  world.faults = { ...world.faults, loss: 0, delayMs: [0.1, 2] }
  world.passes = () => true
  const living = ids.filter((id) => !dead.has(id))
  for (const id of living) if (!world.peer(id).isUp) world.peer(id).start()
  for (let i = 0; i < 60; i++) {
    const outside = living.filter((id) => world.peer(id).installed === undefined)
    for (const id of outside) world.see(id, outside)
    world.run(100)
  }
}

/**
 * The one case that may wait for a dead member: a live member has ratified a proposal that the dead
 * one accepted, and another live member has abandoned it, so neither count is reached.
 */
function isExcused(world: World, dead: ReadonlySet<PeerId>): boolean {
  const states = new Set(world.states())
  return dead.size > 0 && states.has('ratified') && states.has('abandoned')
}

function checkDisjoint(world: World, seed: number): void {
  const voted = new Map<PeerId, string>()
  for (const [id, voters] of world.everInstalled) {
    for (const voter of voters) {
      assert.ok(
        !voted.has(voter),
        `seed ${seed}: two installed proposals share the member ${voter}`,
      )
      voted.set(voter, id)
    }
  }
}
