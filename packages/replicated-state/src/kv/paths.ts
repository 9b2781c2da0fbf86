/**
 * Key names are absolute paths of non-empty segments, such as `/jobs/nightly/owner`. `/` itself is
 * not a key, but its children can be listed and watched.
 */
import { fromString } from 'uint8arrays/from-string'
import { defaultLimits, maxLimits, maxLongPathLevels, maxPathLevels } from '../limits.ts'

export const rootPath = '/'

/**
 * Describes why `path` is not a valid key name; undefined if it is valid. `maxBytes` is the
 * cluster's limit, which also decides how many levels a path may have.
 */
export function pathProblem(path: string, maxBytes = defaultLimits.pathBytes): string | undefined {
  if (path.length <= maxBytes && plainPath.test(path)) return undefined
  if (path === '') return 'a path must not be empty'
  if (path.charCodeAt(0) !== slash) return 'a path must start with a slash'
  if (path.length === 1) return 'the root cannot be a key'
  if (path.charCodeAt(path.length - 1) === slash) return 'a path must not end with a slash'
  if (path.length > maxBytes) return tooLong(path, maxBytes)
  return problemOfCharacters(path, maxBytes)
}

/**
 * Consecutive paths often share a parent. Reusing this string reuses its hash, which takes time
 * proportional to its length to compute.
 */
let lastParent = rootPath

/** The path one level up; the root for a path of one segment. */
export function parentOf(path: string): string {
  const at = path.lastIndexOf('/')
  if (at <= 0) return rootPath
  if (at !== lastParent.length || !path.startsWith(lastParent)) lastParent = path.slice(0, at)
  return lastParent
}

/** The path of a name one level below `path`. */
export function childOf(path: string, name: string): string {
  return path === rootPath ? `/${name}` : `${path}/${name}`
}

/** The last segment. */
export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

/**
 * The fast path for valid ASCII paths. The regular expression is several times faster than a loop.
 */
const plainPath = new RegExp(`^(?:/(?!\\.{0,2}(?:/|$))[ -.0-~]+){1,${maxPathLevels}}$`)

const slash = 0x2f
const dot = 0x2e

/** One pass over the characters: control characters, lone surrogates, segments, size in UTF-8. */
function problemOfCharacters(path: string, maxBytes: number): string | undefined {
  let bytes = 0
  let levels = 0
  let start = 0
  for (let at = 0; at < path.length; at++) {
    const code = path.charCodeAt(at)
    if (code < 0x20 || (code >= 0x7f && code <= 0x9f))
      return 'a path must not contain control characters'
    if (code === slash) {
      const problem = at === 0 ? undefined : problemOfSegment(path, start, at)
      if (problem !== undefined) return problem
      start = at + 1
      levels++
    }
    if (code >= 0xd800 && code <= 0xdfff) {
      const isPair = code < 0xdc00 && isLowSurrogate(path.charCodeAt(at + 1))
      // A lone surrogate has no UTF-8 form: two peers would disagree on its bytes.
      if (!isPair) return 'a path must be well-formed Unicode'
      at++
      bytes += 4
    } else bytes += code < 0x80 ? 1 : code < 0x800 ? 2 : 3
  }
  if (bytes > maxBytes) return tooLong(path, maxBytes)
  const maxLevels = pathLevelsAt(maxBytes)
  if (levels > maxLevels) return `a path may have at most ${maxLevels} levels, got ${levels}`
  return problemOfSegment(path, start, path.length)
}

/** How many levels a path may have in a cluster with this `pathBytes`. */
export function pathLevelsAt(maxBytes: number): number {
  return maxBytes > maxLimits.pathBytes ? maxLongPathLevels : maxPathLevels
}

function tooLong(path: string, maxBytes: number): string {
  const { length } = fromString(path)
  return `a path may have at most ${maxBytes} bytes, got ${length}`
}

function problemOfSegment(path: string, start: number, end: number): string | undefined {
  if (end === start) return 'a path must not contain empty segments'
  const isDot = end - start === 1 && path.charCodeAt(start) === dot
  const isDots =
    end - start === 2 && path.charCodeAt(start) === dot && path.charCodeAt(start + 1) === dot
  return isDot || isDots ? "a path must not contain the segments '.' or '..'" : undefined
}

function isLowSurrogate(code: number): boolean {
  return code >= 0xdc00 && code <= 0xdfff
}
