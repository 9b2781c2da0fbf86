import assert from 'node:assert/strict'
import { decodeTags, type Tags } from '@quorate/cluster'
import { digestOfId } from '@quorate/cluster/internal/wire/tags.ts'
import { diagnose } from '../../src/outage/diagnosis.ts'
import { type Answer, type Seen, survey } from '../../src/outage/survey.ts'

const nowhere = { term: 0, index: 0 }

function votersNamed(...names: string[]): Answer['voters'] {
  return names.map((name) => ({ id: `id-${name}`, name, address: `${name}:1`, isMissing: false }))
}

/** A live voter on disk, in a cluster of `a`, `b` and `c`. With `null`, it has not answered. */
function member(name: string, tags: Partial<Tags> = {}, answer: Partial<Answer> | null = {}): Seen {
  const usual = { clusterId: 'ours', isVoter: true, isDurable: true }
  return {
    id: `id-${name}`,
    name,
    address: `${name}:1`,
    status: 'alive',
    tags: { ...decodeTags(new Uint8Array()), ...usual, ...tags },
    answer:
      answer === null
        ? undefined
        : {
            term: 2,
            leader: undefined,
            revision: 7,
            appliedIndex: 20,
            last: { term: 2, index: 20 },
            store: { keys: 1, bytes: 1, maxBytes: 9 },
            voters: votersNamed('a', 'b', 'c'),
            hasDisks: tags.isDurable ?? true,
            waitReason: undefined,
            ...answer,
          },
  }
}

const noLog = { last: nowhere, voters: [], term: 0, revision: 0, hasDisks: undefined }
const tool = member('tool', { isObserver: true, isVoter: false, isDurable: false }, noLog)

function outageOf(...members: Seen[]) {
  const outage = diagnose(survey(tool, [tool, ...members]))
  return { ...outage, advice: outage.steps.join('\n') }
}

describe('diagnose', () => {
  it('follows the advice of voters that hold back, unless the others can elect a leader', () => {
    const waitReason = 'this peer has started from an old copy; run `quorate recover`'
    const sole = { voters: votersNamed('a') }
    const pair = outageOf(
      member('a', {}, { ...sole, waitReason, isHeldBack: true }),
      member('b', { isVoter: false }, sole),
    )
    assert.match(pair.summary, /cannot elect a leader without a,/)
    assert.equal(pair.advice, `a reports: ${waitReason}.`)
    const two = [member('a', {}, { waitReason, isHeldBack: true }), member('b')]
    assert.match(outageOf(...two).advice, /^First bring back c\.\na reports/)
    assert.match(outageOf(...two, member('c')).advice, /Do not force a recovery/)
  })

  it('knows a voter that holds back by its field, whatever its words', () => {
    const outageWith = (answer) => outageOf(member('a', {}, answer), member('b'))
    assert.match(outageWith({ isHeldBack: true, waitReason: 'other words' }).summary, /without a,/)
    const mere = { isHeldBack: false, waitReason: 'do not run `quorate recover`' }
    assert.match(outageWith(mere).advice, /Do not force a recovery/)
  })

  it('neither starts nor empties a refused voter that the majority needs', () => {
    const refusals = [{ peer: 'id-c', name: 'c', reason: 'other-history' }]
    const outage = outageOf(member('a', {}, { refusals }))
    assert.match(outage.summary, /without c, whose data is in doubt because a disk went back/)
    assert.match(
      outage.advice,
      /^First bring back b,.*\n.*Stop all others, rename.*quorate recover/,
    )
    assert.match(outage.refusals[0].remedy, /^keep all storage directories/)
  })

  it('names the data that was set aside as a way to free a disk', () => {
    const full = ['a', 'b'].map((name) => member(name, { isFull: true }))
    assert.match(outageOf(...full, member('c')).advice, /set-aside/)
  })

  it('does not claim that there is no cluster, if an observer has reached no peer', () => {
    const lost = { ...tool, tags: { ...tool.tags, clusterId: undefined } }
    const dead: Seen = { ...member('a', {}, null), status: 'dead' }
    for (const members of [[lost], [lost, dead]]) {
      const { cause, summary, steps } = diagnose(survey(lost, members))
      assert.equal(cause, 'unknown')
      assert.match(summary, /^tool reaches no running peer/)
      assert.doesNotMatch(steps.join(), /bootstrap/)
    }
  })

  it('suspects its own network, and advises nothing that loses data, if no peer has answered', () => {
    const withLog = member('tool', tool.tags)
    const newReplica = member('tool', { isVoter: false }, noLog)
    const silent = (tags: Partial<Tags>) => ['a', 'b'].map((name) => member(name, tags, null))
    const sights: Seen[][] = [
      silent({}),
      silent({ isDurable: false }),
      [...silent({}), member('c', { clusterId: 'other' }, null)],
      silent({}).map((one) => ({ ...one, status: 'dead' })),
    ]
    for (const self of [tool, withLog, newReplica]) {
      for (const members of sights) {
        const { cause, summary, steps } = diagnose(survey(self, [self, ...members]))
        assert.equal(cause, 'unknown')
        assert.match(summary, /the state of the cluster is unknown/)
        assert.match(steps[0]!, /TCP and UDP/)
        assert.doesNotMatch(steps.join(), /recover|restore|restart|empty/)
      }
    }
  })

  it('suggests a longer timeout on loopback, where NAT cannot be the cause', () => {
    const self = { ...tool, address: '127.0.0.1:7400' }
    const { steps } = diagnose(survey(self, [self, member('a', {}, null)]))
    assert.match(steps[0]!, /longer --timeout/)
    assert.doesNotMatch(steps.join(), /NAT/)
  })

  it('advises a restart before a forced recovery, if the voters have disks', () => {
    const { cause, missing, steps } = outageOf(member('c'))
    assert.equal(cause, 'voters-missing')
    assert.deepEqual(
      missing?.map(({ name, address }) => [name, address]),
      [
        ['a', 'a:1'],
        ['b', 'b:1'],
      ],
    )
    assert.match(steps[0]!, /^Start at least 1 of a, b again/)
    assert.match(steps[1]!, /^Only if .*`quorate recover c`/)
  })

  it('names a voter that the leader finds stalled, and advises no recovery', () => {
    const leader = member('a', { stalled: [digestOfId('id-b')] }, { leader: 'id-a' })
    const { cause, missing, summary, advice } = outageOf(leader, member('b'))
    assert.equal(cause, 'voters-missing')
    assert.deepEqual(
      missing?.map(({ status }) => status),
      ['stalled', 'unreachable'],
    )
    assert.match(summary, /replication to b makes no progress/)
    assert.match(advice, /Do not force a recovery.*bring back c/s)
  })

  it('advises to wait for an automatic cluster in memory', () => {
    const { advice } = outageOf(
      member('c', { isDurable: false, isAuto: true }, { waitReason: 'x:1 is silent' }),
    )
    assert.match(advice, /^Wait: .* from the data of c.*c reports: x:1 is silent/s)
    assert.doesNotMatch(advice, /quorate recover/)
  })

  it('does not advise to wait for an automatic cluster on disks', () => {
    assert.match(outageOf(member('c', { isAuto: true })).advice, /^Start .*quorate recover c/s)
  })

  it('offers a forced recovery or an empty cluster, if the voters were in memory', () => {
    assert.match(
      outageOf(member('c', { isDurable: false })).advice,
      /quorate recover c.*restart all peers/s,
    )
  })

  it('prefers the later term, then the longer log, then a voter', () => {
    const learner = (last: Answer['last']) => member('b2', { isVoter: false }, { last })
    assert.equal(outageOf(member('c'), learner({ term: 3, index: 15 })).newest?.name, 'b2')
    assert.equal(outageOf(member('c'), learner({ term: 2, index: 21 })).newest?.name, 'b2')
    assert.equal(outageOf(member('c'), learner({ term: 2, index: 20 })).newest?.name, 'c')
  })

  it('never names a peer without a disk or without a log for a cluster on disks', () => {
    const inMemory = member('m', { isVoter: false, isDurable: false }, { hasDisks: true })
    const { newest, advice, reachable } = outageOf(inMemory, member('e', { isVoter: false }, noLog))
    assert.equal(newest, null)
    assert.match(advice, /^Start .*quorate restore/s)
    assert.deepEqual([reachable[1]?.revision, reachable[1]?.note], [null, 'no data'])
  })

  it('gives no size of the store for a peer that has restarted and applied nothing', () => {
    const store = { keys: 0, bytes: 0, maxBytes: 9 }
    const { reachable, newest } = outageOf(member('a', {}, { revision: 0, appliedIndex: 0, store }))
    const unknown = { revision: null, store: null, note: 'restarted' }
    const log = { term: 2, index: 20 }
    assert.deepEqual(reachable, [{ id: 'id-a', name: 'a', role: 'voter', log, ...unknown }])
    assert.equal(newest?.name, 'a')
    assert.deepEqual(outageOf(member('a', {}, { revision: 0, store })).reachable[0]?.store, store)
  })

  it('names no peer while a silent one may have a newer log', () => {
    const { newest, advice } = outageOf(member('c'), member('d', { isVoter: false }, null))
    assert.equal(newest, null)
    assert.match(advice, /The revision of d is unknown/)
  })

  it('uses the id in a command if the name is ambiguous or unsafe in a shell', () => {
    const twin = {
      ...member('c', { isVoter: false }, { last: { term: 1, index: 1 } }),
      id: 'id-twin',
    }
    assert.match(outageOf(member('c'), twin).advice, /`quorate recover id-c`/)
    assert.match(outageOf({ ...member('c'), name: 'c; x' }).advice, /`quorate recover id-c`/)
  })

  it('notices a voter that was restarted without its directory', () => {
    const fresh = { ...member('a', { isVoter: false }, noLog), id: 'id-new' }
    assert.match(outageOf(member('c'), fresh).advice, /The running a started on another directory/)
  })

  it('advises to free disk space, also while there is a leader', () => {
    const full = (name: string) => member(name, { isFull: true }, { leader: 'id-c' })
    const { cause, advice } = outageOf(full('a'), full('b'), member('c', {}, { leader: 'id-c' }))
    assert.equal(cause, 'disks-full')
    assert.match(advice, /^Free disk space on a, b,/)
    assert.doesNotMatch(advice, /recover/)
  })

  it('advises against a recovery if another peer has a leader that this one cannot reach', () => {
    const { cause, summary, advice } = outageOf(member('c', {}, { leader: 'id-a' }))
    assert.deepEqual([cause, summary.startsWith('a leads')], ['cut-off', true])
    assert.match(advice, /Do not force a recovery/)
  })

  it('blames the network, and not one full disk, if the others can write', () => {
    const led = { leader: 'id-c' }
    const peers = [member('a', { isFull: true }, led), member('b', {}, led), member('c', {}, led)]
    assert.equal(outageOf(...peers).cause, 'cut-off')
  })

  it('advises against a recovery while a majority is running', () => {
    const { cause, advice } = outageOf(member('b'), member('c'))
    assert.equal(cause, 'no-leader')
    assert.match(advice, /Do not force a recovery.*bring back a/s)
  })

  it('advises against a second recovery beside another cluster', () => {
    const { cause, advice } = outageOf(member('c'), member('a', { clusterId: 'recovered' }))
    assert.equal(cause, 'several-clusters')
    assert.match(advice, /restart c on an empty directory/)
    const auto = outageOf(
      member('c', { isAuto: true }),
      member('a', { clusterId: 'other', isAuto: true }),
    )
    assert.match(auto.advice, /quorate keep/)
  })

  it('lets the operator choose between two clusters with leaders', () => {
    const { summary, advice } = outageOf(
      member('c', {}, { leader: 'id-c' }),
      member('a', { clusterId: 'other' }, { leader: 'id-a' }),
    )
    assert.match(summary, /c to one with a leader/)
    assert.match(advice, /^Choose the cluster to keep/)
  })
})
