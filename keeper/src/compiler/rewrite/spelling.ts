/**
 * The *spelling* of a variant is its file as a host writes it, with the placeholders for secrets and for the process
 * still in it. For CSV it is the layout of the header.
 */

import { parseExact } from '@keeper/proto/wire'
import { decodeText, encodeText } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { ConfigFile, ConfigRecord } from '../../model/records/config.js'
import { hasListMark, hasProcessMark } from '../../model/records/deploy.js'
import { type Format, storedFormatOf } from '../formats/parse.js'
import { csvSpellingOf } from '../formats/print-csv.js'
import { dialects } from '../formats/print-sections.js'
import { type Syntax, syntaxOf, syntaxText } from '../formats/syntax.js'
import { decodeVerbatim, sourceText } from '../text/text.js'
import type { CompiledConfig, CompiledVariant } from '../types.js'
import { rewritten } from './rewrite.js'
import { slotsIn } from './slots.js'

export type SpelledConfig = Pick<CompiledConfig, 'files' | 'overlays' | 'refs' | 'secrets' | 'schemaHash'> &
  Pick<ConfigRecord, 'keepsSource'>

interface StoredFile {
  readonly format: Format
  readonly bytes: Uint8Array
  readonly at?: string | undefined
}

/** All that a spelling is made of, as plain data for a thread. */
export interface SpellingJob {
  readonly syntax: Syntax
  readonly base: StoredFile
  readonly overlays: readonly StoredFile[]
  readonly documents: readonly number[] | undefined
  /** Undefined if the base file needs no edit. */
  readonly value: Uint8Array | undefined
  /** True if a host may have to fill something in. */
  readonly hasSlots: boolean
}

/** The base file of a variant, and its overlays in other files. */
export function filesOfVariant(
  { files, overlays }: SpelledConfig,
  variant: CompiledVariant,
): (ConfigFile & Pick<StoredFile, 'at'>)[] {
  const own = variant.overlays.flatMap((index) => overlays[index] ?? []).filter(({ of }) => !of)
  const others = own.flatMap(({ file, at }) =>
    files.flatMap((one, index) => (index > 0 && one.path === file ? { ...one, at } : [])),
  )
  return [...files.slice(0, 1), ...others]
}

/** Undefined if the variant is printed from its values. Throws E_NOT_FOUND if a blob is missing. */
export function spellingJobOf(
  config: SpelledConfig,
  variant: CompiledVariant,
  blob: (hash: string) => Uint8Array | undefined,
): SpellingJob | undefined {
  const bytesOf = ({ hash }: { readonly hash: string }): Uint8Array => {
    const bytes = blob(hash)
    if (!bytes) throw new KeeperError('E_NOT_FOUND', 'one of its files is missing from the store')
    return bytes
  }
  const syntax = syntaxOf(config.files[0])
  if (!syntax || !(config.keepsSource || dialects[syntax.format] || syntax.format === 'csv')) return undefined
  const [base, ...overlays] = filesOfVariant(config, variant).map(
    (file): StoredFile => ({ format: storedFormatOf(file) as Format, bytes: bytesOf(file), at: file.at }),
  )
  const { documents } = variant
  const isPlain = overlays.length === 0 && !documents && !config.refs && config.schemaHash === undefined
  const json = bytesOf(variant)
  const hasSlots = config.secrets !== undefined || hasProcessMark(json) || hasListMark(json)
  const value = isPlain && !hasSlots ? undefined : json
  const job = {
    syntax: { ...syntax, isSource: config.keepsSource === true },
    base: base as StoredFile,
    overlays,
    documents,
    value,
    hasSlots,
  }
  return config.keepsSource || syntax.format === 'csv' || sizeOf(job) <= limits.spellingBytesMax ? job : undefined
}

export const sizeOf = ({ base, overlays }: SpellingJob): number =>
  overlays.reduce((sum, { bytes }) => sum + bytes.length, base.bytes.length)

/** Changes the text of a file. Its byte order mark stays, and so does every byte if `change` returns its argument. */
export function inPlace(bytes: Uint8Array, change: (text: string) => string): string {
  const verbatim = decodeVerbatim(bytes)
  const text = sourceText(bytes)
  const changed = change(text)
  if (!('text' in verbatim)) return changed
  return changed === text ? verbatim.text : (verbatim.text.startsWith('\ufeff') ? '\ufeff' : '') + changed
}

/** The syntax with the spelling, or with the reason why the format cannot hold the variant. */
export function spelled({ syntax, base, overlays, documents, value }: SpellingJob): Syntax {
  // An overlay replaces all rows, so the last file in CSV has the header.
  const table = base.format === 'csv' && (overlays.findLast(({ format }) => format === 'csv') ?? base)
  if (table) return { ...syntax, spelling: csvSpellingOf(sourceText(table.bytes)) }
  const rewrite = (text: string): string =>
    value === undefined
      ? text
      : rewritten({
          base: { format: base.format, text },
          documents,
          overlays: overlays.map(({ bytes, ...rest }) => ({ ...rest, text: sourceText(bytes) })),
          value: parseExact(decodeText(value)),
        })
  try {
    const spelling = syntax.isSource ? inPlace(base.bytes, rewrite) : withoutComments(rewrite(sourceText(base.bytes)))
    return { ...syntax, spelling }
  } catch (error) {
    if (!(error instanceof KeeperError)) throw error
    return syntax.isSource ? { ...syntax, refusal: error.message } : syntax
  }
}

/** As `ConfigChange.syntax`. */
export function syntaxOfJob(job: SpellingJob): string {
  const syntax = spelled(job)
  const { format, isSource, spelling } = syntax
  const isWanted = job.hasSlots && isSource && spelling !== undefined && format !== 'csv'
  const slots = isWanted ? slotsIn({ format, text: sourceText(encodeText(spelling)) }) : undefined
  return syntaxText({ ...syntax, slots: slots && JSON.stringify(slots) })
}

/** Lays out INI and conf as for a record without `keepsSource`, whose files must stay as they are. */
const withoutComments = (text: string): string =>
  `${text.replace(/\r\n?/g, '\n')}\n`
    .replace(/(?<![ \t])[ \t]+$/gm, '')
    // Git and systemd join a line that ends in `\` with the next.
    .replace(/(?<=\\\n)[ \t]*([;#]).*(\n)|^[ \t]*[;#].*\n/gm, '$1$2')
    .replace(/(?<!\\)\n+(?=\S|$)/g, '\n')
    .replace(/\n+(?=[ \t]*\[|(?:Host|Match)\s.*\n[ \t])/g, '\n\n')
    .replace(/^\n+/, '')
