/** Builds what a component takes. A test states only the facts that matter to it. */
import { lanTiming, type Ports, seededRandom } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { type Assembly, assemble } from '../src/assemble.ts'
import { decodeTags, encodeTags, type Tags } from '../src/wire/tags.ts'

/** The ports of a new peer `a` without storage. They perform no I/O. */
export function portsWith(facts = {}): Ports {
  return {
    id: 'a',
    address: '127.0.0.1:7001',
    boot: { counter: 1, nonce: 'n' },
    random: seededRandom(1),
    clock: { now: () => 0 },
    storage: { isDurable: false },
    ...facts,
  }
}

/**
 * The real parts of a peer that has not started, with the given members replaced, as in
 * `partsWith({ election: { term: 5 } })`. A test may change its objects later. Only the component
 * sees the replacements: a part's other methods still work on the real part.
 */
export function partsWith({ id = 'a', timing = lanTiming, ...facts } = {}): Assembly {
  const parts = assemble(portsWith({ id }), { cluster: 'test', name: id, timing })
  for (const [name, given] of Object.entries(facts)) parts[name] = overlay(parts[name], given)
  return parts
}

/** A live member, with default tags apart from the given ones. */
export function memberWith(id: string, tags: Partial<Tags> = {}, facts = {}): Member {
  return {
    id,
    name: id,
    address: '127.0.0.1:1',
    incarnation: 1,
    status: 'alive',
    tags: encodeTags({ ...decodeTags(new Uint8Array(0)), ...tags }),
    metadata: new Uint8Array(0),
    ...facts,
  }
}

function overlay(real: object, given: object): object {
  return new Proxy(given, {
    get(_, key) {
      const owner = key in given ? given : real
      return typeof owner[key] === 'function' ? owner[key].bind(owner) : owner[key]
    },
  })
}
