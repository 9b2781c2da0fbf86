/**
 * The types that let `createPeer` take the result of `optionsFromEnv` alone. No entry point exports
 * them. `[…][0]` drops their names, so an application's own declarations can spell them out.
 */
import type { PeerOptions } from '../options/peer-options.ts'

/**
 * What `optionsFromEnv` returns for a second argument. `createPeer` accepts it alone, and then throws
 * if it lacks `cluster`. With `cluster` as a required field, the compiler would refuse to spread it
 * after the code's own. The marker exists only in the type.
 */
export type EnvOptions = [Partial<PeerOptions> & { readonly '~env': undefined }][0]

/**
 * `PeerOptions`, or in a call also options whose `cluster` may come from a variable. Nothing infers `T`,
 * so a call gets its default, which has the marker. Derived types, such as `Parameters<typeof createPeer>`, see its constraint.
 * A plain union would break those, and an overload would leave a wrapper's parameter without a type.
 */
export type StartOptions<T> = [
  T extends EnvOptions
    ? PeerOptions | EnvOptions | (Partial<PeerOptions> & { readonly runAs: 'replica' | 'script' })
    : PeerOptions,
][0]
