/**
 * Renders each file of `deploy.render` as an agent would, for `check`, `plan` and `apply`. Most findings are warnings, because a
 * config may come from another directory.
 */

import { posix } from 'node:path'
import type { Lists, Program } from '@keeper/agent'
import { ownFileAdvice, sharedPathsOf } from '@keeper/agent/programs'
import { parseExact } from '@keeper/proto/wire'
import { decodeText } from '../../base/codec.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { type Labels, variantFor, within } from '../../model/audience.js'
import type { ConfigFile } from '../../model/records/config.js'
import { roleOfFile } from '../../model/role.js'
import { type LocatableText, locate } from '../formats/locate.js'
import { decodeFile, formatOf, isTextFormat, storedFormatOf } from '../formats/parse.js'
import { extensionOf, isOwnFormat, printFormatOf, syntaxText } from '../formats/syntax.js'
import { audienceText } from '../overlays/audience.js'
import { spelled, spellingJobOf } from '../rewrite/spelling.js'
import type { Finding } from '../text/finding.js'
import { at, child, type Json } from '../text/json.js'
import type { CompiledConfig, CompiledVariant, CompileOutput, Diagnostic, RenderTarget } from '../types.js'
import { rendered } from './rendered.js'
import { renderTargetOf } from './targets.js'

type Deploy = Partial<Program> & {
  readonly count?: number
  readonly place?: { readonly hosts?: Readonly<Record<string, unknown>> }
}

/** One entry of `deploy.render`. */
interface Need {
  readonly role: CompiledConfig
  readonly deploy: Deploy
  /** The labels that each process of the role has. */
  readonly labels: Labels
  readonly what: string
  readonly target: RenderTarget
}

/** Lets other work run between two renderings. */
export type Pause = () => Promise<void>

const noInstances: Lists = { of: async () => [], leftOut() {} }

export async function roleNeedWarnings({ configs, blobs }: CompileOutput): Promise<Diagnostic[]> {
  const directory = new Directory(configs, blobs, async () => {})
  const needs = directory.needs()
  const findings = sharedFileFindings(needs)
  for (const need of needs) findings.push(...(await directory.findingsOf(need, 'error')))
  return directory.located(findings)
}

/** Names the files that several instances render. The scheduler keeps those apart, unless the roles name one host. */
function sharedFileFindings(needs: readonly Need[]): Finding[] {
  const shared = needs.flatMap((need) =>
    sharedPathsOf({ ...need.deploy, render: { [need.what]: need.target.file } }).map((path) => ({ ...need, path })),
  )
  return [...groupBy(shared, ({ path }) => path).values()].flatMap((some) =>
    some.flatMap(({ role, deploy, labels: { host }, what, path }): Finding[] => {
      const others = some.filter((one) => one.role !== role)
      const beside = others.find(({ labels }) => host !== undefined && labels.host === host && posix.isAbsolute(path))
      const other = roleOfFile((beside ?? others[0])?.role.name ?? '')
      if (!other && (deploy.count ?? 1) < 2) return []
      const who = other ? `${other} renders ${path} too` : `all instances render ${path}`
      const message = `${who}, and a host runs only one of them: ${ownFileAdvice(path)}`
      const place = { file: role.files[0]?.path ?? '', pointer: child('/deploy/render', what) }
      return [{ severity: beside ? 'error' : 'note', rule: 'render/shared', ...place, message }]
    }),
  )
}

/**
 * As `roleNeedWarnings`, for a keeper: only about files whose role or config is in `changed`. A keeper does this on the
 * thread that runs Raft, so it leaves large configs to `keeper check`, and says so.
 */
export async function changedFileWarnings(
  output: CompileOutput,
  changed: ReadonlySet<string>,
  pause: Pause,
): Promise<Diagnostic[]> {
  const directory = new Directory(output.configs, output.blobs, pause)
  const findings: Finding[] = []
  let renders = 0
  for (const need of directory.needs()) {
    const config = directory.configOf(need)
    if (!config || !(changed.has(config.name) || changed.has(need.role.name))) continue
    if (!mayNotFit(need.target, config) || within(config.audience, need.labels).nobody) continue
    const isSmall = directory.isSmall(config) && renders + config.variants.length <= limits.renderChecksMax
    if (isSmall) renders += config.variants.length
    const message = `the file or the change is too large for a keeper to check whether ${need.target.file} can hold it: run keeper check`
    const unchecked: Finding = {
      severity: 'note',
      rule: 'render/unchecked',
      file: config.files[0]?.path ?? '',
      message,
    }
    findings.push(...(isSmall ? await directory.findingsOf(need) : [unchecked]))
  }
  return directory.located(findings)
}

/** False for a config that is written as it is, or as the JSON that was asked for. */
function mayNotFit({ file }: RenderTarget, { files: [base] }: CompiledConfig): boolean {
  const format = base && storedFormatOf(base)
  return format !== 'text' && printFormatOf(file) !== 'json'
}

const labelsOf = (config: CompiledConfig, { overlays }: CompiledVariant): Labels =>
  Object.assign({}, ...overlays.map((index) => config.overlays[index]?.when))

/** The variants that a process with these labels can get. */
const variantsFor = (config: CompiledConfig, labels: Labels): CompiledVariant[] =>
  config.variants.filter((variant) => variantFor(config, { ...labelsOf(config, variant), ...labels }) === variant)

function withOverlays(config: CompiledConfig, { overlays }: CompiledVariant): string {
  const files = overlays.map((index) => config.overlays[index]?.file).join(', ')
  return files && ` (with ${files})`
}

class Directory {
  readonly #configs: ReadonlyMap<string, CompiledConfig>
  readonly #blobs: CompileOutput['blobs']
  readonly #pause: Pause

  constructor(configs: CompileOutput['configs'], blobs: CompileOutput['blobs'], pause: Pause) {
    this.#configs = new Map(configs.map((config) => [config.name, config]))
    this.#blobs = blobs
    this.#pause = pause
  }

  needs(): Need[] {
    return [...this.#configs.values()].flatMap((config) => this.#needsOf(config))
  }

  configOf({ target }: Need): CompiledConfig | undefined {
    return this.#configs.get(target.name)
  }

  isSmall({ files, variants }: CompiledConfig): boolean {
    const bytesOf = ({ hash }: { hash: string }): number => this.#blobs.get(hash)?.length ?? 0
    return (
      files.every((file) => bytesOf(file) <= limits.spellingBytesMax) &&
      variants.every((variant) => bytesOf(variant) <= limits.renderCheckBytesMax)
    )
  }

  /** The findings with their lines, each once. */
  located(findings: readonly Finding[]): Diagnostic[] {
    if (findings.length === 0) return []
    const distinct = new Map(findings.map((finding) => [JSON.stringify(finding), finding]))
    const files = new Map([...this.#configs.values()].flatMap(({ files }) => files).map((file) => [file.path, file]))
    return locate([...distinct.values()].slice(0, limits.diagnosticsMax), (path) => this.#textOf(files.get(path)))
  }

  /** What a config renders. Empty unless it is a role file. */
  #needsOf(role: CompiledConfig): Need[] {
    const [cluster, name] = roleOfFile(role.name)?.split('/') ?? []
    // As in `decodeRole`, the first variant is the role.
    const [variant] = role.variants
    if (cluster === undefined || name === undefined || !variant) return []
    const deploy = (at(this.#valueOf(variant), '/deploy') ?? {}) as Deploy
    const hosts = Object.entries(deploy.place?.hosts ?? {}).map(([label, value]) => [label, String(value)])
    const labels = { ...Object.fromEntries(hosts), cluster, role: name }
    return Object.entries(deploy.render ?? {}).map(([what, file]) => {
      return { role, deploy, labels, what, target: renderTargetOf(what, file) }
    })
  }

  /** `ifCertain` is the severity for a file that cannot be written, whatever further labels a process has. */
  async findingsOf(need: Need, ifCertain: Finding['severity'] = 'warning'): Promise<Finding[]> {
    const { role, labels, what, target } = need
    const inRoleFile = (rule: string, message: string): Finding => {
      const pointer = child('/deploy/render', what)
      return { severity: 'warning', rule, file: role.files[0]?.path ?? '', pointer, side: 'key', message }
    }
    const config = this.configOf(need)
    if (!config) {
      const message = `this directory has no config ${target.name}: add it, or publish it from another directory`
      return [inRoleFile('render/config', message)]
    }
    if (within(config.audience, labels).nobody) {
      const message = `${config.name} is for ${audienceText(config.audience)}: add this role under audiences in _keeper/settings.yaml`
      return [inRoleFile('render/audience', message)]
    }
    const failures = await this.#failuresOf(need, config)
    if (failures.length > 0)
      return failures.map(({ message, isCertain }) => ({
        ...inRoleFile('render/value', message),
        severity: isCertain ? ifCertain : 'warning',
      }))
    const json = this.#unaskedJson(target, config)
    return json ? [inRoleFile('render/format', json)] : []
  }

  #textOf(file: ConfigFile | undefined): LocatableText | undefined {
    const format = file && storedFormatOf(file)
    const decoded = format && decodeFile(this.#blobs.get(file.hash) ?? new Uint8Array(), format)
    return decoded && 'text' in decoded ? { text: decoded.text, format } : undefined
  }

  /** Why an agent would not write the file. Each reason comes once, with the overlays of the first variant that has it. */
  async #failuresOf(
    { deploy, labels, target }: Need,
    config: CompiledConfig,
  ): Promise<{ message: string; isCertain: boolean }[]> {
    const failures = new Map<string, string>()
    const variants = variantsFor(config, labels)
    let failed = 0
    const samples = {
      instance: 'instance',
      address: 'address',
      data: deploy.data ? '/data' : undefined,
      port: (name: string) => (Object.hasOwn(deploy.ports ?? {}, name) ? 1 : undefined),
    }
    for (const variant of variants) {
      await this.#pause()
      const job = spellingJobOf({ ...config, keepsSource: true }, variant, (hash) => this.#blobs.get(hash))
      const syntax = job && isOwnFormat(target.file, job.syntax) ? syntaxText(spelled(job)) : undefined
      const fed = { value: this.#valueOf(variant), bytes: this.#blobs.get(variant.hash), syntax }
      try {
        await rendered(target, fed, samples, noInstances)
      } catch (error) {
        if (!(error instanceof KeeperError)) throw error
        failed++
        if (!failures.has(error.message)) failures.set(error.message, withOverlays(config, variant))
      }
    }
    return Array.from(failures, (parts) => ({ message: parts.join(''), isCertain: failed === variants.length }))
  }

  /** Says that a file gets JSON only because its extension chooses no format, where another format was probably meant. */
  #unaskedJson(
    { pointer, file }: RenderTarget,
    { files: [base], variants: [variant] }: CompiledConfig,
  ): string | undefined {
    const format = base && storedFormatOf(base)
    const part = variant && at(this.#valueOf(variant), pointer)
    if (!format || typeof part !== 'object' || printFormatOf(file) !== 'text') return undefined
    if (extensionOf(file) === extensionOf(base.path) || !isTextFormat(formatOf(file) ?? format)) return undefined
    return `${file} gets JSON, because it has not the extension of ${base.path}: give both one extension, or the config the format text`
  }

  #valueOf({ hash }: CompiledVariant): Json {
    return parseExact(decodeText(this.#blobs.get(hash) ?? new Uint8Array()))
  }
}
