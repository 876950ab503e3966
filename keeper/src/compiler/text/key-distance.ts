import { distance } from 'fastest-levenshtein'
import { limits } from '../../base/limits.js'

/** `max_conns`, `max-conns` and `maxConns` are the same to a person. */
const plain = (key: string): string => key.slice(0, limits.reportedKeyBytesMax).toLowerCase().replace(/[_-]/g, '')
const lettersOf = (key: string): string => [...key].sort().join('')

/** The number of typing errors between two keys. Two swapped letters count as one. */
export function keyDistance(one: string, other: string): number {
  const [a, b] = [plain(one), plain(other)]
  const edits = distance(a, b)
  return edits === 2 && lettersOf(a) === lettersOf(b) ? 1 : edits
}

/** Keys that are at most one typing error apart have one of these in common: their letters, with or without one. */
export function typoHashes(key: string): string[] {
  const letters = lettersOf(plain(key))
  return [letters, ...[...new Set(letters)].map((letter) => letters.replace(letter, ''))]
}
