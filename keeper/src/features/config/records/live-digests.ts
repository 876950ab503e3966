import { getOrInsert } from '../../../base/maps.js'
import { readRecord } from '../../../model/read.js'
import type { Member } from '../../../node/types.js'
import { watchRecords } from '../../../runtime/record-watch.js'
import { contentOf } from './digest.js'

/**
 * Returns a function that gives `contentOf` a live config. Each publish compares all configs of its folder, so it reads
 * a record only once after its change. The watch lasts as long as the member.
 */
export function liveDigests(
  member: Pick<Member, 'onApplied' | 'onReplaced' | 'store'>,
  namespace: string,
): (name: string) => string {
  const known = new Map<string, string>()
  watchRecords(
    member,
    namespace,
    ['config'],
    ({ kind, path }) => void (kind === '' ? known.clear() : known.delete(path)),
  )
  return (name) => {
    const digest = getOrInsert(known, name, () =>
      contentOf(readRecord(member.store, namespace, 'config', name)?.record),
    )
    // A plan may name any config, and no change would ever remove these.
    if (digest === '') known.delete(name)
    return digest
  }
}
