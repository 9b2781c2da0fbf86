/** Peer types for the recipes that store values in keys. */
import type { Peer, State } from '@quorate/peer'
import type { RecipePeer, RecipeState } from '../arguments.ts'

/** The part of `peer.state` that these recipes use. */
export type KeyState = RecipeState & Pick<State, 'get' | 'set' | 'transaction' | 'tryAdd'>

/** The part of a peer that these recipes use. Every `Peer` satisfies it. */
export type KeyPeer = RecipePeer & Pick<Peer, 'messages'> & { readonly state: KeyState }
