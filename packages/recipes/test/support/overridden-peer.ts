/** Peers with overridden behaviour, for sabotage. */
import type { ChildrenRange, Peer, State } from '@quorate/peer'

/** Returns a peer with parts of its state overridden. */
export function withState(peer: Peer, change: (state: Peer['state']) => object): Peer {
  return overlaid(peer, { state: overlaid(peer.state, change(peer.state)) })
}

/** Returns a proxy of `target` with the properties of `over` taking precedence. */
export function overlaid<T extends object>(target: T, over: object): T {
  return new Proxy(target, {
    get(_, property) {
      const source = Object.hasOwn(over, property) ? over : target
      const value: unknown = Reflect.get(source, property, source)
      return typeof value === 'function' ? value.bind(source) : value
    },
  })
}

/** Drops transaction checks on paths below `below`, so that concurrent writes are overwritten. */
export function withoutChecks(state: State, below = '/'): { transaction: () => object } {
  return {
    transaction: () => {
      const real = state.transaction()
      const check = (...words: Parameters<typeof real.check>) => {
        if (!words[0].startsWith(below)) real.check(...words)
      }
      return overlaid(real, { check })
    },
  }
}

/** Hides all names of a folder except the last, and so all contenders except one. */
export function withOnlyLastName({ local }: State): object {
  const children = (path: string, range?: ChildrenRange) => {
    const { names: all, cursor } = local.children(path)
    const last = all.at(-1)
    const isInRange = (name: string) =>
      (range?.after === undefined || name > range.after) &&
      (range?.before === undefined || name < range.before)
    const names = last !== undefined && isInRange(last) ? [last] : []
    return { names: names.slice(0, range?.limit), count: names.length, cursor }
  }
  return { local: overlaid(local, { children }) }
}
