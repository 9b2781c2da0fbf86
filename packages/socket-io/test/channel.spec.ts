import assert from 'node:assert/strict'
import { Channel } from '../src/channel.ts'

function channelWith(paced = Promise.resolve()) {
  const [parts, warnings] = [[], []]
  const channel = new Channel(
    { broadcast: (_, part) => parts.push(part) && paced },
    (text) => void warnings.push(text),
  )
  return { channel, parts, warnings }
}

describe("the Socket.IO adapter's channel", () => {
  it('keeps its format, and warns about another version', () => {
    const { channel, warnings } = channelWith()
    assert.deepEqual(channel.receive('a', Buffer.from('\x01\x00\x01....[1]')), [1])
    assert.equal(channel.receive('a', Buffer.from('\x02\x00\x01....[1]')), undefined)
    assert.match(warnings.join(), /format 2/)
  })

  it('never joins the parts of two values, and keeps senders apart', () => {
    const { channel, parts, warnings } = channelWith()
    const values = [1, 2].map((fill) => Buffer.alloc(600_000, fill))
    for (const value of values) channel.send(value)
    const receive = (senders, order) =>
      order.flatMap((at, i) => channel.receive(senders[i], parts[at]) ?? [])
    assert.deepEqual(receive('aa', [0, 3]), [])
    assert.match(warnings.join(), /missed a part/)
    assert.deepEqual(receive('abab', [0, 2, 1, 3]), values)
    assert.equal(channel.incoming.size, 0)
  })

  it('joins large values of one sender that interleave, and keeps few incomplete ones', () => {
    const { channel, parts, warnings } = channelWith()
    const values = [1, 2, 3, 4, 5].map((fill) => Buffer.alloc(600_000, fill))
    for (const value of values) channel.send(value)
    const receive = (order) => order.flatMap((at) => channel.receive('a', parts[at]) ?? [])
    assert.deepEqual([receive([0, 2, 3, 1]), warnings], [[values[1], values[0]], []])
    receive([0, 2, 4, 6, 8])
    assert.equal(channel.incoming.get('a').size, 4)
  })

  it('runs 16 MiB ahead of a frozen receiver, for all keys together', () => {
    let parts = 0
    const messages = { broadcast: () => new Promise(() => parts++) }
    const counts = ['a', 'b'].map((topic) => {
      new Channel(messages, assert.fail, topic).send(Buffer.alloc(12 * 2 ** 20))
      return parts
    })
    assert.deepEqual(counts, [25, 33])
  })

  it('waits only for what was queued before', async () => {
    let parts = 0
    const broadcast = () => (++parts <= 5 ? Promise.resolve() : new Promise(() => {}))
    const channel = new Channel({ broadcast }, assert.fail)
    channel.send(Buffer.alloc(2 ** 21))
    const { flushed } = channel
    channel.send(Buffer.alloc(2 ** 24))
    await flushed
    assert.ok(parts < 38)
  })

  it('drops values once 128 MiB wait, keeps the order, and then works again', async () => {
    const paced = Promise.withResolvers()
    const { channel, parts, warnings } = channelWith(paced.promise)
    const bytes = Buffer.alloc(8 * 2 ** 20)
    for (let i = 0; i < 160; i++) channel.send([i, bytes])
    assert.equal(parts.length, 33)
    assert.deepEqual([warnings.length, /drops events/.test(warnings[0])], [142, true])
    paced.resolve()
    await channel.flushed
    channel.send([18])
    assert.deepEqual(
      parts.flatMap((part) => channel.receive('a', part)?.[0] ?? []),
      [...Array(19).keys()],
    )
  })
})
