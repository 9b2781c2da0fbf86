/** Drives one machine with exact times and decoded packets. The test plays all other members. */
import { type Address, seededRandom } from '@quorate/kernel'
import { Membership, type MembershipEffect, type MembershipInput } from '@quorate/membership'
import type { Member, Update } from '../../src/view/member.ts'
import { decode, decodeFromStream, encode, type Message, type Packet } from '../../src/wire/wire.ts'
import { timing } from './network.ts'

export interface Streamed {
  readonly to: string
  readonly packet: Packet
}

export interface Sent {
  readonly at: number
  readonly to: Address
  readonly packet: Packet
}

/** Returns the address of member n, whose id is `m<n>`. */
export function addressOf(n: number): Address {
  return `127.0.0.1:${8_000 + n}`
}

export function member(n: number, changes: Partial<Member> = {}): Member {
  const tags = new Uint8Array(0)
  const id = `m${n}`
  const metadata = new Uint8Array(0)
  return {
    id,
    name: id,
    address: addressOf(n),
    incarnation: 1,
    status: 'alive',
    tags,
    metadata,
    ...changes,
  }
}

export function update(about: Member, by?: string, isCrash = false): Update {
  const accuser = about.status === 'suspect' ? (by ?? 'm9') : undefined
  return { member: about, accuser, isCrash }
}

export class SingleMachine {
  now = 0
  readonly machine: Membership
  readonly sent: Sent[] = []
  readonly streamed: Streamed[] = []
  readonly effects: MembershipEffect[] = []

  /** Starts with `others` other members in the view. */
  constructor(others = 0, seed = 7, { verifiesAll = false } = {}) {
    this.machine = new Membership({
      cluster: 'test',
      id: 'me',
      address: '127.0.0.1:8000',
      name: 'me',
      timing,
      random: seededRandom(seed),
      now: 0,
      verifiesAll: () => verifiesAll,
    })
    for (let n = 1; n <= others; n++) this.hearStream(n, { type: 'gossip' }, [update(member(n))])
    // Run until the gossip about them has drained, and the wave of a large group is over.
    this.runAnswering(others > 15 ? 40_000 : 1_000)
    this.clear()
  }

  clear(): void {
    this.sent.length = 0
    this.streamed.length = 0
    this.effects.length = 0
  }

  input(input: MembershipInput): void {
    for (const effect of this.machine.step(input, this.now)) {
      this.effects.push(effect)
      if (effect.type === 'stream') {
        const packet = decodeFromStream(effect.bytes)
        if (packet === undefined) throw new Error('the machine sent an undecodable packet')
        this.streamed.push({ to: effect.to, packet })
      }
      if (effect.type !== 'datagram') continue
      const packet = decode(effect.bytes)
      if (packet === undefined) throw new Error('the machine sent an undecodable packet')
      this.sent.push({ at: this.now, to: effect.to, packet })
    }
  }

  /** Delivers a datagram from member n. */
  hear(n: number, message: Message, included: readonly Update[] = [], cluster = 'test'): void {
    const bytes = encode({ cluster, from: `m${n}`, message, updates: included })
    this.input({ type: 'datagram', from: addressOf(n), bytes })
  }

  /** Delivers a packet from member n over a link. */
  hearStream(
    n: number,
    message: Message,
    included: readonly Update[] = [],
    cluster = 'test',
  ): void {
    const bytes = encode({ cluster, from: `m${n}`, message, updates: included })
    this.input({ type: 'stream', from: `m${n}`, bytes })
  }

  /** Ticks at every deadline; `answer` sees what is sent, as it is sent. */
  run(forMs: number, answer: (sent: Sent) => void = () => {}): void {
    const end = this.now + forMs
    let seen = this.sent.length
    while (true) {
      const deadline = this.machine.deadline()
      if (deadline === undefined || deadline > end) break
      this.now = deadline
      this.input({ type: 'tick' })
      for (; seen < this.sent.length; seen++) answer(this.sent[seen] as Sent)
    }
    this.now = end
  }

  /** Runs while all members except `silent` answer pings. As relays, they reach no member. */
  runAnswering(forMs: number, silent: readonly number[] = []): void {
    this.run(forMs, ({ to, packet: { message } }) => {
      const relay = Number(to.split(':')[1]) - 8_000
      if (message.type === 'ping-request' && !silent.includes(relay))
        this.hear(relay, { type: 'nack', sequence: message.sequence, target: message.target })
      if (message.type !== 'ping') return
      const n = Number(message.target.slice(1))
      const { sequence, target } = message
      if (!silent.includes(n)) this.hear(n, { type: 'ack', sequence, target })
    })
  }

  sentOf<T extends Message['type']>(
    type: T,
  ): (Sent & { message: Extract<Message, { type: T }> })[] {
    return this.sent.flatMap((sent) => {
      const { message } = sent.packet
      return message.type === type
        ? [{ ...sent, message: message as Extract<Message, { type: T }> }]
        : []
    })
  }

  /** Returns all records sent about a member, newest last. */
  told(id: string): Member[] {
    return this.sent.flatMap(({ packet }) =>
      packet.updates.filter((item) => item.member.id === id).map((item) => item.member),
    )
  }

  status(n: number): Member['status'] | undefined {
    return this.machine.get(`m${n}`)?.status
  }

  /** Changes of view, as `join m1`. */
  changes(): string[] {
    return this.effects.flatMap((effect) =>
      effect.type === 'member' ? [`${effect.change} ${effect.member.id}`] : [],
    )
  }

  marks(): string[] {
    return this.effects.flatMap((effect) => (effect.type === 'mark' ? [effect.mark] : []))
  }
}
