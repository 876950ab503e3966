import { nobody } from '../../model/audience.js'
import { SETTINGS_CONFIG } from '../../model/sources.js'
import { locate } from '../formats/locate.js'
import { SchemaCompiler } from '../schema/schema.js'
import { bridgedSecrets } from '../source/bridge-file.js'
import { type ConfigGroup, ignoredRule } from '../source/group.js'
import { nameOf, settingsPath } from '../source/naming.js'
import { defaultSettings, readSettings, type Settings } from '../source/settings.js'
import { TreeGroups } from '../source/tree-groups.js'
import { withoutEnvRule } from '../spring/activation.js'
import { siblingWarnings } from '../spring/siblings.js'
import { canonicalJson, hashOf, sha256 } from '../text/canonical.js'
import type { CompileOutput, Diagnostic, SourceFile, SourceTree } from '../types.js'
import type { TreeContext } from './context.js'
import { withDoubtsSettled } from './doubts.js'
import { type ConfigResult, outputOf, type TreeResult, treeResult } from './result.js'
import { ConfigUnit, type SavedUnit } from './unit.js'

export interface CompileOptions {
  /**
   * Labels that every process has where the configs are published: `serve --label env=prod`. Undefined when they are
   * not known, as in a check: then the configs are compiled for every environment in the settings.
   */
  readonly labels?: Readonly<Record<string, string>>
  /** Called with a file's path before work on it begins. */
  readonly onProgress?: (path: string) => void
}

/** Results that outlast a compiler. */
export interface SavedUnits {
  /** Returns only what `set` got for a group with the same paths, formats and bytes. */
  get(group: ConfigGroup): SavedUnit | undefined
  set(group: ConfigGroup, unit: SavedUnit): void
}

/** The compilers of a thread share it, because Ajv needs longer for its first schema than for a small tree. */
const schemas = new SchemaCompiler()

/**
 * Compiles a tree, which is the files of a config directory. If any config has an error, the output has no configs.
 * It is pure and has no deadline; CompileWorker adds one.
 */
export const compileTree = (tree: SourceTree, options: CompileOptions = {}): CompileOutput =>
  outputOf(new IncrementalCompiler(options).compile(tree))

/**
 * Compiles successive trees, and recompiles only what changed. The results equal those of compileTree. The bytes of a
 * SourceFile must never change, because files are compared by the identity of their arrays.
 */
export class IncrementalCompiler {
  readonly #options: CompileOptions
  readonly #groups = new TreeGroups()
  #settings: ReadSettings | undefined
  /** Config name → its compile state, in the order of the names. */
  #units = new Map<string, ConfigUnit>()

  constructor(options: CompileOptions = {}) {
    this.#options = options
  }

  /** The configs for which the next `compile` of this tree asks its SavedUnits. */
  unknownIn({ files }: SourceTree): ConfigGroup[] {
    const { context } = this.#settingsIn(files)
    return this.#unknown(this.#groups.update(files, context.settings).groups, context)
  }

  /** Compiles a tree. A config that did not change is the same object as in the previous result. */
  compile(tree: SourceTree, saved?: SavedUnits): TreeResult {
    const { files, problems } = tree
    const { context, diagnostics, config } = this.#settingsIn(files)
    const { groups, names, findings } = this.#groups.update(files, context.settings)
    this.#compileAll(groups, context, saved)
    const results = names.map((name) => this.#units.get(name)?.result as ConfigResult)
    const allHaveEnv = context.settings.environments.length > 0 || Object.hasOwn(context.labels, 'env')
    const found = [
      ...problems.map((problem) => withLeftOutError(problem, context.settings)),
      ...locate(findings, () => undefined),
      ...diagnostics,
      ...context.settings.problemsWith(names),
      ...context.settings.unusedFormats(files),
      ...bridgedSecrets(this.#units),
      ...siblingWarnings(this.#units, context.settings.environments),
      ...results.flatMap((result) => result.diagnostics).filter(({ rule }) => rule !== withoutEnvRule || !allHaveEnv),
    ]
    return treeResult(config ? [config, ...results] : results, withDoubtsSettled(found, this.#units, tree))
  }

  #unknown(groups: readonly ConfigGroup[], context: TreeContext): ConfigGroup[] {
    return groups.filter((group) => {
      const known = this.#units.get(group.name)
      return known?.group !== group || !known.accepts(context)
    })
  }

  #compileAll(groups: readonly ConfigGroup[], context: TreeContext, saved: SavedUnits | undefined): void {
    const before = this.#units
    const fresh = new Map(this.#unknown(groups, context).map((group) => [group, restored(group, context, saved)]))
    const units = new Map<string, ConfigUnit>()
    const compile = (unit: ConfigUnit, cycle?: readonly string[]): void => {
      const result = unit.compile(units, cycle) && saved && unit.save()
      if (result) saved.set(unit.group, result)
    }
    const done = new Set<ConfigUnit>()
    this.#units = units
    for (const group of groups) {
      const unit = (fresh.has(group) ? fresh.get(group) : before.get(group.name)) ?? ConfigUnit.read(group, context)
      // A config that was read holds its parsed files and its schema. So it is compiled at once, if its targets are.
      if (!unit.result && unit.refNames.every((name) => units.get(name)?.refNames.length === 0)) {
        compile(unit)
        done.add(unit)
      }
      units.set(group.name, unit)
    }
    const { order, cycles } = orderByRefs(units)
    for (const name of cycles.keys()) units.get(name)?.forgetResult()
    for (const unit of order) if (!done.has(unit)) compile(unit, cycles.get(unit.group.name))
  }

  #settingsIn(files: readonly SourceFile[]): ReadSettings {
    const file = files.find(({ path }) => path === settingsPath)
    if (!this.#settings || this.#settings.bytes !== file?.bytes) this.#settings = this.#readSettings(file)
    return this.#settings
  }

  #readSettings(file: SourceFile | undefined): ReadSettings {
    const { settings, diagnostics } = file ? readSettings(file) : { settings: defaultSettings, diagnostics: [] }
    const { labels = {}, onProgress = () => {} } = this.#options
    const problems = environmentProblems(settings, this.#options.labels)
    const { env: _, ...others } = labels
    return {
      bytes: file?.bytes,
      // If the keeper's `env` is invalid, it is left out, so that it causes no follow-up errors in overlays.
      context: { settings, labels: problems.length > 0 ? others : labels, schemas, onProgress },
      diagnostics: [...diagnostics, ...problems],
      config: file && settingsConfig(settings, file),
    }
  }
}

function restored(group: ConfigGroup, context: TreeContext, saved: SavedUnits | undefined): ConfigUnit | undefined {
  const unit = saved?.get(group)
  return unit && ConfigUnit.restore(group, context, unit)
}

/**
 * Refuses a tree whose reader has ignored a file that counts, because the publish would remove that file's values. A
 * command line before 0.14.0 sends such trees.
 */
function withLeftOutError(problem: Diagnostic, { formats }: Settings): Diagnostic {
  if (problem.rule !== ignoredRule || !('name' in nameOf(problem.file, formats))) return problem
  return { ...problem, severity: 'error', message: 'this command line is too old to send the file: upgrade keeper' }
}

interface ReadSettings {
  readonly bytes: Uint8Array | undefined
  readonly context: TreeContext
  readonly diagnostics: readonly Diagnostic[]
  /** Undefined if the settings file is missing or has errors. */
  readonly config: ConfigResult | undefined
}

/** Stores the settings as a config without an audience, so that they have a history and undo restores them. */
function settingsConfig({ value }: Settings, file: SourceFile): ConfigResult | undefined {
  if (value === undefined) return undefined
  const bytes = canonicalJson(value)
  const [hash, fileHash] = [sha256(bytes), hashOf(file.bytes)]
  const files = [{ path: file.path, hash: fileHash }]
  const config = { name: SETTINGS_CONFIG, audience: nobody, overlays: [], variants: [{ overlays: [], hash }], files }
  const blobs = new Map([
    [hash, bytes],
    [fileHash, file.bytes],
  ])
  return { config, blobs, diagnostics: [] }
}

/** Returns an error if the settings list environments and the keeper's `env` label is none of them. */
function environmentProblems({ environments }: Settings, labels: CompileOptions['labels']): Diagnostic[] {
  if (labels === undefined || environments.length === 0 || environments.includes(labels.env ?? '')) return []
  const has = labels.env === undefined ? 'has none' : `says env=${labels.env}`
  const message = `the settings list the environments ${environments.join(', ')}, and this keeper ${has}: start it with --label env=${environments[0]}`
  return [{ severity: 'error', rule: 'settings/environment', file: settingsPath, pointer: '/environments', message }]
}

interface RefOrder {
  /** The configs with references, each after those that it references. */
  readonly order: readonly ConfigUnit[]
  /** For each config in a reference cycle: its name → the names in the cycle, starting with its own. */
  readonly cycles: ReadonlyMap<string, readonly string[]>
}

/** Sorts the configs topologically and finds cycles. It does not recurse, because a chain may be very long. */
function orderByRefs(units: ReadonlyMap<string, ConfigUnit>): RefOrder {
  const order: ConfigUnit[] = []
  const cycles = new Map<string, readonly string[]>()
  // Depth-first search. `open` marks the configs on the current path, so a reference to one of them closes a cycle.
  const state = new Map<ConfigUnit, 'open' | 'done'>()
  for (const root of units.values()) {
    if (root.refNames.length === 0 || state.has(root)) continue
    const path = [{ unit: root, next: 0 }]
    state.set(root, 'open')
    for (let top = path.at(-1); top; top = path.at(-1)) {
      const name = top.unit.refNames[top.next++]
      const target = name === undefined ? undefined : units.get(name)
      if (name === undefined) {
        state.set(top.unit, 'done')
        order.push(top.unit)
        path.pop()
      } else if (!target || target.refNames.length === 0) continue
      else if (!state.has(target)) {
        state.set(target, 'open')
        path.push({ unit: target, next: 0 })
      } else if (state.get(target) === 'open') {
        const names = path.map(({ unit }) => unit.group.name)
        recordCycle(names.slice(names.indexOf(name)), cycles)
      }
    }
  }
  return { order, cycles }
}

function recordCycle(cycle: readonly string[], cycles: Map<string, readonly string[]>): void {
  for (const [at, name] of cycle.entries())
    if (!cycles.has(name)) cycles.set(name, [...cycle.slice(at), ...cycle.slice(0, at)])
}
