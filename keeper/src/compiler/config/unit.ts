import { rankOf } from '../overlays/overlays.js'
import { type ConfigGroup, filesOf } from '../source/group.js'
import { compileConfig } from './config.js'
import type { TreeContext } from './context.js'
import { ConfigReader, type WrittenRef } from './read-config.js'
import { targetOf } from './references.js'
import { type ConfigResult, type ConfigResults, type ConfigWithBlobs, withFiles, withoutFiles } from './result.js'

/** A compiled config with all that its result depends on beside its files, as plain data. */
export interface SavedUnit {
  /** `settings` and `targets` are cache keys for the config's settings and reference targets. */
  readonly settings: string
  readonly targets: string
  readonly refs: readonly WrittenRef[]
  readonly labels: ReadonlySet<string>
  /** The result, without the blobs of the config's source files. */
  readonly result: ConfigResult & ConfigWithBlobs
}

/**
 * The compile state of one config, kept between compiles of the directory. The config is recompiled only when its
 * files, the settings for it, or a value that it references change.
 */
export class ConfigUnit {
  readonly group: ConfigGroup
  /** Names of the configs that it references, each once. */
  readonly refNames: readonly string[]
  readonly refs: readonly WrittenRef[]
  /** Labels in the conditions of its own overlays. */
  readonly #labels: ReadonlySet<string>
  #context: TreeContext
  /** Kept only until the first compile, because parsed values take more memory than their files. */
  #reader: ConfigReader | undefined
  #result: ConfigResult | undefined
  /** Cache key of the reference targets that the result was compiled with. */
  #targets = ''

  private constructor(group: ConfigGroup, context: TreeContext, read: ConfigReader | SavedUnit) {
    this.group = group
    this.#context = context
    this.#reader = read instanceof ConfigReader ? read : undefined
    this.refs = read.refs
    this.#labels = read.labels
    this.refNames = [...new Set(this.refs.map(({ ref }) => ref.name))]
  }

  static read(group: ConfigGroup, context: TreeContext): ConfigUnit {
    return new ConfigUnit(group, context, new ConfigReader(group, context))
  }

  /** Rebuilds a unit from the saved result of the same files. Returns undefined if its settings have changed since. */
  static restore(group: ConfigGroup, context: TreeContext, saved: SavedUnit): ConfigUnit | undefined {
    const unit = new ConfigUnit(group, context, saved)
    if (unit.#settingsKey(context) !== saved.settings) return undefined
    const files = new Map(filesOf(group).map(({ file }) => [file.path, file]))
    unit.#result = { ...saved.result, blobs: withFiles(saved.result, files) }
    unit.#targets = saved.targets
    return unit
  }

  /** Returns the result as plain data, or undefined if the config has errors. */
  save(): SavedUnit | undefined {
    const { config, blobs } = this.#result ?? {}
    if (!this.#result || !config || !blobs) return undefined
    return {
      settings: this.#settingsKey(this.#context),
      targets: this.#targets,
      refs: this.refs,
      labels: this.#labels,
      result: { ...this.#result, config, blobs: withoutFiles({ config, blobs }) },
    }
  }

  /** Undefined until it is compiled. */
  get result(): ConfigResult | undefined {
    return this.#result
  }

  /** Called for configs in a reference cycle, which would otherwise read each other's stale results. */
  forgetResult(): void {
    this.#result = undefined
  }

  /** Adopts the new context if its settings for this config are unchanged. False if the config must be read again. */
  accepts(context: TreeContext): boolean {
    if (context === this.#context) return true
    if (this.#settingsKey(context) !== this.#settingsKey(this.#context)) return false
    this.#context = context
    return true
  }

  /**
   * Compiles the config unless its result is still valid. The configs that it references must be compiled first, except
   * those in `cycle`, its reference cycle. Returns whether it has compiled.
   */
  compile(results: ConfigResults, cycle: readonly string[] = []): boolean {
    const targets = this.refs.map(({ ref }) => targetOf(ref, results))
    const names = [...cycle, ...targets.map((target) => (typeof target === 'object' ? target.key : target))].join()
    // A result with errors is never reused, because an error names the line of a referenced value, which may move.
    if (this.#targets === names && this.#result?.diagnostics.every(({ severity }) => severity !== 'error')) return false
    const schemaPath = this.group.schemas[0]?.file.path
    const hasPassed = !!this.#result?.config && this.#result.diagnostics.every(({ file }) => file !== schemaPath)
    // Clear the result first, so that a stale one does not remain if compiling throws.
    this.#result = undefined
    this.#targets = names
    const reader = this.#reader ?? new ConfigReader(this.group, this.#context, hasPassed && !!schemaPath)
    this.#result = compileConfig(reader, this.#context, { targets, cycle, results })
    this.#reader = undefined
    return true
  }

  #settingsKey({ settings, labels }: TreeContext): string {
    const hasEnv = this.#labels.has('env') || this.refs.length > 0
    return JSON.stringify([
      labels,
      rankOf(this.#labels, settings.overlayOrder),
      hasEnv && settings.environments,
      settings.audienceOf(this.group.name),
      this.refNames.map((name) => settings.audienceOf(name)),
    ])
  }
}
