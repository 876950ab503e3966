/**
 * Renders each file of `deploy.render` as an agent would, for `keeper check`. All findings are warnings, because earlier
 * releases accept these role files, and a config may come from another directory.
 */

import type { Lists, Program } from '@keeper/agent'
import { parseExact } from '@keeper/proto/wire'
import { decodeText } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { type LocatableText, locate } from '../../features/config/compile/formats/locate.js'
import { decodeFile, formatOf, isTextFormat, storedFormatOf } from '../../features/config/compile/formats/parse.js'
import { printFormatOf } from '../../features/config/compile/formats/print.js'
import { printFile, sourceFormatFor } from '../../features/config/compile/formats/print-file.js'
import { rewritesOf } from '../../features/config/compile/formats/rewrites.js'
import { extensionOf, syntaxOf } from '../../features/config/compile/formats/syntax.js'
import { audienceText } from '../../features/config/compile/overlays/audience.js'
import type { Finding } from '../../features/config/compile/text/finding.js'
import { at, child, type Json } from '../../features/config/compile/text/json.js'
import type { CompiledConfig, CompiledVariant, CompileOutput, Diagnostic } from '../../features/config/compile/types.js'
import { variantFor, within } from '../../model/audience.js'
import type { ConfigFile } from '../../model/records/config.js'
import { roleOfFile } from '../../model/role.js'
import { rendered } from '../exec/render.js'
import type { Target } from '../exec/targets.js'

type Labels = Readonly<Record<string, string>>
type Deploy = Partial<Program> & { readonly place?: { readonly hosts?: Readonly<Record<string, unknown>> } }

/** One entry of `deploy.render`. */
interface Need {
  readonly role: CompiledConfig
  readonly deploy: Deploy
  /** The labels that each process of the role has. */
  readonly labels: Labels
  readonly what: string
  readonly target: Target
}

const noInstances: Lists = { of: async () => [], leftOut() {} }
const AS_TEXT = 'to keep the file as it is, give it the format text in _keeper/settings.yaml'

/** The warnings about what the role files of a compiled directory render. */
export async function roleNeedWarnings({ configs, blobs }: CompileOutput): Promise<Diagnostic[]> {
  const directory = new Directory(configs, blobs)
  const findings = new Map<string, Finding>()
  for (const need of configs.flatMap((config) => directory.needsOf(config)))
    for (const finding of await directory.findingsOf(need)) findings.set(JSON.stringify(finding), finding)
  const files = new Map(configs.flatMap((config) => config.files).map((file) => [file.path, file]))
  return locate([...findings.values()].slice(0, limits.diagnosticsMax), (path) => directory.textOf(files.get(path)))
}

const labelsOf = (config: CompiledConfig, { overlays }: CompiledVariant): Labels =>
  Object.assign({}, ...overlays.map((index) => config.overlays[index]?.when))

class Directory {
  readonly #configs: ReadonlyMap<string, CompiledConfig>
  readonly #blobs: CompileOutput['blobs']

  constructor(configs: CompileOutput['configs'], blobs: CompileOutput['blobs']) {
    this.#configs = new Map(configs.map((config) => [config.name, config]))
    this.#blobs = blobs
  }

  /** What a config renders. Empty unless it is a role file. */
  needsOf(role: CompiledConfig): Need[] {
    const [cluster, name] = roleOfFile(role.name)?.split('/') ?? []
    // As in `decodeRole`, the first variant is the role.
    const [variant] = role.variants
    if (cluster === undefined || name === undefined || !variant) return []
    const deploy = (at(this.#valueOf(variant), '/deploy') ?? {}) as Deploy
    const hosts = Object.entries(deploy.place?.hosts ?? {}).map(([label, value]) => [label, String(value)])
    const labels = { ...Object.fromEntries(hosts), cluster, role: name }
    return Object.entries(deploy.render ?? {}).map(([what, file]) => {
      const [config = '', pointer = ''] = what.split(/#(.*)/s)
      return { role, deploy, labels, what, target: { name: config, pointer, file } }
    })
  }

  async findingsOf(need: Need): Promise<Finding[]> {
    const { role, labels, what, target } = need
    const inRoleFile = (rule: string, message: string): Finding => {
      const pointer = child('/deploy/render', what)
      return { severity: 'warning', rule, file: role.files[0]?.path ?? '', pointer, side: 'key', message }
    }
    const config = this.#configs.get(target.name)
    if (!config) {
      const message = `this directory has no config ${target.name}: add it, or publish it from another directory`
      return [inRoleFile('render/config', message)]
    }
    if (within(config.audience, labels).nobody) {
      const message = `${config.name} is for ${audienceText(config.audience)}: add this role under audiences in _keeper/settings.yaml`
      return [inRoleFile('render/audience', message)]
    }
    const failures = await this.#failuresOf(need, config)
    if (failures.length > 0) return failures.map((message) => inRoleFile('render/value', message))
    const json = this.#unaskedJson(target, config)
    return json ? [inRoleFile('render/format', json)] : this.#rewrites(target, config)
  }

  textOf(file: ConfigFile | undefined): LocatableText | undefined {
    const format = file && storedFormatOf(file)
    const decoded = format && decodeFile(this.#blobs.get(file.hash) ?? new Uint8Array(), format)
    return decoded && 'text' in decoded ? { text: decoded.text, format } : undefined
  }

  /** Why an agent would not write the file. Each reason comes once, with the overlays of the first variant that has it. */
  async #failuresOf({ deploy, labels, target }: Need, config: CompiledConfig): Promise<string[]> {
    const failures = new Map<string, string>()
    const samples = {
      instance: 'instance',
      address: 'address',
      data: deploy.data ? '/data' : undefined,
      port: (name: string) => (Object.hasOwn(deploy.ports ?? {}, name) ? 1 : undefined),
    }
    for (const variant of config.variants) {
      if (variantFor(config, { ...labelsOf(config, variant), ...labels }) !== variant) continue
      const fed = {
        value: this.#valueOf(variant),
        bytes: this.#blobs.get(variant.hash),
        syntax: syntaxOf(config.files[0]),
      }
      try {
        await rendered(target, fed, samples, noInstances)
      } catch (error) {
        if (!(error instanceof KeeperError)) throw error
        const overlays = variant.overlays.map((index) => config.overlays[index]?.file).join(', ')
        if (!failures.has(error.message)) failures.set(error.message, overlays && ` (with ${overlays})`)
      }
    }
    return Array.from(failures, (parts) => parts.join(''))
  }

  /** Says that a file gets JSON only because its extension chooses no format, where another format was probably meant. */
  #unaskedJson({ pointer, file }: Target, { files: [base], variants: [variant] }: CompiledConfig): string | undefined {
    const format = base && storedFormatOf(base)
    const part = variant && at(this.#valueOf(variant), pointer)
    if (!format || typeof part !== 'object' || printFormatOf(file) !== 'text') return undefined
    if (extensionOf(file) === extensionOf(base.path) || !isTextFormat(formatOf(file) ?? format)) return undefined
    return `${file} gets JSON, because it has not the extension of ${base.path}: give both one extension, or the config the format text`
  }

  /** Where the file spells the values of the base file otherwise. */
  #rewrites({ pointer, file }: Target, { files: [base], variants }: CompiledConfig): Finding[] {
    const variant = variants.find(({ overlays }) => overlays.length === 0)
    const part = variant && at(this.#valueOf(variant), pointer)
    const source = this.textOf(base)
    if (!base || !source || typeof part !== 'object' || extensionOf(file) !== extensionOf(base.path)) return []
    const syntax = syntaxOf(base)
    if ((sourceFormatFor(file, part, syntax) ?? printFormatOf(file)) !== source.format) return []
    try {
      return rewritesOf(source.format, source.text, pointer, printFile(file, part, syntax)).map((issue) => ({
        ...issue,
        severity: 'warning',
        file: base.path,
        message: `the rendered ${file} ${issue.message}: ${AS_TEXT}`,
      }))
    } catch (error) {
      // Every variant that the role gets has been printed, so it does not get this one.
      if (error instanceof KeeperError) return []
      throw error
    }
  }

  #valueOf({ hash }: CompiledVariant): Json {
    return parseExact(decodeText(this.#blobs.get(hash) ?? new Uint8Array()))
  }
}
