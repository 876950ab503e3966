import { stat } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { invalidArgument, type KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { oneLine } from '../../base/one-line.js'
import { readInput } from '../../base/read-input.js'
import { SITES_FILE } from '../../compiler/source/naming.js'
import type { Notify } from '../types.js'
import { parseSitesFile, type Site, type SitesFile, unknownSite } from './file.js'
import { ALL_SITES } from './overview-types.js'
import { TokenMemory } from './token-memory.js'

export interface SiteChoice {
  readonly file: SitesFile
  /** In the order of the file. */
  readonly sites: readonly Site[]
  /** The sites that `all` does not include, because they are out of service. */
  readonly leftOut: readonly Site[]
  /** Set if one site is named. `all` counts as several, so that a second site does not change the output's form. */
  readonly only: Site | undefined
  /** The variables that `tokenEnv` refers to. */
  readonly env: NodeJS.ProcessEnv
  readonly memory: TokenMemory
}

/** The path of the file of sites, if there is one. Rejects with E_INVALID_ARGUMENT. */
export const findSitesFile = async (env: NodeJS.ProcessEnv): Promise<string | undefined> =>
  env.KEEPER_SITES ? resolve(env.KEEPER_SITES) : findFile(process.cwd())

/** `text` is a name, a list of names or `all`, which is the default. Rejects with E_INVALID_ARGUMENT. */
export async function chooseSites(
  path: string,
  text: string | undefined,
  env: NodeJS.ProcessEnv,
  notify: Notify,
): Promise<SiteChoice> {
  const file = parseSitesFile(path, await readInput(path, limits.sitesFileBytesMax))
  const memory = new TokenMemory(env, notify)
  if (text === undefined || text === ALL_SITES) {
    const leftOut = file.sites.filter((site) => !isInService(site))
    if (leftOut.length === file.sites.length)
      throw invalidArgument(`${leftOut.map(outOfServiceText).join('; ')} · no site is left: name one with --site NAME`)
    return { file, sites: file.sites.filter(isInService), leftOut, only: undefined, env, memory }
  }
  const sites = sitesNamed('--site', text, file)
  return { file, sites, leftOut: [], only: text.includes(',') ? undefined : sites[0], env, memory }
}

export const isInService = ({ outOfService }: Site): boolean => outOfService === undefined

export const outOfServiceText = ({ name, outOfService = '' }: Site): string =>
  `${name} is out of service: ${oneLine(outOfService)}`

export const noFileError = (): KeeperError =>
  invalidArgument(
    `there is no ${SITES_FILE} in this folder or above: change to the config repository, or name the file in KEEPER_SITES`,
  )

/** The sites of a list such as `bj,sh`. Throws E_INVALID_ARGUMENT. */
export function sitesNamed(option: string, list: string, { path, sites }: SitesFile): Site[] {
  const names = list.split(',').map((name) => name.trim())
  const unknown = names.find((name) => !sites.some((site) => site.name === name))
  if (unknown !== undefined) throw invalidArgument(`${option}: ${unknownSite(unknown, sites)} in ${path}`)
  return sites.filter(({ name }) => names.includes(name))
}

/** The mode bit that lets every user write. */
const WORLD_WRITABLE = 0o002

async function findFile(folder: string): Promise<string | undefined> {
  const path = join(folder, SITES_FILE)
  const found = await stat(path).catch(() => undefined)
  if (!found) return dirname(folder) === folder ? undefined : findFile(dirname(folder))
  // The file says where tokens go, and anybody may put one into a folder such as /tmp.
  if (found.uid !== (process.getuid?.() ?? found.uid) && (await stat(folder)).mode & WORLD_WRITABLE)
    throw invalidArgument(
      `${path} belongs to another user, in a folder that all may write to: to trust it, name it in KEEPER_SITES`,
    )
  return path
}
