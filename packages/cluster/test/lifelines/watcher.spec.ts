import assert from 'node:assert/strict'
import { EndedRuns } from '../../src/lifelines/ended-runs.ts'
import { LifelineWatcher, maxPairs, trialMs } from '../../src/lifelines/watcher.ts'
import { memberWith, partsWith } from '../builder.ts'

function voter() {
  const facts = { boot: 1, address: '10.0.0.2:1', voters: ['a'], ended: [], watched: new Set() }
  const verdicts = []
  const [unlinked, postponed] = [[], []]
  let tokens = 0
  const push = ({ action }) =>
    facts.watched[action.type === 'watch' ? 'add' : 'delete'](action.token)
  const watcher = new LifelineWatcher({
    ...partsWith({
      state: { configuration: facts },
      membership: { get: () => facts },
      context: { push },
      connections: {
        isDirect: (peer) => !unlinked.includes(peer),
        links: { latestBootOf: () => facts.boot, postponeCheck: (peer) => postponed.push(peer) },
        sendAdmin: (_, { lifelineVerdict }) => verdicts.push(lifelineVerdict),
        sendAdminDirectly() {},
      },
    }),
    inbox: { bootOf: () => 1 },
    newToken: () => `t${++tokens}`,
    endedRuns: { add: (peer) => facts.ended.push(peer) },
  })
  const tell = (message, from = 'b') => watcher.onMessage(from, { type: 'admin', message }, 0)
  const line = (line, event, now = 0) =>
    watcher.onInput({ type: 'lifeline', token: 't1', line, event }, now)
  const link = (type, by?, now = 0) => watcher.onInput({ type, peer: 'b', by }, now)
  /** The link has ended by then, as it does with a process. */
  const open = (from = 'b', names = { drained: 'drained', unread: 'unread' }) => {
    tell({ askLifelines: { number: 1 } })
    watcher.work(0)
    line('drained', 'accepted')
    line('unread', 'accepted')
    tell({ lifelinePair: { token: 't1', nonce: 'n', ...names } }, from)
    link('link-closed', 'remote')
  }
  const sign = (apartMs = 0) => {
    line('drained', 'closed')
    line('unread', 'reset', apartMs)
  }
  return { watcher, facts, verdicts, unlinked, postponed, tell, line, link, open, sign }
}

describe("a voter's watch of lifelines", () => {
  it('finds evidence only in a close of the drained line with a reset of the other, in either order', () => {
    const endings = ['closed', 'reset', 'broken']
    for (const drained of endings) {
      for (const unread of endings) {
        for (const order of ['slice', 'toReversed']) {
          const { facts, line, open } = voter()
          open()
          for (const [name, event] of Object.entries({ drained, unread })[order]())
            line(name, event)
          const isSignature = drained === 'closed' && unread === 'reset'
          assert.deepEqual(facts.ended, isSignature ? ['b'] : [], `${drained}, ${unread}`)
          assert.equal(facts.watched.size, 0)
        }
      }
    }
  })

  it('postpones the check of the port only if a majority of the voters remains', () => {
    for (const isThirdLinked of [true, false]) {
      const { facts, unlinked, postponed, open, line } = voter()
      facts.voters = ['a', 'b', 'c']
      if (!isThirdLinked) unlinked.push('c')
      open()
      line('drained', 'closed')
      assert.deepEqual(postponed, isThirdLinked ? ['b'] : [])
    }
  })

  for (const [what, act] of Object.entries({
    'more than 100 ms apart': ({ open, sign }) => [open(), sign(101)],
    'of a pair that another peer has confirmed': ({ open, sign }) => [open('c'), sign()],
    'of a pair with other ports': ({ open, sign }) => [
      open('b', { drained: 'drained', unread: 'x' }),
      sign(),
    ],
    'after a later run is known': ({ open, sign, facts }) => [open(), facts.boot++, sign()],
    'after the identity has appeared at another address': ({ open, sign, facts }) => [
      open(),
      Object.assign(facts, { address: '10.0.0.9:1' }),
      sign(),
    ],
    'after the voter has closed its link itself': ({ open, sign, link }) => [
      open(),
      link('link-opened'),
      link('link-closed', 'local'),
      sign(),
    ],
    'more than a second after the link has ended': ({ open, line }) => [
      open(),
      line('drained', 'closed', 1_001),
      line('unread', 'reset', 1_001),
    ],
    'after a suspension': ({ open, sign, watcher }) => [
      open(),
      watcher.onInput({ type: 'resumed' }, 0),
      sign(),
    ],
    'after the holder has asked again': ({ open, sign, tell }) => [
      open(),
      tell({ askLifelines: { number: 2 } }),
      sign(),
    ],
  })) {
    it(`finds none in endings ${what}`, () => {
      const bench = voter()
      act(bench)
      assert.deepEqual(bench.facts.ended, [])
    })
  }

  for (const [by, afterMs, ended] of [
    ['remote', 1_000, ['b']],
    ['remote', 1_001, []],
    ['local', 0, []],
  ]) {
    it(`waits for an open link, and finds ${ended.length > 0 ? 'evidence' : 'none'} in a ${by} close after ${afterMs} ms`, () => {
      const { link, facts, open, sign } = voter()
      open()
      link('link-opened')
      sign()
      assert.deepEqual(facts.ended, [])
      link('link-closed', by, afterMs)
      assert.deepEqual([facts.ended, facts.watched.size], [ended, 0])
    })
  }

  it('drops a pair when a later run is known, and all pairs with its vote', () => {
    const [restarted, demoted] = [voter(), voter()]
    for (const { open } of [restarted, demoted]) open()
    restarted.facts.boot++
    restarted.watcher.onMember(memberWith('b', { boot: 2 }))
    demoted.facts.voters = ['c']
    demoted.watcher.work(0)
    assert.deepEqual([restarted.facts.watched.size, demoted.facts.watched.size], [0, 0])
  })

  it('watches a bounded number of pairs, and forgets those that are never confirmed', () => {
    const { watcher, facts, tell } = voter()
    for (let i = 0; i < 10 * maxPairs; i++) tell({ askLifelines: { number: 1 } }, `peer ${i}`)
    assert.equal(facts.watched.size, maxPairs)
    watcher.work(watcher.deadline())
    assert.deepEqual([facts.watched.size, watcher.deadline()], [0, undefined])
  })
})

describe("a voter's trial of a path", () => {
  function tried() {
    const bench = voter()
    bench.tell({ askLifelines: { number: 1, wantsTrial: true } })
    bench.watcher.work(0)
    bench.link('link-closed', 'remote')
    for (const name of ['drained', 'unread']) bench.line(name, 'accepted')
    const confirm = (unread = 'unread') =>
      bench.tell({ lifelinePair: { token: 't1', nonce: 'n', drained: 'drained', unread } })
    const trial = (event, line = 'trial') =>
      bench.watcher.onInput({ type: 'lifeline', token: 't2', line, event }, 0)
    trial('accepted')
    return { ...bench, confirm, trial }
  }

  for (const ending of ['reset', 'closed', 'broken', 'nothing']) {
    const isAccepted = ending === 'reset'
    it(`${isAccepted ? 'accepts' : 'refuses'} the pair after the ending "${ending}", before or after the confirmation`, () => {
      for (const order of ['slice', 'toReversed']) {
        const { watcher, facts, verdicts, confirm, trial, sign } = tried()
        for (const act of [confirm, () => ending === 'nothing' || trial(ending)][order]()) act()
        watcher.work(trialMs)
        assert.deepEqual(verdicts, [{ token: 't1', isAccepted, hasFailedTrial: !isAccepted }])
        assert.deepEqual([...facts.watched], isAccepted ? ['t1'] : [])
        sign()
        assert.deepEqual(facts.ended, isAccepted ? ['b'] : [])
      }
    })
  }

  it('finds no evidence in a pair whose trial is open', () => {
    const { facts, confirm, trial, sign } = tried()
    confirm()
    sign()
    trial('reset')
    assert.deepEqual([facts.ended, facts.watched.size], [[], 0])
  })

  it('never takes a trial for a line, whatever its name', () => {
    const { facts, confirm, trial, line } = tried()
    confirm()
    trial('reset')
    line('drained', 'closed')
    trial('reset', 'unread')
    assert.deepEqual(facts.ended, [])
  })

  it('names other ports first, because they explain a failed trial', () => {
    const { verdicts, confirm, trial } = tried()
    trial('closed')
    confirm('translated')
    assert.deepEqual(verdicts, [{ token: 't1', isAccepted: false, hasFailedTrial: false }])
  })
})

describe('the evidence of lifelines', () => {
  function replica(nonce) {
    const facts = { nonce, number: 1, inputs: [] }
    const runs = new EndedRuns(
      partsWith({
        state: {
          sessions: {
            of: () =>
              facts.nonce && {
                id: { number: facts.number, boot: { counter: 1, nonce: facts.nonce } },
              },
          },
        },
        context: { to: (_, { type }) => facts.inputs.push(type), mark() {} },
        connections: { onEnded: () => facts.inputs.push('lease ended') },
      }),
    )
    runs.add('b', 'dead', 0)
    runs.work(0)
    return { runs, facts }
  }

  it('ends nothing of a clone with the same identity and boot counter', () => {
    assert.deepEqual(replica('of the clone').facts.inputs, [])
  })

  it('reports a session that the replica applies late, and no later one', () => {
    const { runs, facts } = replica(undefined)
    for (const nonce of ['dead', 'of a restored disk']) {
      facts.nonce = nonce
      runs.work(1)
    }
    assert.deepEqual(facts.inputs, ['lease ended', 'crashed', 'not-crashed'])
  })

  it('reports no second session of the run, which would prove the evidence false', () => {
    const { runs, facts } = replica('dead')
    facts.number++
    runs.work(1)
    assert.deepEqual(facts.inputs, ['lease ended', 'crashed', 'not-crashed'])
  })
})
