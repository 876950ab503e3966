/** Finds changed start-only keys on behalf of an SDK that does not know them. */

import { parseExact, startOnlyChanges } from '@keeper/proto/wire'
import { decodeText } from '../../../base/codec.js'
import { getOrInsert } from '../../../base/maps.js'
import type { StoreReader } from '../../../store/types.js'
import type { PushTarget } from './target.js'

const parseValue = (bytes: Uint8Array): unknown => parseExact(decodeText(bytes))

/** The pointer of the whole value. It stands for the keys if the earlier value is not in the store. */
const WHOLE = ''

/** Returns a function that gives the start-only keys in which a target differs from the value of a hash. */
export function startOnlyFinder(
  store: Pick<StoreReader, 'blob'>,
): (hash: string, target: PushTarget) => readonly string[] {
  const known = new WeakMap<PushTarget, Map<string, readonly string[]>>()
  const compare = (hash: string, target: PushTarget): readonly string[] => {
    if (hash === target.hash) return []
    const [before, after] = [store.blob(hash), store.blob(target.hash)]
    return before && after ? startOnlyChanges(parseValue(before), parseValue(after), target.startOnly ?? []) : [WHOLE]
  }
  return (hash, target) => {
    const byHash = getOrInsert(known, target, () => new Map())
    return getOrInsert(byHash, hash, () => compare(hash, target))
  }
}
