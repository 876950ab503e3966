/** Finds changes of order or spelling, which leave the values as they are and still change a rendered file. */

import { isDeepStrictEqual } from 'node:util'
import { encodeText } from '../../../base/codec.js'
import { limits } from '../../../base/limits.js'
import { getOrInsert } from '../../../base/maps.js'
import { storedFormatOf } from '../../../compiler/formats/parse.js'
import { isOwnFormat, syntaxOf } from '../../../compiler/formats/syntax.js'
import { essenceOf } from '../../../compiler/rewrite/essence.js'
import { filesOfVariant, sizeOf, spelled, spellingJobOf } from '../../../compiler/rewrite/spelling.js'
import { sourceText } from '../../../compiler/text/text.js'
import type { CompiledConfig } from '../../../compiler/types.js'
import { variantFor } from '../../../model/audience.js'
import type { ConfigRecord, ConfigVariant } from '../../../model/records/config.js'
import type { Respelling } from '../../../model/touches/subjects.js'

type Blob = (hash: string) => Uint8Array | undefined

export function respellingOf(before: ConfigRecord, after: ConfigRecord, blob: Blob): Respelling {
  const known = new Map<string, boolean>()
  /** Undefined if it is too large to compare on the thread that runs Raft. */
  const essenceIn = (record: ConfigRecord, variant: ConfigVariant): string | undefined => {
    const job = spellingJobOf(record, variant, blob)
    if (!job || sizeOf(job) > (job.value ? limits.spellingQuickBytesMax : limits.spellingBytesMax)) return undefined
    const { format, spelling } = spelled(job)
    return spelling && essenceOf({ format, text: sourceText(encodeText(spelling)) })
  }
  const differs = (old: ConfigVariant, variant: ConfigVariant): boolean => {
    if (before.keepsSource !== after.keepsSource || known.size >= limits.spellingComparisonsMax) return true
    const essence = essenceIn(before, old)
    return essence === undefined || essence !== essenceIn(after, variant)
  }
  const syntaxes = [before, after].flatMap(({ files, keepsSource }) => (keepsSource && syntaxOf(files[0])) || [])
  return (labels, file) => {
    const old = variantFor(before, labels)
    const variant = variantFor(after, labels)
    if (!old || !variant || !syntaxes.some((syntax) => file === undefined || isOwnFormat(file, syntax))) return false
    const id = `${old.overlays} ${variant.overlays}`
    const isUntouched = (): boolean =>
      before.keepsSource === after.keepsSource &&
      isDeepStrictEqual(filesOfVariant(before, old), filesOfVariant(after, variant))
    if (!known.has(id) && isUntouched()) return false
    return getOrInsert(known, id, () => differs(old, variant))
  }
}

/** As `valuesOf`, for a change that has kept the values: the order and the spelling of all files. */
export const essencesOf = (config: Pick<CompiledConfig, 'files' | 'schemaHash'> | undefined, blob: Blob): string =>
  JSON.stringify(
    config?.files.map((file) => {
      const format = storedFormatOf(file)
      const bytes = file.hash === config.schemaHash ? undefined : blob(file.hash)
      if (!bytes || !format || format === 'text') return ''
      return bytes.length > limits.spellingBytesMax ? file.hash : essenceOf({ format, text: sourceText(bytes) })
    }),
  )
