/**
 * Operating keys are the keys of a role file, such as `count`, that may change while its rollout runs. When the rollout
 * is reverted, the role file keeps those changes.
 */

import { isDeepStrictEqual } from 'node:util'
import { decodeText, encodeText } from '../../../base/codec.js'
import { formatOf } from '../../../compiler/formats/parse.js'
import { setInText } from '../../../compiler/rewrite/set-value.js'
import { canonicalJson, sha256 } from '../../../compiler/text/canonical.js'
import { below, isObject, type Json, withValue } from '../../../compiler/text/json.js'
import { sourceText } from '../../../compiler/text/text.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import type { PublishView } from '../types.js'
import { hashAt } from './folder.js'
import { inForce } from './site-overlays.js'

type Edit = readonly [path: readonly string[], value: Json | undefined]

/** Three revisions of a role file: before the rollout, as the rollout published it, and live. */
export interface RoleRevisions {
  readonly old: ConfigRecord
  readonly rolledOut: ConfigRecord
  readonly live: ConfigRecord
}

/**
 * Returns `old`, updated with the keys in which `live` differs from `rolledOut`. The source text is updated too,
 * because `keeper edit` compiles it again. Adds the new value and text to `blobs`.
 */
export function withOperatingKeys(
  view: Pick<PublishView, 'blob'>,
  { old, rolledOut, live }: RoleRevisions,
  blobs: Map<string, Uint8Array>,
): ConfigRecord {
  const bytesOf = (hash = ''): Uint8Array => view.blob(hash) ?? encodeText('{}')
  const valueIn = ({ variants }: ConfigRecord): Json => JSON.parse(decodeText(bytesOf(variants[0]?.hash)))
  const [before, from, to] = [valueIn(old), valueIn(rolledOut), valueIn(live)]
  const edits = [
    ...differences([], from, to).filter(([[key]]) => key !== 'deploy'),
    // `deploy` is compared key by key, and only if the old file had it. Otherwise the revert removes all of it.
    ...(below(before, 'deploy') ? differences(['deploy'], below(from, 'deploy'), below(to, 'deploy')) : []),
  ]
  if (edits.length === 0) return old
  const add = (bytes: Uint8Array): string => {
    blobs.set(sha256(bytes), bytes)
    return sha256(bytes)
  }
  const value = edits.reduce((all, [path, inner]) => withValue(all, path, inner), before)
  const variants = old.variants.map((one, at) => (at === 0 ? { ...one, hash: add(canonicalJson(value)) } : one))
  const edited = live.files.filter(({ path, hash }) => hashAt(rolledOut, path) !== hash).map(({ path }) => path)
  // An overlay that an edit has added has nothing but operating keys, so it stays as it is.
  const added = inForce(live).find((path) => !hashAt(rolledOut, path) && !hashAt(old, path))
  if (added) {
    const overlays = [...old.overlays, { file: added, when: {} }]
    const files = [...old.files, ...live.files.filter(({ path }) => path === added)]
    const withAdded = variants.map((one) => ({ ...one, overlays: [...one.overlays, old.overlays.length] }))
    return { ...old, overlays, files, variants: withAdded }
  }
  const target = inForce(old).findLast((path) => edited.includes(path)) ?? old.files[0]?.path
  const files = old.files.map((file) => {
    const format = formatOf(file.path)
    if (!format || file.path !== target) return file
    const text = edits.reduce<string | undefined>(
      (all, [path, inner]) => all && setInText(format, all, path, inner),
      sourceText(bytesOf(file.hash)),
    )
    if (text !== undefined) return { ...file, hash: add(encodeText(text)) }
    // The text cannot be edited in place, so a JSON file with the new value replaces it.
    return {
      path: file.path.replace(/\.\w+$/, '.json'),
      hash: add(encodeText(`${JSON.stringify(value, undefined, 2)}\n`)),
    }
  })
  return { ...old, variants, files }
}

/** The keys of two objects whose values differ. */
function differences(path: readonly string[], from: Json | undefined, to: Json | undefined): Edit[] {
  const keys = new Set([from, to].flatMap((one) => (isObject(one) ? Object.keys(one) : [])))
  return [...keys].flatMap((key): Edit[] =>
    isDeepStrictEqual(below(from, key), below(to, key)) ? [] : [[[...path, key], below(to, key)]],
  )
}
