/** The same program for every device of a LAN. The devices find each other without any address. */
import { createPeer } from 'quorate'

// Pass `--first` once, on one device. It starts the cluster, and the others join.
const bootstrap = process.argv.includes('--first') ? { expect: 1 } : undefined
const peer = await createPeer({
  cluster: 'shop',
  runAs: 'replica', // reads QUORATE_SECRET
  listen: { host: 'lan', port: 7400 },
  storage: './data',
  bootstrap,
})
const keys = peer.state.text
console.log(`this is ${peer.name} at ${peer.address}`)

peer.on('member:join', ({ member }) => console.log(`found ${member.name} at ${member.address}`))
peer.on('member:leave', ({ member }) => console.log(`${member.name} left`))
peer.on('member:dead', ({ member }) => console.log(`${member.name} died`))
peer.on('leader:change', ({ leader }) => console.log(`leader: ${leader?.name ?? 'none'}`))

// A new session opens after a sleep or a change of address, so the key always has the current address.
peer.on('session:open', () => keys.set(`/online/${peer.name}`, peer.address, { ephemeral: true }))

for await (const _change of keys.watch('/online', { from: 'snapshot' })) {
  const { names } = keys.local.children('/online')
  // `keys.local.get` would throw if a mistake had stored bytes that are not text.
  const values = names.map((name) => peer.state.local.get(`/online/${name}`)?.value)
  const addresses = values.map((bytes) => new TextDecoder().decode(bytes))
  console.log(`online: ${addresses.sort().join(', ')}`)
}
