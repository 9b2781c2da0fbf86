/** A host of its own runs `quorate/replicated-state` over TCP, with nothing but the public exports. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { createInterface } from 'node:readline'
import { until } from '@quorate/test-support/until'
import { lanTiming, seededRandom } from 'quorate/kernel'
import { decode, encode, ReplicatedState } from 'quorate/replicated-state'

const voters = ['a', 'b', 'c']

async function host(id: string) {
  const boot = { counter: 1, nonce: id }
  const state = new ReplicatedState({ id, boot, timing: lanTiming, random: seededRandom(1) })
  const links = new Map()
  const results = []
  let timer: NodeJS.Timeout
  let isClosed = false
  const dispatch = (first) => {
    if (isClosed) return
    const inputs = [first]
    for (const input of inputs) {
      for (const effect of state.step(input, performance.now())) {
        if (effect.type === 'persist') inputs.push({ type: 'persisted', token: effect.token })
        if (effect.type === 'confirm') inputs.push({ type: 'confirmed', id: effect.id })
        if (effect.type === 'result') results.push(effect.result)
        if (effect.type !== 'send') continue
        links.get(effect.to).write(`${id} ${Buffer.from(encode(effect.message)).toString('hex')}\n`)
      }
    }
    clearTimeout(timer)
    const at = state.deadline()
    if (at !== undefined)
      timer = setTimeout(dispatch, Math.max(1, at - performance.now()), { type: 'tick' })
  }
  const server = createServer((input) =>
    createInterface({ input }).on('line', (line) => {
      const [from, hex] = line.split(' ')
      dispatch({ type: 'message', from, message: decode(Buffer.from(hex, 'hex')) })
    }),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const close = () => {
    isClosed = true
    clearTimeout(timer)
    for (const link of links.values()) link.end()
    return once(server.close(), 'close')
  }
  return { id, state, links, results, dispatch, close, port: server.address().port }
}

describe('quorate/replicated-state alone', () => {
  it("replicates a follower's write to three voters over sockets", async () => {
    const hosts = await Promise.all(voters.map(host))
    try {
      const configuration = { foundingId: '00', voters, seats: 3, settings: new Uint8Array() }
      for (const { id, links, dispatch } of hosts) {
        const others = hosts.filter((other) => other.id !== id)
        for (const other of others) links.set(other.id, connect(other.port, '127.0.0.1'))
        for (const other of others) dispatch({ type: 'link', peer: other.id, isOpen: true })
        dispatch({ type: 'found', configuration })
        dispatch({ type: 'role', role: id === 'a' ? 'leader' : 'follower', term: 1 })
        dispatch({ type: 'leader', leader: 'a', term: 1 })
        dispatch({ type: 'open-session' })
      }
      const [leader, follower] = hosts
      const operation = { type: 'set', path: '/a', value: Uint8Array.of(7) }
      follower.dispatch({ type: 'operate', operations: [{ id: 1, operation }] })
      await until('every voter has the key', () => {
        leader.dispatch({ type: 'heartbeat' })
        return hosts.every(({ state }) => state.tree.get('/a')?.value[0] === 7)
      })
      assert.deepEqual(
        follower.results.map(({ ok }) => ok),
        [true],
      )
    } finally {
      await Promise.all(hosts.map(({ close }) => close()))
    }
  })
})
