/** The changes of secrets in the history. They are change sets, and write no revision of the configs that name them. */

import type { ChangeVerdict, SecretChange } from '@keeper/proto'
import { decodeText } from '../../../base/codec.js'
import { limits } from '../../../base/limits.js'
import { getOrInsert } from '../../../base/maps.js'
import { newestChangeSets } from '../../../model/history.js'
import { readRecord, type Stored } from '../../../model/read.js'
import type { ChangedSecret, ChangeSetRecord, ConfigRecord } from '../../../model/records/config.js'
import { hasPlaceholderOf } from '../../../model/records/secret.js'
import { revisionSuffix } from '../../../store/keys/key-range.js'
import type { StoreReader } from '../../../store/types.js'

export function wireSecretChange(
  { record, modRevision }: Stored<ChangeSetRecord>,
  { name, version }: ChangedSecret,
): SecretChange {
  const { id, author, reason, action, wallMs } = record
  return { name, version, revision: modRevision, changeSet: id, author, reason, action, wallMs }
}

/** Returns a function that lists the changes of a config's secrets, from one of its revisions until the `next`. */
export function secretHistory(
  store: StoreReader,
  namespace: string,
  verdictAt: (revision: number) => ChangeVerdict | null,
): (config: ConfigRecord, revision: number, next: number | undefined) => SecretChange[] {
  let sets: readonly Stored<ChangeSetRecord>[] | undefined
  return ({ secrets }, revision, next) => {
    if (!secrets) return []
    sets ??= newestChangeSets(store, namespace, limits.undoChangeSetsMax).filter(({ record }) => record.secret)
    return sets.flatMap((set) => {
      const { secret } = set.record
      const isMeanwhile = set.modRevision >= revision && (next === undefined || set.modRevision < next)
      return isMeanwhile && secret && secrets.some(({ name }) => name === secret.name)
        ? { ...wireSecretChange(set, secret), verdict: verdictAt(set.modRevision) }
        : []
    })
  }
}

/** Returns a test of whether a value, given by its hash, names the secret that the change set of `revision` changed. */
export function changedSecretTest(
  store: StoreReader,
  { namespace, revision }: { readonly namespace: string; readonly revision: number },
): (hash: string) => boolean {
  const secret = readRecord(store, namespace, 'changeset', revisionSuffix(revision))?.record.secret
  const known = new Map<string, boolean>()
  return (hash) => {
    if (!secret || hash === '') return false
    return getOrInsert(known, hash, () =>
      hasPlaceholderOf(decodeText(store.blob(hash) ?? new Uint8Array()), secret.name),
    )
  }
}
