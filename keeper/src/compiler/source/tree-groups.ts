import { limits } from '../../base/limits.js'
import { compareText } from '../overlays/overlays.js'
import type { Finding } from '../text/finding.js'
import type { SourceFile } from '../types.js'
import { type ConfigGroup, caseRule, filesOf, foldedName, type GroupFile, groupFiles, prefixesOf } from './group.js'
import { noFormats } from './named-formats.js'
import { type Naming, nameOf } from './naming.js'
import type { Settings } from './settings.js'
import { fits } from './settings-audiences.js'

export interface Grouped {
  /** Sorted by name. A group stays the same object as long as its files are unchanged. */
  readonly groups: readonly ConfigGroup[]
  /** The groups' names. The array stays the same object while no name changes. */
  readonly names: readonly string[]
  readonly findings: readonly Finding[]
}

/** Whether the keys of a config's .properties file keep their dots, instead of being nested. */
type IsFlat = (name: string) => boolean

/** Config name → path → the new or changed file, or undefined for a deleted one. */
type Changes = ReadonlyMap<string, ReadonlyMap<string, SourceFile | undefined>>

/**
 * Groups the files of successive trees into configs. If few files changed, only their groups are rebuilt, because
 * classifying tens of thousands of paths takes longer than compiling one config.
 */
export class TreeGroups {
  #files: readonly SourceFile[] = []
  #flat: string | undefined
  #grouped: Grouped = { groups: [], names: [], findings: [] }
  #indices = new Map<string, number>()
  /** Case-folded name or folder → its spelling. Deleted names stay, so a false collision only costs a full regroup. */
  #spellings = new Map<string, string>()
  #namings = new Generations<Naming>()
  #formats = noFormats
  readonly #nameOf = (path: string): Naming => nameOf(path, this.#formats)

  update(files: readonly SourceFile[], settings: Pick<Settings, 'flatProperties' | 'formats'>): Grouped {
    const { flatProperties: flat, formats } = settings
    const isFlat = (name: string) => flat.some((pattern) => fits(pattern, name))
    const hasSameFormats = formats.key === this.#formats.key
    if (!hasSameFormats) this.#namings = new Generations()
    this.#formats = formats
    const isSameNaming = hasSameFormats && this.#flat === flat.join('\n')
    const changes = isSameNaming ? changesOf(this.#files, files, this.#nameOf) : undefined
    this.#grouped = (changes && this.#regroupChanged(changes, isFlat)) ?? this.#regroupAll(files, isFlat)
    this.#files = files
    this.#flat = flat.join('\n')
    return this.#grouped
  }

  #regroupAll(files: readonly SourceFile[], isFlat: IsFlat): Grouped {
    const { groups: sorted, findings } = groupFiles(files, isFlat, (path) => {
      return this.#namings.get(path, () => this.#nameOf(path))
    })
    this.#namings.evictUnused()
    const groups = sorted.map((group) => this.#known(group) ?? group)
    const names = groups.map(({ name }) => name)
    this.#indices = new Map(names.map((name, index) => [name, index]))
    this.#spellings = new Map(names.flatMap(prefixesOf).map((prefix) => [foldedName(prefix), prefix]))
    return { groups, findings, names }
  }

  /** The earlier group, if none of its files changed. */
  #known(group: ConfigGroup): ConfigGroup | undefined {
    const known = this.#grouped.groups[this.#indices.get(group.name) ?? -1]
    return known && isSame(filesOf(known), filesOf(group)) ? known : undefined
  }

  /** Rebuilds the changed groups. Undefined if a case collision is possible, which needs a full regroup. */
  #regroupChanged(changes: Changes, isFlat: IsFlat): Grouped | undefined {
    if (this.#grouped.findings.some(({ rule }) => rule === caseRule)) return undefined
    const groups = [...this.#grouped.groups]
    const added: ConfigGroup[] = []
    const removed = new Set<string>()
    for (const [name, files] of changes) {
      const index = this.#indices.get(name)
      const group = groupOf(index === undefined ? undefined : groups[index], files, isFlat, this.#nameOf)
      if (group && index !== undefined) groups[index] = group
      else if (group) added.push(group)
      else if (index !== undefined) removed.add(name)
    }
    if (added.length + removed.size === 0) return { ...this.#grouped, groups }
    return this.#hasNoCaseCollision(added) ? this.#withAddedAndRemoved(groups, added, removed) : undefined
  }

  #withAddedAndRemoved(
    groups: readonly ConfigGroup[],
    added: readonly ConfigGroup[],
    removed: ReadonlySet<string>,
  ): Grouped {
    const all = [...groups.filter(({ name }) => !removed.has(name)), ...added].sort((a, b) =>
      compareText(a.name, b.name),
    )
    const names = all.map(({ name }) => name)
    this.#indices = new Map(names.map((name, index) => [name, index]))
    return { ...this.#grouped, groups: all, names }
  }

  /** True if no added name or folder differs from a known one only by case. Records the new spellings. */
  #hasNoCaseCollision(added: readonly ConfigGroup[]): boolean {
    return added
      .flatMap(({ name }) => prefixesOf(name))
      .every((prefix) => {
        const written = this.#spellings.get(foldedName(prefix)) ?? prefix
        this.#spellings.set(foldedName(prefix), written)
        return written === prefix
      })
  }
}

/** Lists the changed files by config. Undefined if there are too many, or if one belongs to no config. */
function changesOf(
  before: readonly SourceFile[],
  after: readonly SourceFile[],
  namingOf: (path: string) => Naming,
): Changes | undefined {
  const changes = new Map<string, Map<string, SourceFile | undefined>>()
  const known = new Map(before.map((file) => [file.path, file.bytes]))
  const touched = new Map<string, SourceFile | undefined>()
  for (const file of after) {
    if (known.get(file.path) !== file.bytes) touched.set(file.path, file)
    known.delete(file.path)
  }
  for (const path of known.keys()) touched.set(path, undefined)
  if (touched.size > limits.groupsChangedMax) return undefined
  for (const [path, file] of touched) {
    const naming = namingOf(path)
    if (naming.kind === 'settings' || naming.kind === 'other') continue
    if (!('name' in naming)) return undefined
    changes.set(naming.name, (changes.get(naming.name) ?? new Map()).set(path, file))
  }
  return changes
}

/** Applies the changes to a group. Undefined if no file remains. */
function groupOf(
  group: ConfigGroup | undefined,
  changes: ReadonlyMap<string, SourceFile | undefined>,
  isFlat: IsFlat,
  namingOf: (path: string) => Naming,
): ConfigGroup | undefined {
  const files = new Map(group ? filesOf(group).map(({ file }): [string, SourceFile] => [file.path, file]) : [])
  for (const [path, file] of changes) {
    if (file) files.set(path, file)
    else files.delete(path)
  }
  return groupFiles(
    [...files.values()].sort((a, b) => compareText(a.path, b.path)),
    isFlat,
    namingOf,
  ).groups[0]
}

const isSame = (before: readonly GroupFile[], after: readonly GroupFile[]): boolean =>
  before.length === after.length &&
  before.every(({ file, format }, at) => {
    const other = after[at]
    return other && file.path === other.file.path && file.bytes === other.file.bytes && format === other.format
  })

/** A two-generation cache. `evictUnused` drops the entries that were not used since its previous call. */
class Generations<V> {
  #young = new Map<string, V>()
  #old = new Map<string, V>()

  get(key: string, make: () => V): V {
    const value = this.#young.get(key) ?? this.#old.get(key) ?? make()
    this.#young.set(key, value)
    return value
  }

  evictUnused(): void {
    this.#old = this.#young
    this.#young = new Map()
  }
}
