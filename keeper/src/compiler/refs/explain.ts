import { parseExact } from '@keeper/proto/wire'
import { decodeText } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { groupBy } from '../../base/lists.js'
import type { Labels } from '../../model/audience.js'
import { matches } from '../../model/audience.js'
import type { ConfigFile, ConfigOverlay, ConfigVariant } from '../../model/records/config.js'
import { isOwnFile, qualifiedName } from '../../model/sources.js'
import { hasIndexedKeys } from '../formats/indexed-keys.js'
import { decodeFile, type Format, placesOf, storedFormatOf } from '../formats/parse.js'
import { touches } from '../overlays/overlays.js'
import { withIndexedLists } from '../schema/indexed-lists.js'
import { withLiteralsDecided } from '../schema/literals.js'
import { builtInSchema } from '../source/role-files.js'
import { parseFile } from '../source/role-literals.js'
import { type Anchored, mergeDocuments, type ProfileOverlay } from '../spring/documents.js'
import { anchorIn } from '../spring/value-tree.js'
import { at, below, child, isObject, type Json, steps, upwards } from '../text/json.js'
import { LineIndex, sourceText } from '../text/text.js'
import { placeholdersIn } from './placeholders.js'

/** A config that can be explained: a ConfigRecord of the store, or a CompiledConfig. */
interface Explainable {
  readonly name: string
  readonly overlays: readonly ConfigOverlay[]
  readonly variants: readonly Pick<ConfigVariant, 'overlays' | 'hash'>[]
  readonly files: readonly ConfigFile[]
  readonly schemaHash?: string
}

export interface ExplainSource {
  /** A config as it is live (or was compiled); undefined when there is none. */
  config(name: string): Explainable | undefined
  /** The source of a config. Absent when all configs have the same one. */
  sourceOf?(name: string): string | undefined
  /** Bytes of a value, source file or schema. */
  blob(hash: string): Uint8Array | undefined
}

/** One file that sets, merges into or deletes a value. */
export interface Layer {
  readonly kind: 'base' | 'overlay' | 'default'
  readonly file: string
  /** 1-based; absent when the place is not known. */
  readonly line?: number
  readonly column?: number
  /** JSON pointer in that file. */
  readonly pointer: string
  /** Labels of an overlay. */
  readonly when?: Labels
  /** `merged` means that the layer sets some members of an object, and weaker layers set the others. */
  readonly effect: 'set' | 'merged' | 'deleted'
  /** As written in the file, before references and units are resolved. Absent when it is deleted. */
  readonly value?: Json
}

export interface Explanation {
  readonly name: string
  readonly pointer: string
  /** The effective value; absent when there is none. */
  readonly value?: Json
  /** Strongest first: the value came from the first layer, which was laid over the others. */
  readonly layers: readonly Layer[]
  /** The references in the strongest layer, each with the origin of its value. */
  readonly refs: readonly { readonly text: string; readonly from: Explanation }[]
}

/**
 * Finds where a value came from. Gives every file that set, merged into or deleted the value at `pointer` for a process
 * with these labels, with line and column. Without labels it explains the base. References are followed with the same
 * labels. To know where each member of an object came from, ask for the pointers that `leavesOf` lists.
 * Throws E_NOT_FOUND when there is neither a value nor a layer, or when a file is gone.
 */
export function explainValue(
  { name, pointer, labels }: { name: string; pointer: string; labels?: Labels },
  source: ExplainSource,
): Explanation {
  const explanation = explain(name, pointer, labels ?? {}, source)
  if (explanation.value === undefined && explanation.layers.length === 0)
    throw new KeeperError('E_NOT_FOUND', `${name} has nothing at ${pointer || 'its root'}, and no file mentions it`)
  return explanation
}

/** Pointers of all values below `value` that are no objects, in order; arrays count as one value. At most `max`. */
export function leavesOf(value: Json, pointer = '', max = 1_000): string[] {
  if (!isObject(value) || Object.keys(value).length === 0) return [pointer]
  const leaves: string[] = []
  for (const [key, part] of Object.entries(value)) {
    if (leaves.length >= max) break
    leaves.push(...leavesOf(part, child(pointer, key), max - leaves.length))
  }
  return leaves
}

function explain(name: string, pointer: string, labels: Labels, source: ExplainSource): Explanation {
  const config = source.config(name)
  if (!config) throw new KeeperError('E_NOT_FOUND', `no config ${name}`, { name })
  const matched = config.overlays.flatMap(({ when }, index) => (matches(when, labels) ? [index] : []))
  const variant = config.variants.find(({ overlays }) => overlays.join() === matched.join()) ?? config.variants[0]
  const bytes = variant && source.blob(variant.hash)
  const value = bytes && at(parseExact(decodeText(bytes)), pointer)
  const found = layersOf(config, variant?.overlays ?? [], pointer, source)
  const refs = refsOf(config, found[0], labels, source)
  return { name, pointer, ...(value !== undefined && { value }), layers: found.map(({ layer }) => layer), refs }
}

/** `rest` is the remainder of the pointer, which continues inside a referenced value. */
interface FoundLayer {
  readonly layer: Layer
  readonly rest: string
}

function layersOf(config: Explainable, set: readonly number[], pointer: string, source: ExplainSource): FoundLayer[] {
  const own = set.toReversed().flatMap((index) => config.overlays[index] ?? [])
  const layers = [
    // An overlay with `of` belongs to a referenced config, so it is no layer of this one.
    ...own.flatMap((overlay) => (overlay.of === undefined ? overlayLayer(config, overlay, pointer, source) : [])),
    ...baseLayer(config, pointer, source),
  ]
  return layers.length > 0 ? layers : defaultLayers(config, pointer, source)
}

function overlayLayer(
  config: Explainable,
  { file: path, when, at: inFile = '' }: ConfigOverlay,
  pointer: string,
  source: ExplainSource,
): FoundLayer[] {
  const file = readSource(config, path, source)
  const profile = profileOf(config, file, when, inFile)
  const patch = profile?.value ?? at(file.value, inFile) ?? {}
  const found = reach(patch, pointer)
  const touch = touches(patch, found.pointer)
  if (touch === 'untouched') return []
  const location = profile ? anchorIn(profile.tree, found.pointer) : file.anchorOf(inFile + found.pointer)
  const layer: Layer = { kind: 'overlay', file: path, pointer: location, when, ...effect(touch, found.value) }
  return [{ layer: { ...layer, ...place(file, location) }, rest: pointer.slice(found.pointer.length) }]
}

/** The overlay of a profile. `when` omits a keeper's own `env`, so the profile is then identified by its list of documents. */
function profileOf(
  { overlays, files }: Explainable,
  { profiles = [] }: SourceText,
  when: ConfigOverlay['when'],
  inFile: string,
): ProfileOverlay | undefined {
  const byEnv = groupBy(profiles, (one) => one.when.env ?? '')
  const documentsOf = (all: readonly { at?: string }[]): string => all.map((one) => one.at ?? '').join()
  const stored = documentsOf(overlays.filter(({ file, of }) => file === files[0]?.path && of === undefined))
  const own =
    when.env === undefined ? [...byEnv.values()].find((all) => documentsOf(all) === stored) : byEnv.get(when.env)
  return (own ?? profiles).find((one) => one.at === inFile)
}

function baseLayer(config: Explainable, pointer: string, source: ExplainSource): FoundLayer[] {
  // The first file of a config is its base.
  const [first] = config.files
  if (!first) return []
  const file = readSource(config, first.path, source)
  const found = reach(file.value, pointer)
  if (found.value === undefined) return []
  const location = file.anchorOf(found.pointer)
  const layer: Layer = { kind: 'base', file: first.path, pointer: location, ...effect('set', found.value) }
  return [{ layer: { ...layer, ...place(file, location) }, rest: pointer.slice(found.pointer.length) }]
}

const isTemplate = (value: Json | undefined): boolean =>
  typeof value === 'string' && placeholdersIn(value).some(({ kind }) => kind === 'ref')

/** The value at `pointer`, or the reference above it that contains the value. */
function reach(value: Json | undefined, pointer: string): { value: Json | undefined; pointer: string } {
  let here = value
  let reached = ''
  for (const step of steps(pointer)) {
    const next = below(here, step)
    if (next === undefined) return isTemplate(here) ? { value: here, pointer: reached } : { value: undefined, pointer }
    here = next
    reached = child(reached, step)
  }
  return { value: here, pointer: reached }
}

const effect = (touch: 'set' | 'deleted', value: Json | undefined): Pick<Layer, 'effect' | 'value'> => {
  if (touch === 'deleted' || value === undefined) return { effect: 'deleted' }
  return { effect: isObject(value) ? 'merged' : 'set', value }
}

interface SourceText extends Anchored {
  readonly text: string
  readonly format: Format
  /** The overlays among the documents of a base file. */
  readonly profiles?: readonly ProfileOverlay[]
}

function readSource({ name, files, schemaHash }: Explainable, path: string, source: ExplainSource): SourceText {
  const file = files.find((one) => one.path === path)
  const bytes = file && source.blob(file.hash)
  const format = file && storedFormatOf(file)
  if (!bytes || !format) throw new KeeperError('E_NOT_FOUND', `the text of ${path} is gone`, { path })
  const decoded = decodeFile(bytes, format)
  const text = 'text' in decoded ? decoded.text : ''
  const written = parseFile(path, format, text)
  const needsSchema = hasIndexedKeys(format) || written.literals
  const blob = needsSchema && (schemaHash ? source.blob(schemaHash) : builtInSchema(name)?.file.bytes)
  const schema: Json | undefined = blob ? JSON.parse(sourceText(blob)) : undefined
  const parsed = withLiteralsDecided(written, schema, /\.overlays\.\w+$/i.test(path))
  const kind = file === files[0] ? 'base' : 'overlay'
  if (parsed.documents) return { text, format, ...mergeDocuments(parsed.documents, { format, kind, schema }) }
  const value = withIndexedLists(parsed, format, schema).value ?? parsed.value ?? {}
  return { text, format, value, anchorOf: (pointer) => pointer }
}

/** The line and column of the value, or of the nearest container that has a place. */
function place({ text, format }: SourceText, pointer: string): { line: number; column: number } | undefined {
  const pointers = upwards(pointer)
  const places = placesOf(format, text, new Set(pointers))
  const found = pointers.find((one) => places.has(one))
  const location = found === undefined ? undefined : places.get(found)
  return location && new LineIndex(text).position(location.value)
}

/** The default of the schema, for a value that no file sets. */
function defaultLayers(config: Explainable, pointer: string, source: ExplainSource): FoundLayer[] {
  const path = config.files.find(({ hash, path }) => hash === config.schemaHash && path.endsWith('.schema.json'))?.path
  if (path === undefined) return []
  const file = readSource(config, path, source)
  const found = defaultAt(file.value, pointer)
  if (!found) return []
  const layer: Layer = { kind: 'default', file: path, pointer: found.pointer, ...effect('set', found.value) }
  return [{ layer: { ...layer, ...place(file, found.pointer) }, rest: '' }]
}

/**
 * Explains the targets of the references in the strongest layer. A target that was removed, or that belongs to another
 * source, gets an explanation without a value or layers.
 */
function refsOf(
  config: Explainable,
  strongest: FoundLayer | undefined,
  labels: Labels,
  source: ExplainSource,
): Explanation['refs'] {
  const text = strongest?.layer.value
  if (!strongest || typeof text !== 'string') return []
  return placeholdersIn(text).flatMap((one) => {
    if (one.kind !== 'ref') return []
    // The reference is the whole value, so the pointer goes on inside its target.
    const rest = one.text === text ? strongest.rest : ''
    const own = source.sourceOf?.(config.name)
    // A source's own file, such as one in `_shared/`, may be stored under a name that includes the source.
    const names = own !== undefined && isOwnFile(one.name) ? [qualifiedName(one.name, own), one.name] : [one.name]
    const name = names.find((stored) => source.config(stored) && source.sourceOf?.(stored) === own)
    const pointer = one.pointer + rest
    const from = name ? explain(name, pointer, labels, source) : { name: one.name, pointer, layers: [], refs: [] }
    return [{ text: one.text, from }]
  })
}

/** A default, and its place in the schema. */
interface Default {
  readonly pointer: string
  readonly value: Json
}

/** The default that fills `pointer`. It may belong to a schema above, and contain the value. */
function defaultAt(root: Json, pointer: string): Default | undefined {
  const path = steps(pointer)
  let candidates = schemasAt(root, '')
  let found = defaultIn(root, candidates, path)
  for (const [depth, step] of path.entries()) {
    candidates = candidates.flatMap((schema) => stepInto(root, schema, step))
    found = defaultIn(root, candidates, path.slice(depth + 1)) ?? found
  }
  return found
}

function defaultIn(root: Json, schemas: readonly string[], rest: readonly string[]): Default | undefined {
  for (const schema of schemas) {
    const value = rest.reduce<Json | undefined>(below, at(root, child(schema, 'default')))
    if (value !== undefined) return { pointer: rest.reduce(child, child(schema, 'default')), value }
  }
  return undefined
}

const refsMax = 32

/** Pointers of the schema at `pointer`, and of the schemas that it includes by `$ref` and `allOf`. */
function schemasAt(root: Json, pointer: string, seen: readonly string[] = []): string[] {
  const schema = at(root, pointer)
  if (schema === undefined || seen.includes(pointer) || seen.length > refsMax) return []
  const known = [...seen, pointer]
  const ref = at(schema, '/$ref')
  const parts = at(schema, '/allOf')
  return [
    pointer,
    ...(typeof ref === 'string' && ref.startsWith('#') ? schemasAt(root, decodeURIComponent(ref.slice(1)), known) : []),
    ...(Array.isArray(parts) ? parts.flatMap((_, index) => schemasAt(root, `${pointer}/allOf/${index}`, known)) : []),
  ]
}

function stepInto(root: Json, schema: string, step: string): string[] {
  const named = child(`${schema}/properties`, step)
  const others = [`${schema}/additionalProperties`, `${schema}/items`]
  const next = at(root, named) === undefined ? others : [named]
  return next.flatMap((pointer) => schemasAt(root, pointer))
}
