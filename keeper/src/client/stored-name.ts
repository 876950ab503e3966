import { existsSync, realpathSync } from 'node:fs'
import { resolve } from 'node:path'
import type { ConfigSummary__Output } from '@keeper/proto'
import { ignoring } from '../base/attempt.js'
import { briefList } from '../base/brief-list.js'
import { invalidArgument, KeeperError } from '../base/errors.js'
import { isOwnFile, plainName, qualifiedName, UNNAMED_SOURCE } from '../model/sources.js'
import type { SitesFile } from './sites/file.js'
import type { ClientContext } from './types.js'

/**
 * Resolves a config name that the user typed to its name in the store. Each source can have its own `_shared/redis`.
 * If the user may read only one of those sources, the name resolves to that source's config. Otherwise it resolves to
 * the config of exactly that name. `_shared/redis@billing` and `source` select a source. Other names are unchanged.
 * Rejects with E_INVALID_ARGUMENT if several sources match.
 */
export async function storedName(context: ClientContext, given: string, source?: string): Promise<string> {
  if (!isOwnFile(given)) return given
  const all = await readable(context, given.replace(/@.*/s, ''))
  const fitting = all.filter(
    (one) => (source === undefined || one.source === source) && spellingsOf(one).includes(given),
  )
  const live = preferring(fitting, ({ removed }) => !removed)
  const found = preferring(live, ({ sourceReadable }) => sourceReadable)
  const names = found.map(({ name }) => name)
  if (names.length <= 1) return names[0] ?? given
  if (!names.includes(given))
    throw new KeeperError('E_INVALID_ARGUMENT', `several sources have ${given}: give one of ${briefList(names)}`, {
      names,
    })
  const others = names.filter((name) => name !== given)
  context.notify({ kind: 'other-sources', name: given, source: found[names.indexOf(given)]?.source ?? '', others })
  return given
}

export interface SourceOptions {
  readonly source?: string
  readonly sitesFile?: SitesFile
}

const realPath = (dir: string): string => (existsSync(dir) ? realpathSync.native(dir) : resolve(dir))

/** Throws E_INVALID_ARGUMENT for another directory than that of the file's source, whose configs it would remove. */
export function sourceNameOf(dir: string, { source, sitesFile }: SourceOptions): string {
  if (source !== undefined || !sitesFile?.source) return source ?? `${UNNAMED_SOURCE}${resolve(dir)}`
  const { name, dir: own } = sitesFile.source
  if (realPath(dir) === realPath(own)) return name
  const message = `${sitesFile.path} names the source ${name} for ${own} only: give ${dir} a name of its own with --source NAME, or correct sourceDir`
  throw invalidArgument(message)
}

/** The source name of a directory, and the stored names of the configs in `--release`. */
export async function sourceHeader(
  context: ClientContext,
  dir: string,
  options: SourceOptions & { readonly release: readonly string[] },
): Promise<{ source: string; release: string[] }> {
  const source = sourceNameOf(dir, options)
  return { source, release: await Promise.all(options.release.map((name) => storedName(context, name, source))) }
}

/** Narrows the list to the better items, unless there are none. */
const preferring = <One>(all: readonly One[], isBetter: (one: One) => boolean): readonly One[] =>
  all.some(isBetter) ? all.filter(isBetter) : all

function spellingsOf({ name, source }: ConfigSummary__Output): string[] {
  // The plain name is the name without its source.
  const plain = plainName(name)
  return [name, plain, qualifiedName(plain, source), `${plain}@${source}`]
}

/** Lists the readable configs whose name has this prefix. Empty for a client without the permission `read`. */
async function readable(context: ClientContext, prefix: string): Promise<ConfigSummary__Output[]> {
  const { client, namespace } = context
  const listed = await client
    .call('configs', 'List', { namespace, prefix, orOld: true })
    .catch(ignoring('E_PERMISSION'))
  return listed?.configs ?? []
}
