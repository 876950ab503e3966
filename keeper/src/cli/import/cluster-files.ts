/** Turns the whole value of each cluster into a base and overlays, which Keeper merges to exactly those values. */

import { isUtf8 } from 'node:buffer'
import { isDeepStrictEqual } from 'node:util'
import { type Format, formats, parseConfig } from '../../compiler/formats/parse.js'
import { printValue } from '../../compiler/formats/print.js'
import { readingOf } from '../../compiler/formats/yaml-ambiguities.js'
import { below, isArray, isObject, type Json } from '../../compiler/text/json.js'
import { sourceText } from '../../compiler/text/text.js'
import { contentOf, type FileContent, textContentOf } from './content.js'
import type { ImportEntry, Item, Skipped } from './item.js'
import type { Notes } from './notes.js'

/** The text that a cluster gets, or the reason why it is unknown. `path` and `cluster` say where it comes from. */
export type ServedText = { readonly path: string; readonly cluster: string } & (
  | { readonly bytes: Uint8Array }
  | { readonly reason: string }
)

export interface ClusteredConfig {
  /** '' if the config has no folder. */
  readonly app: string
  readonly name: string
  readonly extension: string
  readonly audience: NonNullable<Item['audience']>
  /** Absent if the other clusters get nothing. */
  readonly base: ServedText | undefined
  /** By the value of the label `idc`. */
  readonly clusters: ReadonlyMap<string, ServedText>
}

interface ConfigFile {
  readonly bytes: Uint8Array
  readonly content: FileContent
}

/** An overlay cannot hold a null, but it can refer to one. This config in `_shared/APP` has it. */
const nullConfig = 'null'

export class ClusterFiles {
  readonly #notes: Notes
  readonly #appsWithNull = new Set<string>()

  constructor(notes: Notes) {
    this.#notes = notes
  }

  /** Gives the files of a config, the base first. */
  *of({ app, name, extension, audience, base: served, clusters }: ClusteredConfig): Iterable<ImportEntry> {
    const itemOf = (last: string, file: ConfigFile): Item => ({
      path: app === '' ? [last] : [app, last],
      extension: file.content.extension,
      ...file,
    })
    const wholes = Array.from(clusters, ([cluster, one]) => [cluster, checked(one, extension)] as const)
    const files = wholes.flatMap(([, one]) => ('reason' in one ? [] : one))
    const base = served ? checked(served, extension) : emptyLike(files[0], extension)
    if ('reason' in base) {
      yield base
      for (const [cluster] of wholes)
        yield { path: `${app}/${name}@idc=${cluster}`, reason: `${app}/${name}, which it overlays, was left out` }
      return
    }
    const isFlat = [base, ...files].some(({ content }) => content.isFlat)
    const format = isFlat ? 'properties-flat' : formats.get(extension)
    yield { ...itemOf(name, { ...base, content: { ...base.content, ...(isFlat && { isFlat }) } }), audience }
    const before = format && parseConfig(format, sourceText(base.bytes)).value
    for (const [cluster, whole] of wholes) {
      const last = `${name}@idc=${cluster}`
      const overlay = 'reason' in whole || !format ? whole : yield* this.#overlayOf(before, whole, format, app, last)
      if ('reason' in overlay)
        yield { ...overlay, reason: `${overlay.reason}; idc=${cluster} gets the default of ${app}/${name} instead` }
      else yield { ...itemOf(last, overlay), isOverlay: true }
    }
  }

  /** Returns the overlay that turns `before` into the value of `whole`. Yields a config that the overlay refers to. */
  *#overlayOf(
    before: Json | undefined,
    whole: ConfigFile,
    format: Format,
    app: string,
    name: string,
  ): Generator<Item, ConfigFile | Skipped> {
    const path = `${app}/${name}`
    const { value: after, issues, literals = [] } = parseConfig(format, sourceText(whole.bytes))
    if (before === undefined || after === undefined)
      return { path, reason: 'it or its base has several documents, so no overlay can be made of it' }
    if (isArray(before) !== isArray(after)) return { path, reason: 'only one of it and its base is a list' }
    const nullRef = `\${ref:_shared/${app}/${nullConfig}#/value}`
    const patch = patchOf(before, after, nullRef)
    // The file stays as it is, with its comments, if it works as an overlay.
    if (isDeepStrictEqual(patch, after)) return whole
    // The compiler would refuse these values, but it does not see the original text.
    if (format === 'yaml' && (issues.length > 0 || literals.some((one) => readingOf(one).issue)))
      this.#notes.add('yamlVersion', path)
    const printed = format === 'json' ? format : 'yaml'
    const text = printValue(printed, patch)
    if (text.includes(nullRef) && !this.#appsWithNull.has(app)) {
      this.#appsWithNull.add(app)
      yield { path: ['_shared', app, nullConfig], bytes: Buffer.from('value: null\n'), extension: 'yaml' }
    }
    const extension = format === printed ? whole.content.extension : printed
    return { bytes: Buffer.from(text), content: { kind: 'file', extension } }
  }
}

function checked(served: ServedText, extension: string): ConfigFile | Skipped {
  if ('reason' in served) return { path: served.path, reason: served.reason }
  const { path, bytes } = served
  const format = formats.get(extension)
  const content = format ? contentOf(bytes, extension) : textContentOf(bytes, extension)
  if (content.kind === 'file') return { bytes, content }
  // A text of only comments is an empty value, and not the absence of one.
  if (format && isUtf8(bytes) && !/^[ \t]*[^#\s]/m.test(Buffer.from(bytes).toString()))
    return emptyLike(undefined, extension)
  return { path, reason: content.kind === 'unfit' ? content.reason : 'it is no config' }
}

/** An empty file that `overlay` can lie over. */
function emptyLike(overlay: ConfigFile | undefined, extension: string): ConfigFile {
  const format = formats.get(extension)
  if (!format) return { bytes: Buffer.alloc(0), content: { kind: 'file', extension, isText: true } }
  const isList = overlay && isArray(parseConfig(format, sourceText(overlay.bytes)).value)
  const text = format === 'yaml' || format === 'json' ? printValue(format, isList ? [] : {}) : ''
  return { bytes: Buffer.from(text), content: { kind: 'file', extension } }
}

/** The merge patch from `before` to `after`. It names every value of `after`, so later edits of the base do not show. */
function patchOf(before: Json | undefined, after: Json, nullRef: string): Json {
  if (!isObject(after)) return after ?? nullRef
  const old = isObject(before) ? before : {}
  const kept = Object.entries(after)
    .filter(([key, value]) => value !== null || below(old, key) !== null)
    .map(([key, value]) => [key, patchOf(below(old, key), value, nullRef)])
  const gone = Object.keys(old).filter((key) => !Object.hasOwn(after, key))
  return Object.fromEntries([...kept, ...gone.map((key) => [key, { $delete: true }])])
}
