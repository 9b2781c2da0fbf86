/** Each replica that ran when an event was emitted, and keeps running, gets it or calls `onLoss`. */
import assert from 'node:assert/strict'
import { Ledger } from '../src/ledger.ts'
import { violationsOf } from './histories/checker.ts'
import { randomHistory } from './histories/random-history.ts'
import { World } from './histories/world.ts'

const stallMs = 20_000

/** Makes the replica stall or cuts it off, and waits until the others take it for dead. */
async function lose(world, replica, how = 'stall', ms = stallMs) {
  world[how](replica, ms)
  await world.wait(12_000)
}

/** A sender that the replicas know already. */
async function sender(world, kind) {
  const one = await world.add(kind)
  world.emit(one)
  await world.wait(3_000)
  return one
}

/** Scenarios, each of which returns a replica that must call `onLoss` once, or must get all events. */
const [loses, keeps] = [{}, {}]

for (const [how, away] of Object.entries({ stall: 'stalls', cut: 'is cut off' })) {
  loses[`it ${away} during a script`] = async (world) => {
    const [replica] = await world.replicas(2)
    await lose(world, replica, how)
    await world.script()
    return replica
  }
  for (const kind of ['emitter', 'replica']) {
    loses[`it ${away} while a known ${kind} emits and stops`] = async (world) => {
      const [[replica], other] = [await world.replicas(2), await sender(world, kind)]
      await lose(world, replica, how)
      world.emit(other)
      await world.stop(other)
      return replica
    }
    loses[`it ${away} without a witness, and a known ${kind} emits and stops`] = async (world) => {
      const [[replica], other] = [await world.replicas(1), await sender(world, kind)]
      await lose(world, replica, how)
      world.emit(other)
      await world.stop(other)
      await world.wait(3_000)
      assert.match(other.warnings.join(), /finds no replica/)
      return replica
    }
    keeps[`it ${away} while a new ${kind} emits, and keeps running`] = async (world) => {
      const [replica] = await world.replicas(2)
      await lose(world, replica, how, 55_000)
      world.emit(await world.add(kind))
      return replica
    }
  }
  loses[`it ${away} during a script, whose only witness is then killed`] = async (world) => {
    const [replica, witness] = await world.replicas(2)
    await lose(world, replica, how)
    await world.script()
    await world.wait(3_000)
    await world.kill(witness)
    return replica
  }
  keeps[`it ${away} while idle senders stop and crash`] = async (world) => {
    const [replica] = await world.replicas(2)
    const others = []
    for (const kind of ['emitter', 'replica', 'emitter', 'replica'])
      others.push(await sender(world, kind))
    await lose(world, replica, how)
    for (const [i, one] of others.entries()) await world[i < 2 ? 'stop' : 'kill'](one)
    return replica
  }
  for (const [outcome, hasScript] of [
    [loses, true],
    [keeps, false],
  ]) {
    outcome[`it ${away} while all others are replaced${hasScript ? ' after a script' : ''}`] =
      async (world) => {
        const [replica, ...others] = await world.replicas(3)
        await lose(world, replica, how, 100_000)
        if (hasScript) await world.script()
        for (const old of others) {
          await world.replicas(1)
          await world.stop(old)
        }
        return replica
      }
  }
}

Object.assign(loses, {
  'it stalls while a sender emits and is killed': async (world) => {
    const [replica, , other] = await world.replicas(3)
    await lose(world, replica)
    world.emit(other)
    await world.wait(500)
    await world.kill(other)
    return replica
  },
  'it finds the others only after a script': async (world) => {
    await world.replicas(1)
    const replica = await world.add('replica', 6_000)
    await world.wait(1_000)
    await world.script()
    return replica
  },
})

Object.assign(keeps, {
  "it starts after a sender's end, of which a stalled one reads late": async (world) => {
    const [stalled, other] = await world.replicas(2)
    world.stall(stalled, stallMs)
    world.emit(other)
    await world.stop(other)
    await world.wait(10_000)
    return await world.add('replica')
  },
  'a job finds it 6 s after its event': async (world) => {
    const [replica] = await world.replicas(2)
    world.emit(await world.add('emitter', 6_000))
    return replica
  },
  'a script finds it 6 s after its stop began': async (world) => {
    const [replica] = await world.replicas(2)
    await world.script(6_000)
    return replica
  },
  'a script emits, computes for 20 s and stops': async (world) => {
    const [replica] = await world.replicas(2)
    const script = await world.add('emitter', 1)
    world.emit(script)
    await world.wait(1)
    world.stall(script, stallMs)
    await world.settle(0)
    await world.stop(script)
    await world.wait(3_000)
    assert.deepEqual([script.warnings, script.endedAt < world.now], [[], true])
    return replica
  },
  'it stalls for 1.5 s during a script': async (world) => {
    const [replica] = await world.replicas(2)
    world.stall(replica, 1_500)
    await world.script()
    return replica
  },
  'it drains during a script': async (world) => {
    const [replica] = await world.replicas(1)
    await replica.peer.drain()
    const script = await world.script()
    await world.wait(3_000)
    assert.deepEqual([script.warnings, script.endedAt < world.now], [[], true])
    return replica
  },
  'it is the only one, and stalls beside a worker that crashes later': async (world) => {
    const [[replica], worker] = [await world.replicas(1), await sender(world, 'emitter')]
    await lose(world, replica)
    world.emit(worker)
    await world.settle(30_000)
    await world.kill(worker)
    return replica
  },
  'its stall overlaps with that of the only other one': async (world) => {
    const [replica, other] = await world.replicas(2)
    await lose(world, replica)
    world.emit(other)
    await world.wait(500)
    world.stall(other, 40_000)
    return replica
  },
  'the others lose their power and are replaced': async (world) => {
    const [replica, ...others] = await world.replicas(3)
    for (const one of others) world.emit(one)
    await world.wait(500)
    for (const one of others) await world.kill(one, { isSilent: true })
    await world.wait(15_000)
    await world.replicas(2)
    return replica
  },
  'most others stall while one is killed': async (world) => {
    const [replica, other, ...stalled] = await world.replicas(4)
    for (const one of stalled) world.stall(one, stallMs)
    await world.wait(8_000)
    await world.kill(other)
    return replica
  },
})

/** Returns the scenario's replica, the number of events, and the checker's findings. */
async function run(scenario, settleMs) {
  const world = await World.start()
  try {
    const replica = await scenario(world)
    await world.settle(settleMs)
    const sent = world.events.filter(
      ({ sender, at }) => sender !== replica && at >= replica.startedAt,
    ).length
    return { replica, sent, violations: violationsOf(world), log: world.log.join('\n') }
  } finally {
    await world.dispose()
  }
}

describe('a Socket.IO replica', function () {
  this.timeout(120_000)

  for (const [title, scenario] of Object.entries(loses)) {
    it(`calls onLoss if ${title}`, async () => {
      // Without evidence, a member that ended behind a cut may itself be only cut off.
      const { replica, violations, log } = await run(
        scenario,
        /cut off/.test(title) ? 80_000 : 15_000,
      )
      assert.deepEqual([replica.losses.length, violations], [1, []], log)
    })
  }

  for (const [title, scenario] of Object.entries(keeps)) {
    it(`gets all events, without onLoss, if ${title}`, async () => {
      const { replica, sent, violations, log } = await run(scenario, 80_000)
      assert.deepEqual([replica.got.length, replica.losses, violations], [sent, [], []], log)
    })
  }

  // `HISTORIES=200` runs more.
  for (let seed = 1; seed <= Number(process.env.HISTORIES ?? 8); seed++) {
    it(`keeps the rule in random history ${seed}`, async () => {
      const world = await randomHistory(seed)
      const violations = violationsOf(world)
      await world.dispose()
      assert.deepEqual(violations, [], [...violations, ...world.log].join('\n'))
    })
  }

  describe('with a sabotage, fails the check if', () => {
    const { merge, onAway } = Ledger.prototype
    afterEach(() => Object.assign(Ledger.prototype, { merge, onAway }))

    const sabotages = {
      'it ignores the accounts of the others': {
        patch: { merge() {} },
        scenario: loses['it finds the others only after a script'],
        finding: /^silent/,
      },
      'it doubts nothing after an absence': {
        patch: { onAway() {} },
        scenario: loses['it stalls during a script, whose only witness is then killed'],
        finding: /^silent/,
      },
      'no witness removes its doubts': {
        patch: {
          merge(account) {
            merge.call(this, account, false)
          },
        },
        scenario: keeps['it stalls while idle senders stop and crash'],
        finding: /^needless.*onLoss/,
      },
      'a sender keeps nothing for replicas that it has not met': {
        scenario: async (world) => {
          const [replica] = await world.replicas(2)
          await lose(world, replica, 'stall', 40_000)
          const worker = await world.add('emitter')
          worker.peer.messages.hooks.keepFor = () => {}
          world.emit(worker)
          return replica
        },
        finding: /^needless.*missed/,
      },
    }
    for (const [title, { patch, scenario, finding }] of Object.entries(sabotages)) {
      it(title, async () => {
        Object.assign(Ledger.prototype, patch)
        assert.match((await run(scenario, 15_000)).violations.join('\n'), finding)
      })
    }
  })
})
