/**
 * SWIM membership without elections or shared state. `Membership` performs no I/O, so this file gives
 * it a UDP socket and a timer. Usage: main.ts PORT [PORT_OF_A_MEMBER]
 */
import { randomInt, randomUUID } from 'node:crypto'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { lanTiming, parseAddress, seededRandom } from 'quorate/kernel'
import { Membership, type MembershipEffect, type MembershipInput } from 'quorate/membership'

// Nothing here authenticates a datagram, so stay on loopback.
const host = '127.0.0.1'
const [port = '0', seedPort] = process.argv.slice(2)
const socket = createSocket('udp4')
await once(socket.bind(Number(port), host), 'listening')
const address = `${host}:${socket.address().port}`

const membership = new Membership({
  cluster: 'gossip-membership',
  id: randomUUID(),
  name: address,
  address,
  timing: lanTiming,
  random: seededRandom(randomInt(2 ** 32)),
  now: performance.now(),
})
let timer: NodeJS.Timeout | undefined

function step(input: MembershipInput): void {
  for (const effect of membership.step(input, performance.now())) perform(effect)
  clearTimeout(timer)
  const deadline = membership.deadline()
  if (deadline === undefined) return
  timer = setTimeout(step, Math.max(1, deadline - performance.now()), { type: 'tick' })
}

/** Ignores `stream` effects: they exchange whole member lists, which speeds up large groups. */
function perform(effect: MembershipEffect): void {
  if (effect.type === 'datagram') {
    const to = parseAddress(effect.to)
    // A datagram that cannot be sent is lost, which the protocol tolerates.
    if (to !== undefined) socket.send(effect.bytes, to.port, to.host, () => {})
  } else if (effect.type === 'member') console.log(`${effect.change} ${effect.member.address}`)
  else if (effect.type === 'left') socket.close()
}

socket.on('message', (bytes, from) => {
  step({ type: 'datagram', from: `${from.address}:${from.port}`, bytes })
})
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => step({ type: 'leave' }))
console.log(`listening on ${address}`)
step(seedPort ? { type: 'discovered', address: `${host}:${seedPort}` } : { type: 'tick' })
