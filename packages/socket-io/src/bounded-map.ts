/** Sets an entry, and deletes the oldest one if there are then more than `max`. */
export function setBounded<K, V>(map: Map<K, V>, key: K, value: V, max: number): void {
  if (map.set(key, value).size > max) map.delete(map.keys().next().value as K)
}
