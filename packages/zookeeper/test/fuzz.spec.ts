/** Whatever bytes one client sends, the gateway keeps serving the others. */
import assert from 'node:assert/strict'
import { integerBelow, type Random, seededRandom } from '@quorate/kernel'
import { decodeEntry, encodeEntry } from '@quorate/replicated-state'
import { Subtrees } from '../src/access/subtrees.ts'
import { errors, opcodes } from '../src/index.ts'
import { translate } from '../src/nodes/writes.ts'
import { MalformedError } from '../src/wire/jute.ts'
import { decodeRequest } from '../src/wire/requests.ts'
import { Bench, create, frameOf, handshake, type Writing } from './support/bench.ts'

const bodies: [number, Writing][] = [
  [opcodes.create, create('/a', 'data')],
  [opcodes.create2, create('/a/b-', '', 3)],
  [opcodes.createTtl, (out) => [create('/t', '', 5)(out), out.long(1_000n)]],
  [opcodes.setData, (out) => out.text('/a').text('new').int(-1)],
  [opcodes.setAcl, (out) => out.text('/a').int(1).int(31).text('ip').text('127.0.0.0/8').int(-1)],
  [opcodes.delete, (out) => out.text('/a').int(-1)],
  [opcodes.getChildren2, (out) => out.text('/').bool(true)],
  [opcodes.addWatch, (out) => out.text('/').int(1)],
  [opcodes.auth, (out) => out.int(0).text('digest').text('name:password')],
  [opcodes.setWatches, (out) => out.long(1n).int(1).text('/a').int(0).int(1).text('/')],
  [
    opcodes.multi,
    (out) => [create('/m')(out.int(1).bool(false).int(-1)), out.int(-1).bool(true).int(-1)],
  ],
  [
    opcodes.multiRead,
    (out) => out.int(4).bool(false).int(-1).text('/a').bool(true).int(-1).bool(true).int(-1),
  ],
]
const frames = bodies.map(([opcode, write]) => frameOf((out) => write(out.int(1).int(opcode))))

function damaged(random: Random, frame = frames[integerBelow(random, frames.length)]): Uint8Array {
  const bytes = Uint8Array.from(frame as Uint8Array)
  for (let left = integerBelow(random, 3); left > 0; left--) {
    const values = [0, 0x2f, 0x7f, 0x80, 0xff, integerBelow(random, 256)]
    bytes[integerBelow(random, bytes.length)] = values[
      integerBelow(random, values.length)
    ] as number
  }
  return random.next() < 0.05 ? bytes.subarray(0, integerBelow(random, bytes.length)) : bytes
}

describe('damaged bytes', function () {
  this.timeout(60_000)

  it('decode to a request or a MalformedError, and every write gives an entry that peers can read', () => {
    const random = seededRandom(1)
    const { copy } = new Bench()
    const by = { epoch: 1, lease: 2, attachment: 1 }
    let writes = 0
    for (let i = 0; i < 6_000; i++) {
      try {
        const { request } = decodeRequest(damaged(random).subarray(4))
        if (request.type !== 'write') continue
        const { steps } = translate(request, [], copy.limits, {
          copy,
          subtrees: new Subtrees(),
          hasNewRules: true,
        })
        const action = { type: 'write', by, serial: 1, wallMs: 1, identities: [], steps } as const
        const operation = { type: 'lease', action } as const
        const entry = {
          type: 'operation',
          term: 1,
          session: 1,
          sequence: 1,
          acknowledged: 0,
          operation,
        } as const
        assert.deepEqual(decodeEntry(encodeEntry(entry))?.entry, entry)
        writes++
      } catch (error) {
        if (!(error instanceof MalformedError)) throw error
      }
    }
    assert.ok(writes > 1_000)
  })

  it('close at most their own connection', () => {
    const reasons = new Set<string | undefined>()
    for (let seed = 1; seed <= 150; seed++) {
      const random = seededRandom(seed)
      const bench = new Bench()
      const [bystander, sender] = [bench.connect(), bench.open()]
      sender.send(seed % 5 === 0 ? damaged(random, handshake) : handshake)
      for (let i = 0; i < 20; i++) sender.send(damaged(random))
      bystander.request(opcodes.create, create('/bystander'))
      assert.deepEqual(
        [bystander.errors(), bystander.closed],
        [[errors.ok], undefined],
        `seed ${seed}`,
      )
      reasons.add(sender.closed)
    }
    assert.ok(reasons.has('malformed') && reasons.has(undefined))
  })
})
