/** Peers with overridden behaviour, for tests that inject bugs. */
import type { ChildrenRange, Peer, State } from 'quorate'

/** Returns a peer whose `state` has overridden members, as recipes see it. */
export function withState(peer: Peer, change: (state: Peer['state']) => object): Peer {
  return overlaid(peer, { state: overlaid(peer.state, change(peer.state)) })
}

/** Returns a proxy for `target` in which the members of `over` take precedence. */
export function overlaid<T extends object>(target: T, over: object): T {
  return new Proxy(target, {
    get(_, property) {
      const source = Object.hasOwn(over, property) ? over : target
      const value: unknown = Reflect.get(source, property, source)
      return typeof value === 'function' ? value.bind(source) : value
    },
  })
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
