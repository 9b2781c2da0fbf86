/** Starts a peer with the options in its argument, prints the outcome, and ends. */
import { createPeer } from 'quorate'

try {
  await using peer = await createPeer(JSON.parse(process.argv[2]))
  const { QUORATE_SECRET, NEXT_SECRET } = process.env
  if (NEXT_SECRET) peer.rotateSecret([QUORATE_SECRET, NEXT_SECRET])
  console.log(`started ${peer.inspect().storage}`)
} catch (error) {
  console.log(error.code, error.message)
}
