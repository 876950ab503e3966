/**
 * Chooses the names under which a source's own files (its settings and `_shared/`) are stored. Several sources may have
 * a file with the same path. One of them may use the plain name, such as `_shared/redis`. The others use a qualified
 * name, which includes the source.
 */

import { invalidArgument } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import type { CompiledConfig, CompileOutput, Diagnostic } from '../../../compiler/types.js'
import { isOwnFile, plainName, prefixesOf, prefixOf, qualifiedName, qualifierOf } from '../../../model/sources.js'
import { losesAll, ownersOf, sourceFinder } from '../records/owners.js'
import type { PublishRequest } from '../requests.js'
import type { PublishView } from '../types.js'

type NamingRequest = Pick<
  PublishRequest,
  'source' | 'output' | 'action' | 'rights' | 'dryRun' | 'planned' | 'takeover' | 'release'
>

/**
 * Renames a request's compiled configs and released configs to their names in the store. Throws E_NOT_OWNER or
 * E_UNAVAILABLE while a member does not support qualified names, and E_INVALID_ARGUMENT for a name that gets too long.
 */
export function asStored(
  view: PublishView,
  request: NamingRequest,
): { output: CompileOutput; release: readonly string[] } {
  const { output, release = [], source } = request
  const own = output.configs.filter(({ name }) => isOwnFile(name))
  if (own.length === 0 && !release.some(isOwnFile)) return { output, release }
  const published = view.source(source)?.record.published ?? {}
  const names = new Map(Object.keys(published).flatMap((name) => (isOwnFile(name) ? [[plainName(name), name]] : [])))
  const fresh = own.map(({ name }) => name).filter((name) => !names.has(name))
  const keepsPlain = fresh.length > 0 ? plainNames(view, request, prefixesOf({ published })) : () => true
  for (const name of fresh) names.set(name, keepsPlain(name) ? name : newQualifiedName(name, request))
  const stored = renamed(output, names)
  return {
    output: { ...stored, diagnostics: [...stored.diagnostics, ...stored.configs.flatMap(audienceWarning)] },
    release: release.map((name) => names.get(name) ?? name),
  }
}

/**
 * Returns a test of whether a new own file gets its plain name. The name must be free, and the client must be allowed
 * to publish it, because access lines such as `on: [_shared/]` give other clients access to the plain names.
 */
function plainNames(
  view: PublishView,
  request: NamingRequest,
  ownPrefixes: readonly string[],
): (name: string) => boolean {
  const { source, output, rights, dryRun, planned = [], takeover } = request
  const sourceOf = sourceFinder(view)
  const { prefixes } = ownersOf(view)
  const wanted = new Set(output.configs.flatMap(({ name }) => (isOwnFile(name) ? [] : prefixOf(name))))
  // True unless `other` is another source that still has configs after this publish.
  const releasesName = (other: string | undefined): boolean => {
    const record = other === undefined || other === source ? undefined : view.source(other)?.record
    const names = Object.keys(record?.published ?? {})
    if (!record || names.length === 0) return true
    return wanted.size > 0 ? losesAll(record, wanted) : takeover === true && names.every(isOwnFile)
  }
  const onlyPlans = dryRun && rights?.may('publish', `source:${source}`) === false
  const isPermitted = (name: string): boolean => rights?.may(onlyPlans ? 'read' : 'publish', name) ?? true
  return (name) => {
    const qualified = qualifiedName(name, source)
    if (ownPrefixes.includes(prefixOf(qualified)) || view.config(qualified)) return false
    if (planned.some((one) => one.name === qualified)) return false
    return releasesName(prefixes.get(prefixOf(name))) && releasesName(sourceOf(name)) && isPermitted(name)
  }
}

function newQualifiedName(plain: string, { source }: NamingRequest): string {
  const name = qualifiedName(plain, source)
  if (Buffer.byteLength(name) <= limits.nameBytesMax) return name
  const message = `${plain} and the name of its source are longer than ${limits.nameBytesMax} bytes together: give a shorter --source`
  throw invalidArgument(message)
}

/**
 * Renames the configs by `names`, which maps plain names to names in the store. References keep the plain names, which
 * stay valid when a config moves to another source.
 */
export function renamed(output: CompileOutput, names: ReadonlyMap<string, string>): CompileOutput {
  const configs = output.configs.map((config) => {
    const name = names.get(config.name) ?? config.name
    return name === config.name ? config : { ...config, name }
  })
  return { ...output, configs }
}

function audienceWarning({ name, audience, files }: CompiledConfig): Diagnostic[] {
  if (audience.nobody || qualifierOf(name) === undefined) return []
  const message = `processes must ask for this config as ${name}: move it to the folder of a cluster to give it a plain name`
  return [{ severity: 'warning', rule: 'settings/qualified-name', file: files[0]?.path ?? '', message }]
}
