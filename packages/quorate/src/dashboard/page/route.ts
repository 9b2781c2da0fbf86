/** The current tab and key, kept in the address so that links and the back button work. */
import { useEffect, useState } from 'preact/hooks'

export interface Route {
  readonly tab: string
  readonly path: string
}

export function useRoute(): Route {
  const [hash, setHash] = useState(location.hash)
  useEffect(() => {
    const update = () => setHash(location.hash)
    addEventListener('hashchange', update)
    update()
    return () => removeEventListener('hashchange', update)
  }, [])
  const [tab = '', query] = hash.slice(1).split('?')
  return { tab, path: new URLSearchParams(query).get('path') || '/' }
}

export function linkToKey(path: string): string {
  return `#keys?${new URLSearchParams({ path })}`
}
