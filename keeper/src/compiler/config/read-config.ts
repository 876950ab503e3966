import { getOrInsert } from '../../base/maps.js'
import { BRIDGE_CONFIG } from '../../model/bridge.js'
import { ACCESS_CONFIG } from '../../model/records/access.js'
import type { LocatableText } from '../formats/locate.js'
import { decodeFile, isTextFormat } from '../formats/parse.js'
import { displacedKeys } from '../formats/properties.js'
import type { When } from '../overlays/combinations.js'
import { listedOverlays } from '../overlays/overlay-list.js'
import { byPrecedence, whenKey } from '../overlays/overlays.js'
import { eachTemplate, placeholdersIn, type Ref } from '../refs/placeholders.js'
import { typeText } from '../schema/convert.js'
import { letterCaseIssues } from '../schema/letter-case.js'
import type { ConfigSchema, SchemaResult } from '../schema/schema.js'
import { accessProblems } from '../source/access-checks.js'
import { bridgeProblems } from '../source/bridge-file.js'
import { type ConfigGroup, filesOf, type GroupFile, groupProblems } from '../source/group.js'
import { keeperFolder } from '../source/naming.js'
import { builtInSchema } from '../source/role-files.js'
import { type Anchored, refusalIn } from '../spring/documents.js'
import { type SpringFacts, springFindings, type WrittenFile } from '../spring/unread.js'
import { anchorIn } from '../spring/value-tree.js'
import { type Finding, type Issue, inFile } from '../text/finding.js'
import { child, isArray, isObject, type Json } from '../text/json.js'
import { decodeSource } from '../text/text.js'
import type { TreeContext } from './context.js'
import { type FileKind, type ParsedFile, readFile } from './read-file.js'

export interface ReadFile extends GroupFile, Anchored {
  /** For a base file with several documents, and for its profiles: the indices of those that count, the weakest first. */
  readonly documents?: readonly number[]
}

/** An overlay, from its own file or from a list. `when` omits the labels that every process of this keeper has. */
export interface ReadOverlay extends ReadFile {
  readonly when: When
  /** JSON pointer of the patch in its file; '' when it is the whole file. */
  readonly at: string
}

export interface WrittenRef {
  readonly ref: Ref
  readonly file: string
  /** JSON pointer in that file. */
  readonly pointer: string
}

const noLabels: ReadonlySet<string> = new Set()

/** The files of a config, parsed and checked one by one. */
export class ConfigReader {
  readonly group: ConfigGroup
  readonly findings: Finding[]
  readonly base: ReadFile | undefined
  /** The overlays that a process of this keeper can match, the weakest first. */
  readonly overlays: readonly ReadOverlay[]
  readonly schema: ConfigSchema | undefined
  readonly isSchemaBroken: boolean
  readonly refs: readonly WrittenRef[]
  /** The labels in the conditions of all overlays, even of those that no process of this keeper can match. */
  readonly labels: ReadonlySet<string>
  readonly spring: SpringFacts | undefined
  readonly #context: TreeContext
  readonly #profiles: ReadOverlay[] = []
  /** The conditions of the profiles that are no environment of the settings. */
  readonly #leftOut: When[] = []
  readonly #written: WrittenFile[] = []

  /** `hasPassed`: these files have compiled without a finding in their schema, so only references can change a value. */
  constructor(group: ConfigGroup, context: TreeContext, hasPassed = false) {
    this.group = group
    this.#context = context
    this.findings = groupProblems(group)
    const schemaFile = group.schemas[0] ?? builtInSchema(group.name)
    const compiled = schemaFile && this.#readSchema(schemaFile, hasPassed)
    if (schemaFile && compiled) this.findings.push(...inFile(schemaFile.file.path, compiled.issues))
    this.schema = compiled?.schema
    this.isSchemaBroken = schemaFile !== undefined && this.schema === undefined
    this.base = this.#readBase()
    if (this.base && group.name === BRIDGE_CONFIG)
      this.findings.push(...inFile(this.base.file.path, bridgeProblems(this.base.value)))
    const overlays = this.#readOverlays()
    if (this.base && group.name === ACCESS_CONFIG)
      for (const { file, value } of [this.base, ...overlays])
        this.findings.push(...inFile(file.path, accessProblems(value)))
    const whens = [...overlays.map(({ when }) => when), ...this.#leftOut]
    this.labels = whens.length === 0 ? noLabels : new Set(whens.flatMap(Object.keys))
    this.overlays = this.#matchable(overlays)
    this.refs = this.#writtenRefs()
    this.spring = this.#checkSpring()
  }

  textOf(path: string): LocatableText | undefined {
    const found = filesOf(this.group).find(({ file }) => file.path === path)
    const decoded = found && decodeFile(found.file.bytes, found.format)
    return found && decoded && 'text' in decoded ? { text: decoded.text, format: found.format } : undefined
  }

  /** Parses the base file. Returns undefined unless there is exactly one and it parses. */
  #readBase(): ReadFile | undefined {
    const [base] = this.group.bases.flatMap((one) => this.#readValue(one, 'base', {}) ?? [])
    return base && this.group.bases.length === 1 ? { ...base, value: this.#typed(base, '') } : undefined
  }

  #readOverlays(): ReadOverlay[] {
    // An overlay file comes after the documents for its profile, and so wins, as in Spring.
    const overlays = [...this.#profiles]
    for (const one of this.group.overlays) {
      const read = this.#readValue(one, 'overlay', one.when)
      if (read) overlays.push({ ...read, when: one.when, at: '' })
    }
    for (const { file, format } of this.group.overlayLists) {
      const list = this.#read({ file, format }, 'overlays').value ?? []
      for (const { value, when, at } of listedOverlays(list))
        overlays.push({ file, format, value, when, at, anchorOf: (pointer) => at + pointer })
    }
    return overlays
  }

  /** Reads a base or an overlay file. Returns undefined if it does not parse. */
  #readValue({ file, format }: GroupFile, kind: FileKind, when: When): ReadFile | undefined {
    const {
      value,
      documents,
      counting,
      profiles = [],
      anchorOf = (pointer: string) => pointer,
    } = this.#read({ file, format }, kind)
    if (value === undefined) return undefined
    this.#written.push({ path: file.path, format, documents: documents ?? [value], value, when })
    for (const { isEnvironment, tree, ...profile } of profiles)
      if (isEnvironment || this.#isKnownEnvironment(profile.when))
        this.#profiles.push({ file, format, ...profile, anchorOf: (pointer) => anchorIn(tree, pointer) })
      else this.#leftOut.push(profile.when)
    return { file, format, value, anchorOf, ...(counting && kind === 'base' && { documents: counting }) }
  }

  #isKnownEnvironment(when: When): boolean {
    const { environments } = this.#context.settings
    return !Object.hasOwn(when, 'env') || environments.length === 0 || environments.includes(when.env ?? '')
  }

  /** Reports the places that Spring would read differently from Keeper. */
  #checkSpring(): SpringFacts | undefined {
    const [base, ...overlays] = this.#written
    if (!base || !this.base || this.group.name.startsWith(keeperFolder)) return undefined
    const envs = new Set(this.overlays.flatMap(({ when }) => when.env ?? []))
    const { spring, findings } = springFindings(base, overlays, envs)
    this.findings.push(...findings)
    return spring
  }

  #matchable(overlays: readonly ReadOverlay[]): ReadOverlay[] {
    const whens = overlays.map(({ when }) => when)
    const all = byPrecedence(whens, this.#context.settings.overlayOrder)
      .map((at) => overlays[at] as ReadOverlay)
      .filter((one) => this.#fits(one))
    if (this.group.overlayLists.length > 0) this.#reportDuplicates(all.filter(({ file }) => file !== this.base?.file))
    return all.flatMap((overlay): ReadOverlay[] => {
      const when = within(overlay.when, this.#context.labels)
      if (!when) return []
      const value = this.#typed(overlay, overlay.at)
      if (overlay.format === 'properties' && this.base?.format === 'properties' && overlay.file !== this.base.file)
        this.#reportIn(overlay, overlay.at, displacedKeys(this.base.value, value))
      return [{ ...overlay, value, when }]
    })
  }

  #read({ file, format }: GroupFile, kind: FileKind): ParsedFile {
    this.#context.onProgress(file.path)
    const parsed = readFile({ file, format }, kind, this.schema?.source)
    this.findings.push(...inFile(file.path, parsed.issues))
    return parsed
  }

  /** Returns a file's value. For a format that has only strings, it converts them to the schema's types. */
  #typed({ file, value, format, anchorOf }: ReadFile, at: string): Json {
    if (!this.schema) return value
    const typed = isTextFormat(format) ? typeText(this.schema.source, value, format) : { value, issues: [] }
    this.#reportIn({ file, anchorOf }, at, [...letterCaseIssues(this.schema.source, value), ...typed.issues])
    return typed.value
  }

  /** Records issues whose pointers begin at a file's value. `at` is the pointer of that value in the file. */
  #reportIn({ file, anchorOf }: Pick<ReadFile, 'file' | 'anchorOf'>, at: string, issues: readonly Issue[]): void {
    const placed = issues.map(({ pointer = '', ...issue }) => {
      return { ...issue, pointer: at + pointer, anchor: anchorOf(pointer) }
    })
    this.findings.push(...inFile(file.path, placed))
  }

  /** Checks an overlay's environment and top-level type. Reports an error and returns false if one is wrong. */
  #fits(overlay: ReadOverlay): boolean {
    const { file, at, when, value } = overlay
    const { environments } = this.#context.settings
    const report = (rule: string, message: string, pointer?: string, asIssue = (issue: Issue): Issue => issue) => {
      this.findings.push(...inFile(file.path, [asIssue({ rule, message, ...(pointer !== undefined && { pointer }) })]))
      return false
    }
    if (!this.#isKnownEnvironment(when))
      return report(
        'overlay/environment',
        `env=${when.env} is not one of the environments in the settings: ${environments.join(', ')}`,
        at === '' ? undefined : at,
        (issue) => (file === this.base?.file ? refusalIn(overlay.format, issue) : issue),
      )
    if (this.base && (this.base.format === 'text') !== (overlay.format === 'text'))
      return report('overlay/type', 'the overlay and its base must both have the format text, or neither', at)
    if (!this.base || isArray(this.base.value) === isArray(value)) return true
    return report('overlay/type', 'the overlay and its base must both be objects, or both arrays', at)
  }

  /** Reports overlays with the same condition, if one is an entry of a list. `groupProblems` reports duplicate files. */
  #reportDuplicates(overlays: readonly ReadOverlay[]): void {
    const first = new Map<string, ReadOverlay>()
    for (const overlay of overlays) {
      const key = whenKey(overlay.when)
      const known = first.get(key)
      if (!known) first.set(key, overlay)
      else if (known.at !== '' || overlay.at !== '') {
        const [{ file, at }, other] = overlay.at === '' ? [known, overlay] : [overlay, known]
        const place = (other.at === '' ? '' : `entry ${other.at.split('/')[1]} of `) + other.file.path
        const issue = { rule: 'overlay/twice', pointer: at, message: `the same labels as ${place}: put both into one` }
        this.findings.push(...inFile(file.path, [issue]))
      }
    }
  }

  #readSchema({ file }: GroupFile, hasPassed: boolean): SchemaResult {
    const { onProgress, schemas } = this.#context
    onProgress(file.path)
    const decoded = decodeSource(file.bytes)
    if (!('text' in decoded)) return { issues: [decoded.issue] }
    return hasPassed ? schemas.compileAgain(decoded.text, () => this.#keysWithRefs()) : schemas.compile(decoded.text)
  }

  /** The top-level keys that a reference may change. Undefined if that may be any. */
  #keysWithRefs(): Set<string> | undefined {
    const values = [this.base?.value ?? null, ...this.overlays.map(({ value }) => value)]
    if (!values.every(isObject) || (this.schema && refsOfDefaults(this.schema).length > 0)) return undefined
    const keys = new Set<string>()
    for (const [key, part] of values.flatMap(Object.entries)) refsIn(part, '', () => keys.add(key))
    return keys
  }

  #writtenRefs(): WrittenRef[] {
    const refs: WrittenRef[] = []
    for (const { file, value, anchorOf } of this.base ? [this.base, ...this.overlays] : this.overlays)
      refsIn(value, '', ({ ref, pointer }) => refs.push({ ref, file: file.path, pointer: anchorOf(pointer) }))
    const [schemaFile] = this.group.schemas
    if (schemaFile && this.schema)
      for (const one of refsOfDefaults(this.schema)) refs.push({ ...one, file: schemaFile.file.path })
    return refs
  }
}

/**
 * The part of a condition that processes with the labels `fixed` still have to match; undefined when they cannot match.
 */
function within(when: When, fixed: When): When | undefined {
  const entries = Object.entries(when)
  const known = entries.filter(([label]) => Object.hasOwn(fixed, label))
  if (known.length === 0) return when
  if (known.some(([label, value]) => fixed[label] !== value)) return undefined
  return Object.fromEntries(entries.filter(([label]) => !Object.hasOwn(fixed, label)))
}

type RefAt = Omit<WrittenRef, 'file'>

const refsIn = (value: Json, at: string, visit: (one: RefAt) => void): void =>
  eachTemplate(
    value,
    (text, pointer) => {
      for (const ref of placeholdersIn(text)) if (ref.kind === 'ref') visit({ ref, pointer })
    },
    at,
  )

const inDefaults = new WeakMap<ConfigSchema, readonly RefAt[]>()

/** Returns the references in a schema's defaults. They are cached, because many configs may share the schema. */
function refsOfDefaults(schema: ConfigSchema): readonly RefAt[] {
  return getOrInsert(inDefaults, schema, () => {
    const refs: RefAt[] = []
    eachDefault(schema.source, '', (value, at) => refsIn(value, at, (one) => refs.push(one)))
    return refs
  })
}

function eachDefault(schema: Json, pointer: string, visit: (value: Json, pointer: string) => void): void {
  if (typeof schema !== 'object' || schema === null) return
  for (const [key, part] of Object.entries(schema)) {
    const here = child(pointer, key)
    if (key === 'default' && isObject(schema)) visit(part, here)
    else eachDefault(part, here, visit)
  }
}
