/** Seeded random requests, each with a function that turns its reply into comparable values. */
import { integerBelow, type Random } from '@quorate/kernel'
import { type JuteReader, type JuteWriter, opcodes } from '@quorate/zookeeper'
import type { Writing } from '../support/raw-client.ts'

export interface Drawn {
  readonly opcode: number
  /** Only for the reads that can set a watch. */
  readonly path?: string
  readonly write: Writing
  readonly read: (body: JuteReader) => unknown
}

type Entry = readonly [rights: number, scheme: string, id: string]

const open: Entry[] = [[31, 'world', 'anyone']]
const acls: Entry[][] = [
  [
    [31, 'auth', ''],
    [1, 'world', 'anyone'],
  ],
  [[31, 'auth', '']],
  [
    [29, 'world', 'anyone'],
    [29, 'world', 'anyone'],
  ],
  [[31, 'ip', '127.0.0.0/8']],
  [
    [31, 'ip', '10.0.0.1'],
    [25, 'world', 'anyone'],
  ],
  [[31, 'digest', 'no-hash']],
  [
    [31, 'x509', 'CN=app,O=Example'],
    [29, 'world', 'anyone'],
  ],
  [[31, 'x509', 'no name']],
  [
    [31, 'sasl', 'kafka/broker@EXAMPLE.COM'],
    [29, 'world', 'anyone'],
  ],
  [[31, 'sasl', 'two@at@signs']],
  [[31, 'unknown', 'scheme']],
  [],
]

export class Requests {
  readonly #random: Random
  readonly #root: string

  constructor(random: Random, root: string) {
    this.#random = random
    this.#root = root
  }

  /**
   * ZooKeeper 3.8 keeps one mode for each connection and path, which 3.9 fixed. So a connection sets
   * either persistent watches or one-shot watches.
   */
  draw(isPersistent: boolean): Drawn {
    const path = this.#path()
    const watch = !isPersistent && this.#chance(0.6)
    const read = (opcode: number, reply: Drawn['read']): Drawn => ({
      opcode,
      path,
      write: (out) => out.text(path).bool(watch),
      read: reply,
    })
    const ofPath = (opcode: number, reply: Drawn['read']): Drawn => ({
      opcode,
      write: (out) => out.text(path),
      read: reply,
    })
    const mode = isPersistent ? path.length % 2 : 0
    return this.#pick<() => Drawn>([
      ...Array.from({ length: 6 }, () => () => this.#change()),
      () => this.#multi(),
      () => this.#setAcl(path),
      () => read(opcodes.exists, statOf),
      () => read(opcodes.getData, (body) => [dataOf(body), statOf(body)]),
      () => read(opcodes.getChildren, namesOf),
      () => read(opcodes.getChildren2, (body) => [namesOf(body), statOf(body)]),
      () =>
        ofPath(opcodes.getAcl, (body) => [
          body.list(() => [body.int(), body.text(), body.text()]),
          statOf(body),
        ]),
      () => ofPath(opcodes.getAllChildrenNumber, (body) => body.int()),
      () => ofPath(opcodes.getEphemerals, namesOf),
      () => ofPath(opcodes.sync, (body) => body.text()),
      () => this.#multiRead(),
      () => {
        // checkWatches is left out, because ZooKeeper 3.8.0 counts other connections' watches too.
        const opcode = isPersistent ? opcodes.addWatch : opcodes.removeWatches
        const kind = isPersistent ? mode : this.#pick([1, 2, 3])
        return { opcode, write: (out) => out.text(path).int(kind), read: () => 'done' }
      },
    ])()
  }

  #change(): Drawn {
    const path = this.#path()
    const version = this.#pick([-1, -1, -1, 0, 1])
    const data = this.#pick([
      undefined,
      new Uint8Array(0),
      Uint8Array.of(integerBelow(this.#random, 256)),
    ])
    const kind = this.#random.next()
    if (kind < 0.25)
      return {
        opcode: opcodes.delete,
        write: (out) => out.text(path).int(version),
        read: () => 'done',
      }
    if (kind < 0.5)
      return {
        opcode: opcodes.setData,
        write: (out) => out.text(path).buffer(data).int(version),
        read: statOf,
      }
    const mode = this.#pick([0, 0, 0, 0, 0, 0, 1, 2, 3, 4, 5, 6])
    const plain = this.#pick([opcodes.create, opcodes.create2])
    const opcode = mode === 4 ? opcodes.createContainer : mode > 4 ? opcodes.createTtl : plain
    const acl = this.#chance(0.85) ? open : this.#pick(acls)
    return {
      opcode,
      write: (out) => {
        writeAcl(out.text(path).buffer(data), acl).int(mode)
        if (mode > 4) out.long(3_600_000n)
      },
      read: (body) => resultOf(opcode === opcodes.create ? opcode : opcodes.create2, body),
    }
  }

  #setAcl(path: string): Drawn {
    const [acl, version] = [this.#chance(0.5) ? open : this.#pick(acls), this.#pick([-1, -1, 0, 1])]
    return {
      opcode: opcodes.setAcl,
      write: (out) => writeAcl(out.text(path), acl).int(version),
      read: statOf,
    }
  }

  #multi(): Drawn {
    const check = (path: string, version: number) => ({
      opcode: opcodes.check,
      write: (out: JuteWriter) => out.text(path).int(version),
    })
    const step = () =>
      this.#chance(0.2) ? check(this.#path(), this.#pick([-1, 0])) : this.#change()
    return multiOf(opcodes.multi, Array.from({ length: integerBelow(this.#random, 4) }, step))
  }

  #multiRead(): Drawn {
    const step = (opcode: number, path: string) => ({
      opcode,
      write: (out: JuteWriter) => out.text(path).bool(false),
    })
    return multiOf(opcodes.multiRead, [
      step(opcodes.getData, this.#path()),
      step(opcodes.getChildren, this.#path()),
    ])
  }

  #path(): string {
    const names = Array.from({ length: this.#pick([1, 1, 2, 2, 3]) }, () =>
      this.#pick(['a', 'b', 'é€']),
    )
    return `${this.#root}/${names.join('/')}${this.#chance(0.02) ? this.#pick(['/', '/.', '\u0001']) : ''}`
  }

  #chance(probability: number): boolean {
    return this.#random.next() < probability
  }

  #pick<T>(items: readonly T[]): T {
    return items[integerBelow(this.#random, items.length)] as T
  }
}

function multiOf(opcode: number, steps: readonly Omit<Drawn, 'read'>[]): Drawn {
  return {
    opcode,
    write: (out) => {
      for (const step of steps) step.write(out.int(step.opcode).bool(false).int(-1))
      out.int(-1).bool(true).int(-1)
    },
    read: (body) => {
      const results: unknown[] = []
      for (;;) {
        const [type, isDone, error] = [body.int(), body.bool(), body.int()]
        if (isDone) return results
        results.push([type, error, resultOf(type, body)])
      }
    },
  }
}

function resultOf(type: number, body: JuteReader): unknown {
  if (type === -1) return body.int()
  if (type === opcodes.create) return body.text()
  if (type === opcodes.create2) return [body.text(), statOf(body)]
  if (type === opcodes.getData) return [dataOf(body), statOf(body)]
  if (type === opcodes.getChildren) return namesOf(body)
  return type === opcodes.setData ? statOf(body) : 'done'
}

function writeAcl(out: JuteWriter, acl: readonly Entry[]): JuteWriter {
  return out.list(acl, ([rights, scheme, id]) => out.int(rights).text(scheme).text(id))
}

function dataOf(body: JuteReader): string {
  return body.buffer()?.join() ?? 'null'
}

function namesOf(body: JuteReader): string[] {
  return body.list(() => body.text()).sort()
}

/** The values of zxids, times and session ids differ between servers, but their relations do not. */
function statOf(body: JuteReader): object {
  const [czxid, mzxid] = [body.long(), body.long(), body.long(), body.long()]
  const [version, cversion, aversion, owner] = [body.int(), body.int(), body.int(), body.long()]
  const [length, children, pzxid] = [body.int(), body.int(), body.long()]
  const order = [mzxid > czxid, pzxid > czxid, pzxid > mzxid]
  return { version, cversion, aversion, isOwned: owner !== 0n, length, children, order }
}
