import assert from 'node:assert/strict'
import { type LinkEffect, Links } from '../../src/connections/links.ts'
import { decodeTags, encodeTags } from '../../src/wire/tags.ts'

const address = '127.0.0.1:7400'

function makeLinks({ isForwarded = false } = {}) {
  const tagsOf = (boot: number) =>
    encodeTags({ ...decodeTags(new Uint8Array(0)), isForwarded, boot })
  /** What is known about b from membership and from its frames. */
  const known = { member: { address, tags: tagsOf(1) }, boot: 1 }
  const links = new Links({ memberOf: () => known.member, bootOf: () => known.boot })
  const opened = (now: number) => {
    links.want(new Set(['b']), now)
    return links.on({ type: 'link-opened', peer: 'b', address }, now)
  }
  const closed = (by: 'remote' | 'local', now: number) =>
    links.on({ type: 'link-closed', peer: 'b', by }, now)
  const verified = (refused: boolean, now: number, at = address) =>
    links.on({ type: 'verified', peer: 'b', address: at, refused }, now)
  return { links, opened, closed, verified, known, tagsOf }
}

const types = (effects: LinkEffect[]) => effects.map((effect) => effect.type)

describe('Links', () => {
  it('dials a wanted peer once, and retries with backoff after a failure', () => {
    const { links } = makeLinks()
    assert.deepEqual(links.want(new Set(['b']), 0), [{ type: 'connect', peer: 'b', address }])
    assert.deepEqual(links.want(new Set(['b']), 1), [])
    const waits: number[] = []
    let now = 1
    for (let i = 0; i < 8; i++) {
      links.on({ type: 'link-failed', peer: 'b', address }, now)
      const next = links.deadline() ?? Number.NaN
      waits.push(next - now)
      now = next
      assert.deepEqual(types(links.tick(now)), ['connect'])
    }
    assert.deepEqual(waits, [20, 40, 80, 160, 320, 640, 1_000, 1_000])
  })

  for (const urgency of ['needed', 'spare'] as const) {
    it(`gives a ${urgency} link its turn while the dials to twenty other peers keep timing out`, () => {
      const { known } = makeLinks()
      const ofWanted = () => urgency
      const links = new Links({ memberOf: () => known.member, bootOf: () => 1, ofWanted })
      const wanted = new Set([...Array.from({ length: 20 }, (_, i) => `silent-${i}`), 'last'])
      const timeouts = new Map<string, number>()
      for (let now = 0; now < 30_000 && !timeouts.has('last'); now += 10) {
        for (const [peer, at] of timeouts) {
          if (at === now) links.on({ type: 'link-failed', peer, address }, now)
        }
        for (const { peer } of links.want(wanted, now)) timeouts.set(peer, now + 3_000)
      }
      assert.ok(timeouts.has('last'))
    })
  }

  it('dials immediately when a peer is seen alive again', () => {
    const { links } = makeLinks()
    links.want(new Set(['b']), 0)
    for (let i = 0; i < 5; i++) links.on({ type: 'link-failed', peer: 'b', address }, 0)
    assert.deepEqual(types(links.retryNow('b', 1)), ['connect'])
  })

  it('redials a replaced link at once, and leaves the dial alone', () => {
    const { links, opened, closed } = makeLinks()
    opened(0)
    assert.deepEqual(links.replace('b'), [{ type: 'disconnect', peer: 'b' }])
    assert.deepEqual(types(closed('local', 3)), ['closed', 'connect'])
    assert.deepEqual(links.replace('b'), [])
    opened(4)
    assert.deepEqual(types(closed('local', 5)), ['closed'])
  })

  it('closes the link to a peer that is no longer wanted', () => {
    const { links, opened } = makeLinks()
    opened(0)
    assert.deepEqual(links.want(new Set(), 1), [{ type: 'disconnect', peer: 'b' }])
  })

  describe('evidence of a crash', () => {
    it('is a close by the other side and then a refusal at the authenticated address', () => {
      const { opened, closed, verified } = makeLinks()
      opened(0)
      assert.deepEqual(closed('remote', 10), [
        { type: 'closed', peer: 'b' },
        { type: 'verify', peer: 'b', address },
      ])
      assert.deepEqual(types(verified(true, 11)), ['crashed'])
    })

    it('is looked for 30 ms after lifelines have begun to end', () => {
      const { links, opened, closed } = makeLinks()
      opened(0)
      links.postponeCheck('b', 5)
      assert.deepEqual(types(closed('remote', 10)), ['closed'])
      assert.equal(links.deadline(), 35)
      assert.deepEqual(types(links.tick(35)), ['verify'])
    })

    it('is looked for at once if a second link closes', () => {
      const { links, opened, closed } = makeLinks()
      opened(0)
      links.on({ type: 'link-opened', peer: 'c', address }, 0)
      for (const peer of ['b', 'c']) links.postponeCheck(peer, 5)
      closed('remote', 10)
      const effects = links.on({ type: 'link-closed', peer: 'c', by: 'remote' }, 11)
      const checked = effects.filter(({ type }) => type === 'verify').map(({ peer }) => peer)
      assert.deepEqual(checked, ['b', 'c'])
    })

    it('delays the next dial, which happens on schedule if there is no evidence', () => {
      const { links, opened, closed, verified } = makeLinks()
      opened(0)
      closed('remote', 10)
      assert.equal(links.deadline(), 260, 'not at 30, while the address is being checked')
      verified(false, 12)
      assert.deepEqual(types(links.tick(13)), ['verify'])
      assert.equal(links.deadline(), 30)
      assert.deepEqual(types(links.tick(30)), ['connect'])
    })

    it('is not awaited forever', () => {
      const { links, opened, closed } = makeLinks()
      opened(0)
      closed('remote', 10)
      assert.deepEqual(types(links.tick(260)), ['connect'])
    })

    it('postpones the next dial until the peer is seen alive', () => {
      const { links, opened, closed, verified } = makeLinks()
      opened(0)
      closed('remote', 10)
      verified(true, 11)
      assert.equal(links.deadline(), 1_011)
      assert.deepEqual(types(links.retryNow('b', 20)), ['connect'])
    })

    it('is not a close on this side', () => {
      const { opened, closed, verified } = makeLinks()
      opened(0)
      assert.deepEqual(types(closed('local', 10)), ['closed'])
      assert.deepEqual(verified(true, 11), [])
    })

    it('never applies to a peer behind a gateway, which may close and refuse on its behalf', () => {
      const { links, opened, closed, verified } = makeLinks({ isForwarded: true })
      opened(0)
      assert.deepEqual(types(closed('remote', 10)), ['closed'])
      assert.deepEqual(verified(true, 11), [])
      assert.deepEqual(types(links.tick(30)), ['connect'])
    })

    it('is not a refusal without a close', () => {
      const { opened, verified } = makeLinks()
      opened(0)
      assert.deepEqual(verified(true, 11), [])
    })

    it('is not a refusal at another address', () => {
      const { opened, closed, verified } = makeLinks()
      opened(0)
      closed('remote', 10)
      assert.deepEqual(verified(true, 11, '127.0.0.1:1'), [])
    })

    it('is not a refusal after the link is open again', () => {
      const { links, opened, closed, verified } = makeLinks()
      opened(0)
      closed('remote', 10)
      links.on({ type: 'link-opened', peer: 'b', address }, 12)
      assert.deepEqual(verified(true, 13), [])
    })

    it('does not apply to a newer run that was heard first and listens elsewhere', () => {
      const { links, opened, closed, verified, known, tagsOf } = makeLinks()
      opened(0)
      known.boot = 2
      closed('remote', 10)
      assert.deepEqual(verified(true, 11), [], 'membership may not know where it is')
      known.member = { address: '127.0.0.1:7500', tags: tagsOf(2) }
      assert.deepEqual(types(links.tick(12)), ['verify'])
      assert.deepEqual(verified(true, 13), [])
      const dials = links.tick(30).filter(({ type }) => type === 'connect')
      assert.deepEqual(dials, [{ type: 'connect', peer: 'b', address: '127.0.0.1:7500' }])
    })

    it('does not apply to a run that was heard after the check began', () => {
      const { opened, closed, verified, known, tagsOf } = makeLinks()
      opened(0)
      closed('remote', 10)
      known.boot = 2
      known.member = { address, tags: tagsOf(2) }
      assert.deepEqual(verified(true, 900), [])
    })

    it('is about the run in the member record when the peer has sent no frame', () => {
      const { links, opened, closed, verified, known, tagsOf } = makeLinks()
      known.boot = 0
      known.member = { address, tags: tagsOf(3) }
      opened(0)
      closed('remote', 10)
      assert.deepEqual(types(verified(true, 11)), ['crashed'])
      assert.equal(links.latestBootOf('b'), 3)
    })

    it('needs a new check for a run whose member record arrived during the last one', () => {
      const { links, opened, closed, verified, known, tagsOf } = makeLinks()
      opened(0)
      closed('remote', 10)
      known.member = { address, tags: tagsOf(2) }
      assert.deepEqual(verified(true, 11), [], 'the run may have started after the refusal')
      assert.deepEqual(types(links.tick(12)), ['verify'])
      assert.deepEqual(types(verified(true, 13)), ['crashed'])
    })

    it('is checked again for half a second while something still answers', () => {
      const { links, opened, closed, verified } = makeLinks()
      opened(0)
      closed('remote', 10)
      let asked = 1
      let now = 10
      verified(false, now)
      for (;;) {
        const next = links.deadline()
        if (next === undefined || next > 600) break
        now = next
        const effects = types(links.tick(now))
        if (effects.includes('verify')) {
          asked++
          verified(false, now)
        }
        if (effects.includes('connect')) links.on({ type: 'link-failed', peer: 'b', address }, now)
      }
      assert.equal(asked, 10)
    })
  })
})
