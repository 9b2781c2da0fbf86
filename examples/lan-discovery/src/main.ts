/** Two hosts on one network find each other by multicast DNS. Neither is given an address. */
import { createPeer } from 'quorate'

const peer = await createPeer({
  cluster: 'lan-discovery',
  secret: process.env.QUORATE_SECRET,
  // The peer advertises the host's address, if the host has only one.
  listen: { host: process.env.LISTEN_HOST ?? '0.0.0.0', port: 7400 },
  // Multicast cannot prove that no other host exists, so state how many start the cluster.
  bootstrap: { expect: 2 },
  stopOnSignal: true,
})
peer.on('member:join', ({ member }) => console.log(`found ${member.address}`))
peer.on('member:leave', ({ member }) => console.log(`${member.address} left`))
console.log(`listening on ${peer.address}`)

await peer.ready()
console.log(`ready; the leader is ${peer.leader?.name}`)
