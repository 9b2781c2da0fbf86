import { NextResponse } from 'next/server'
import { counter } from 'quorate/recipes'
import { getPeer } from '../../../lib/peer.js'
// `next dev` reloads only what a route imports.
import '../../../lib/jobs.js'

export async function POST() {
  const peer = await getPeer()
  // Without a quorum a write waits, so give it a deadline.
  const visits = await counter(peer, 'visits').add(1, { signal: AbortSignal.timeout(10_000) })
  return NextResponse.json({ visits: Number(visits), peer: peer.name })
}
