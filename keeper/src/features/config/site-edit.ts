/** Turns an edit of a config into a change of one site's overlay, so that its commit changes no other site. */

import { isDeepStrictEqual } from 'node:util'
import { attempt } from '../../base/attempt.js'
import { encodeText } from '../../base/codec.js'
import { type FileKind, readFile } from '../../compiler/config/read-file.js'
import { type Format, formatOf } from '../../compiler/formats/parse.js'
import { extensionOf } from '../../compiler/formats/syntax.js'
import { listedOverlays } from '../../compiler/overlays/overlay-list.js'
import { mergePatch } from '../../compiler/overlays/overlays.js'
import { printFile } from '../../compiler/rewrite/print-file.js'
import { setInText } from '../../compiler/rewrite/set-value.js'
import { below, isObject, type Json, withValue } from '../../compiler/text/json.js'
import { sourceText } from '../../compiler/text/text.js'
import type { SourceFile } from '../../compiler/types.js'

export interface LiveSource extends SourceFile {
  readonly format?: string
}

/** An edit of the base that goes into an overlay. */
export interface SiteEdit {
  /** The overlay, which may not exist yet. */
  readonly overlay: SourceFile
  /** The text to edit: the base with the site's values, or else the overlay itself. */
  readonly shown: SourceFile
  /** True if that text differs from the base. */
  readonly hasOwnValues?: boolean
  /** The overlay after the edit. Undefined if the text has an error, or no overlay can express the change. */
  overlayOf(edited: string): string | undefined
}

type Change = readonly [path: readonly string[], value: Json | undefined]

const formatIn = ({ path, format }: LiveSource): Format => (format as Format | undefined) || formatOf(path) || 'text'

export const parsed = (file: LiveSource, kind: FileKind, bytes = file.bytes): ReturnType<typeof readFile> =>
  readFile({ file: { path: file.path, bytes }, format: formatIn(file) }, kind)

/** Undefined if a list of overlays has this site, because a separate file for the same label is not allowed. */
export function siteEditOf(base: LiveSource, files: readonly LiveSource[], site: string): SiteEdit | undefined {
  const lists = files.filter(({ path }) => /\.overlays\.\w+$/i.test(path))
  const listed = lists.flatMap((list) => listedOverlays(parsed(list, 'overlays').value ?? []))
  const original = parsed(base, 'base')
  if ([...listed, ...(original.profiles ?? [])].some(({ when }) => isDeepStrictEqual(when, { site }))) return undefined
  const [, stem = '', extension = ''] = /^(.*?)(\.[^./]*)?$/.exec(base.path) ?? []
  const own = `${stem}@site=${site}`
  const existing = files.find(({ path }) => path.startsWith(own) && /^(\.[^.]*)?$/.test(path.slice(own.length)))
  const overlay = existing ?? { ...base, path: own + extension, bytes: new Uint8Array() }
  const patch = existing ? parsed(existing, 'overlay').value : {}
  const merged = isObject(original.value) && patch !== undefined ? mergePatch(original.value, patch) : undefined
  const shown = merged === undefined ? undefined : changed(base, changesOf([], original.value, merged))
  // The overlay of a list or a text replaces it as a whole.
  if (shown === undefined)
    return { overlay, shown: existing ?? { ...overlay, bytes: base.bytes }, overlayOf: (text) => text }
  const overlayOf = (edited: string): string | undefined => {
    const after = parsed(base, 'base', encodeText(edited))
    if (!isObject(after.value) || !isDeepStrictEqual(after.profiles ?? [], original.profiles ?? [])) return undefined
    const changes = changesOf([], merged, after.value).map(
      ([path, one]): Change => [path, one === undefined ? { $delete: true } : one],
    )
    const wanted = changes.reduce<Json>((all, [path, one]) => withValue(all, path, one), patch ?? {})
    const text = (existing && changed(existing, changes)) ?? printed(overlay, wanted)
    const found = text === undefined ? undefined : parsed(overlay, 'overlay', encodeText(text)).value
    const isExact =
      found !== undefined && changesOf([], mergePatch(original.value ?? {}, found), after.value).length === 0
    return changes.length > 0 && isExact ? text : undefined
  }
  return {
    overlay,
    shown: { path: base.path, bytes: encodeText(shown) },
    hasOwnValues: shown !== sourceText(base.bytes),
    overlayOf,
  }
}

/** The smallest parts in which two values differ. A list is one part. */
export function changesOf(path: readonly string[], from: Json | undefined, to: Json | undefined): Change[] {
  if (!isObject(from) || !isObject(to)) return isDeepStrictEqual(from, to) ? [] : [[path, to]]
  const keys = new Set([...Object.keys(from), ...Object.keys(to)])
  return [...keys].flatMap((key) => changesOf([...path, key], below(from, key), below(to, key)))
}

/** The text with its comments. Undefined if it cannot be changed in place. */
const changed = (file: LiveSource, changes: readonly Change[]): string | undefined =>
  changes.reduce<string | undefined>(
    (text, [path, value]) => (text === undefined ? undefined : setInText(formatIn(file), text, path, value)),
    sourceText(file.bytes),
  )

/** Undefined if the format cannot hold the value. */
const printed = (file: LiveSource, value: Json): string | undefined =>
  attempt(() => printFile(file.path, value, { format: formatIn(file), extension: extensionOf(file.path) }))
