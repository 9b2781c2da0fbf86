import assert from 'node:assert/strict'
import type { QuorateError } from '@quorate/kernel'
import { maxReadsOpen, type Operation, type OperationResult } from '@quorate/replicated-state'
import { OperationAbandonedError, TransactionFailedError } from '../../src/model/errors.ts'
import type { Quorum } from '../../src/model/quorum.ts'
import { makeRequests, rejectionOf } from '../support/make-requests.ts'

const operation: Operation = { type: 'delete', path: '/a' }

describe('requests', () => {
  it('an aborted operation has an unknown outcome if the worker thread does not answer in time', async () => {
    const { requests, timers } = makeRequests({ isSilent: true })
    const controller = new AbortController()
    const pending = requests.operate(operation, controller.signal)
    controller.abort('enough')
    for (const callback of timers) callback()
    const error = await rejectionOf(pending)
    assert.ok(error instanceof OperationAbandonedError)
    assert.equal(error.outcome, 'unknown')
  })

  for (const isLate of [false, true]) {
    const where = isLate ? ', in another thread,' : ''
    it(`an operation aborted before it was sent${where} is not applied, and has the caller’s cause`, async () => {
      const answer = { ok: false, notApplied: true, reason: 'withdrawn' } as const
      const { requests } = makeRequests({ answer, isLate })
      const controller = new AbortController()
      const pending = requests.operate(operation, controller.signal)
      controller.abort('enough')
      const error = await rejectionOf(pending)
      assert.ok(error instanceof OperationAbandonedError)
      assert.equal(error.outcome, 'not-applied')
      assert.equal(error.cause, 'enough')
      assert.equal(await error.settled, 'not-applied')
    })
  }

  it('an operation aborted after it was sent is unknown, and settles once its outcome is known', async () => {
    const { requests, commands } = makeRequests()
    const controller = new AbortController()
    const pending = requests.operate(operation, controller.signal)
    controller.abort('enough')
    const error = await rejectionOf(pending)
    assert.ok(error instanceof OperationAbandonedError)
    assert.equal(error.outcome, 'unknown')
    assert.equal(error.cause, 'enough')
    assert.deepEqual(
      commands.map(({ type }) => type),
      ['operate', 'withdraw'],
    )
    requests.onResult(1, { ok: true, revision: 7, keys: [{ path: '/a', version: 1 }] })
    assert.equal(await error.settled, 'applied')
  })

  it('an operation aborted without a leader names the missing voters', async () => {
    const [a, b, c] = ['a', 'b', 'c'].map((id) => ({ id, name: `worker-${id}`, isFull: false }))
    const voters = [a, b, c] as Quorum['voters']
    const quorum = { isAvailable: false, voters, missing: voters.slice(1) }
    const { requests } = makeRequests({ lacking: quorum })
    const controller = new AbortController()
    const pending = requests.operate(operation, controller.signal)
    controller.abort('enough')
    const error = await rejectionOf(pending)
    assert.ok(error instanceof OperationAbandonedError)
    assert.match(error.message, /3 voters, missing: worker-b \(b\), worker-c \(c\)/)
    assert.deepEqual(error.quorum, quorum)
    assert.deepEqual(error.data, { outcome: 'unknown', quorum })
    assert.equal(error.cause, 'enough')
    requests.onResult(1, { ok: true, revision: 7, keys: [{ path: '/a', version: 1 }] })
    assert.equal(await error.settled, 'applied')
  })

  it('an operation aborted while there is a leader does not mention voters', async () => {
    const { requests } = makeRequests()
    const controller = new AbortController()
    const pending = requests.operate(operation, controller.signal)
    controller.abort('enough')
    const error = await rejectionOf(pending)
    assert.ok(error instanceof OperationAbandonedError)
    assert.equal(error.quorum, undefined)
    assert.doesNotMatch(error.message, /voters/)
  })

  it('creating an ephemeral key fails if its session has already ended', async () => {
    const { requests, ends } = makeRequests()
    ends.set(1, 'session-expired')
    const key = { type: 'create', path: '/a', value: new Uint8Array(), ephemeral: true } as const
    const steps = [operation, key] as const
    const result = { ok: true, revision: 7, keys: [] } as const
    for (const one of [key, { type: 'transaction', steps } as const]) {
      const [late, early] = [1, 2].map(() => requests.operate(one, undefined))
      requests.submit()
      const id = one === key ? 1 : 4
      requests.onResult(id, result, 1)
      requests.onResult(id + 1, result, 2)
      const error = await rejectionOf(late as Promise<unknown>)
      assert.ok(error instanceof OperationAbandonedError)
      assert.deepEqual([error.outcome, await error.settled], ['applied', 'applied'])
      assert.deepEqual((error.cause as QuorateError).data, { reason: 'session-expired' })
      assert.equal((await early) as unknown, result)
      const other = requests.operate({ ...key, ephemeral: false }, undefined)
      requests.onResult(id + 2, result, 1)
      assert.equal(await other, result, 'a persistent write still succeeds')
    }
  })

  it('an already aborted signal rejects with its reason, and nothing is sent', async () => {
    const { requests, commands } = makeRequests()
    await assert.rejects(requests.operate(operation, AbortSignal.abort(new Error('before'))), {
      message: 'before',
    })
    assert.deepEqual(commands, [])
  })

  it('an aborted read rejects with the reason of its signal', async () => {
    const { requests } = makeRequests()
    const controller = new AbortController()
    const pending = requests.read(() => 1, controller.signal)
    controller.abort(new Error('too slow'))
    await assert.rejects(pending, { message: 'too slow' })
  })

  it('a read rejects as overloaded when too many are pending', async () => {
    const { requests } = makeRequests()
    const pending = requests.read(() => 1, undefined)
    requests.submit()
    requests.onReadRefused(1)
    const error = await rejectionOf(pending)
    assert.equal(error.code, 'ERR_QUORATE_OVERLOADED')
    requests.onReadable(1)
  })

  it('an overloaded machine gets no request, and the error says which queue is full', async () => {
    const { requests, commands, full } = makeRequests()
    full.add('operations')
    const operated = await rejectionOf(requests.operate(operation, undefined))
    assert.equal(operated.code, 'ERR_QUORATE_OVERLOADED')
    assert.match(operated.message, /operations/)
    assert.deepEqual(commands, [])
    const { stackTraceLimit } = Error
    full.add('reads')
    const read = await rejectionOf(requests.read(() => 1, undefined))
    assert.match(read.message, /reads/)
    assert.deepEqual(commands, [])
    assert.equal(Error.stackTraceLimit, stackTraceLimit)
    requests.setVoterCount(3, undefined).catch(() => {})
    requests.confirm(undefined).catch(() => {})
    assert.equal(commands.length, 2, 'setSeats and the read of a recovery are exempt')
    requests.stop()
  })

  describe('requests made in one synchronous run', () => {
    it('are dispatched together when the application yields', async () => {
      const { requests, commands } = makeRequests()
      const other: Operation = { type: 'delete', path: '/b' }
      const written = [operation, other].map((it) => requests.operate(it, undefined))
      let value = 'before'
      const read = [1, 2].map((n) => requests.read(() => `${n} ${value}`, undefined))
      assert.deepEqual(commands, [])
      await undefined
      assert.deepEqual(commands, [
        {
          type: 'operate',
          operations: [
            { id: 1, operation },
            { id: 2, operation: other },
          ],
        },
        { type: 'read', id: 3 },
      ])
      for (const id of [2, 1]) requests.onResult(id, { ok: true, revision: id, keys: [] })
      assert.deepEqual(
        (await Promise.all(written)).map(({ revision }) => revision),
        [1, 2],
      )
      value = 'after'
      requests.onReadable(3)
      assert.deepEqual(await Promise.all(read), ['1 after', '2 after'])
    })

    it('yield to the event loop periodically, however fast the answers come', async () => {
      for (const each of [1, 256]) {
        const { requests, commands, turns, time } = makeRequests()
        const ask = async () => {
          for (let i = 0; i < each; i++) requests.operate(operation, undefined).catch(() => {})
          await Promise.resolve()
        }
        await ask()
        time.now = 9
        await ask()
        assert.equal(commands.length, 2)
        time.now = 10
        await ask()
        await ask()
        assert.equal(commands.length, 2, 'later requests wait for the next iteration')
        assert.equal(turns.length, 1)
        for (const turn of turns.splice(0)) turn()
        const submitted = commands.flatMap((one) => (one.type === 'operate' ? one.operations : []))
        assert.equal(submitted.length, 4 * each)
        await ask()
        assert.equal(turns.length, 1, 'the next iteration has the same time slice')
        requests.stop()
      }
    })

    it('are rejected once too many wait for the event loop', async () => {
      const { requests, commands, time } = makeRequests()
      const ask = () => requests.operate(operation, undefined)
      ask().catch(() => {})
      time.now = 10
      for (let i = 1; i < 16_384; i++) ask().catch(() => {})
      assert.deepEqual(commands, [])
      assert.equal((await rejectionOf(ask())).code, 'ERR_QUORATE_OVERLOADED')
      requests.stop()
      const large = makeRequests()
      const put = (value: Uint8Array) =>
        large.requests.operate({ type: 'set', path: '/a', value }, undefined)
      put(new Uint8Array(1)).catch(() => {})
      large.time.now = 10
      const value = new Uint8Array(1 << 20)
      for (let i = 0; i < 64; i++) put(value).catch(() => {})
      assert.equal((await rejectionOf(put(value))).code, 'ERR_QUORATE_OVERLOADED')
      large.requests.stop()
    })

    it('are all dispatched before a callback can abort one of them', async () => {
      const { requests, commands, turns, time, reported } = makeRequests()
      const controller = new AbortController()
      requests.operate(operation, undefined).catch(() => {})
      time.now = 10
      for (let i = 1; i < 400; i++) requests.operate(operation, undefined).catch(() => {})
      requests.operate(operation, controller.signal).catch(() => {})
      reported.push(() => controller.abort())
      for (const turn of turns) turn()
      assert.deepEqual(
        commands.map(({ type }) => type),
        ['operate', 'operate', 'withdraw'],
      )
      requests.stop()
    })

    it('are dispatched at once when the batch is full, by count or by bytes', () => {
      const { requests, commands } = makeRequests()
      const ask = (one: Operation) => void requests.operate(one, undefined).catch(() => {})
      for (let i = 0; i < 256; i++) ask(operation)
      assert.equal(commands.length, 1)
      ask({ type: 'set', path: '/a', value: new Uint8Array(300_000) })
      assert.equal(commands.length, 2)
      requests.stop()
    })

    it('cancel a read when its last reader aborts, and send no query without readers', async () => {
      const { requests, commands } = makeRequests()
      const [first, second, early] = [1, 2, 3].map(() => new AbortController())
      const ask = (giver = new AbortController()) =>
        requests.read(() => 1, giver.signal).catch((reason: unknown) => reason)
      ask(first)
      ask(second)
      await undefined
      first?.abort()
      assert.deepEqual(commands, [{ type: 'read', id: 1 }])
      second?.abort()
      assert.deepEqual(commands.slice(1), [{ type: 'withdraw-read', id: 1 }])
      ask(early)
      early?.abort()
      await undefined
      assert.equal(commands.length, 2)
    })

    it('answer the other reads when one of them throws', async () => {
      const { requests } = makeRequests()
      const none = () => {
        throw new RangeError('no memory')
      }
      const failed = requests.read(none, undefined)
      const other = requests.read(() => 1, undefined)
      requests.submit()
      requests.onReadable(1)
      await assert.rejects(failed, { message: 'no memory' })
      assert.equal(await other, 1)
    })

    it('are rejected if the peer stops during their dispatch', async () => {
      const { requests, stopAt } = makeRequests()
      stopAt.add('operate')
      const written = rejectionOf(requests.operate(operation, undefined))
      const read = rejectionOf(requests.read(() => 1, undefined))
      assert.equal((await written).code, 'ERR_QUORATE_OPERATION_ABANDONED')
      assert.equal((await read).code, 'ERR_QUORATE_STOPPED')
    })

    it('count individually toward the read limit', async () => {
      const { requests } = makeRequests()
      const reads = Array.from({ length: maxReadsOpen }, () => requests.read(() => 1, undefined))
      const error = await rejectionOf(requests.read(() => 1, undefined))
      assert.equal(error.code, 'ERR_QUORATE_OVERLOADED')
      requests.onReadable(1)
      await Promise.all(reads)
      const later = requests.read(() => 2, undefined)
      requests.submit()
      requests.onReadable(2)
      assert.equal(await later, 2)
    })
  })

  const answers: readonly (readonly [code: string, result: OperationResult, data: object])[] = [
    ['KEY_EXISTS', { ok: false, error: { code: 'key-exists' } }, { path: '/a' }],
    ['KEY_MISSING', { ok: false, error: { code: 'key-missing' } }, { path: '/a' }],
    [
      'VERSION_MISMATCH',
      { ok: false, error: { code: 'version-mismatch', expected: 1, actual: 2 } },
      { path: '/a', expected: 1, actual: 2 },
    ],
    ['EPHEMERAL_PARENT', { ok: false, error: { code: 'ephemeral-parent' } }, { path: '/a' }],
    [
      'REFUSED',
      { ok: false, error: { code: 'invalid', problem: 'of another version' } },
      { path: '/a', code: 'invalid', problem: 'of another version' },
    ],
    [
      'OVERLOADED',
      { ok: false, notApplied: true, reason: 'overloaded' },
      { outcome: 'not-applied' },
    ],
    [
      'OPERATION_ABANDONED',
      { ok: false, notApplied: true, reason: 'session-expired' },
      { outcome: 'not-applied' },
    ],
    ['OPERATION_ABANDONED', { ok: false, unknown: true }, { outcome: 'unknown' }],
  ]
  for (const [code, result, data] of answers) {
    it(`reports ${JSON.stringify(result)} as ERR_QUORATE_${code}`, async () => {
      const { requests } = makeRequests()
      const pending = requests.operate(operation, undefined)
      requests.onResult(1, result)
      const error = await rejectionOf(pending)
      assert.equal(error.code, `ERR_QUORATE_${code}`)
      assert.deepEqual(error.data, data)
    })
  }

  it("reports which step of a transaction failed, with that step's error as the cause", async () => {
    const { requests } = makeRequests()
    const steps = [
      { type: 'check-revision', path: '/a', revision: 1 },
      { type: 'delete', path: '/b' },
    ] as const
    const pending = requests.operate({ type: 'transaction', steps }, undefined)
    const mismatch = { code: 'version-mismatch', expected: 3, actual: 2 } as const
    requests.onResult(1, { ok: false, error: { ...mismatch, step: 1 } })
    const error = await rejectionOf(pending)
    assert.ok(error instanceof TransactionFailedError)
    assert.deepEqual(error.data, { index: 1, path: '/b', expected: 3, actual: 2 })
    assert.equal((error.cause as QuorateError).code, 'ERR_QUORATE_VERSION_MISMATCH')
    assert.match(error.message, /step 1 .*\/b should be at version 3/)
    const again = requests.operate({ type: 'transaction', steps }, undefined)
    requests.onResult(2, { ok: false, error: { ...mismatch, step: 0 } })
    assert.match((await rejectionOf(again)).message, /\/a should be at revision 3 but is at 2/)
  })

  it('rejects pending and new requests after a stop', async () => {
    const { requests } = makeRequests()
    const [written, read] = [
      requests.operate(operation, undefined),
      requests.read(() => 1, undefined),
    ]
    requests.stop()
    assert.equal((await rejectionOf(written)).code, 'ERR_QUORATE_OPERATION_ABANDONED')
    assert.equal((await rejectionOf(read)).code, 'ERR_QUORATE_STOPPED')
    const later = await rejectionOf(requests.operate(operation, undefined))
    assert.equal(later.code, 'ERR_QUORATE_STOPPED')
  })
})
