/** `keeper stop`, `start`, `restart` and `token revoke` with several sites. Only some sites may have the target. */

import { ignoring } from '../../base/attempt.js'
import { asKeeperError, ExitCode, KeeperError } from '../../base/errors.js'
import type { Site } from '../../client/sites/file.js'
import type { SiteClient } from '../../client/sites/sites.js'
import { confirmed } from '../input/confirm.js'
import { withOutput } from '../output/events.js'
import type { Several, SiteContext } from './several.js'

export interface Act {
  /** The command without `keeper` and `--site`, quoted for a shell. */
  readonly command: string
  /** What a site may lack, such as `valid token ci`. */
  readonly target: string
  /** Rejects with E_NOT_FOUND if the site lacks the target. */
  readonly run: (context: SiteContext) => Promise<number>
}

/** By site: the paths of the target's processes. */
export type TargetsBySite = ReadonlyMap<Site, readonly string[] | KeeperError>

export const countAtEach = (
  several: Several,
  dryRun: (context: SiteClient) => Promise<string[]>,
): Promise<TargetsBySite> =>
  several.askEach(async (context) => (await dryRun(context).catch(ignoring('E_NOT_FOUND'))) ?? [])

/** Asks once for all sites, if they have more than one process together. */
export async function confirmCounts(
  verb: string,
  target: string,
  counts: TargetsBySite,
  yes?: boolean,
): Promise<boolean> {
  const total = [...counts.values()].reduce((sum, one) => sum + (one instanceof KeeperError ? 0 : one.length), 0)
  const each = [...counts].map(([{ name }, one]) => `${one instanceof KeeperError ? 'unknown' : one.length} at ${name}`)
  return total <= 1 || (await confirmed(`${verb} ${total} processes (${target}): ${each.join(', ')}?`, yes))
}

export const noSiteHas = (several: Several, target: string): KeeperError =>
  new KeeperError('E_NOT_FOUND', `there is no ${target} at ${several.choice.sites.map(({ name }) => name).join(', ')}`)

/** Says how to finish at these sites, and at those that are out of service. */
export function adviseRest(several: Several, command: string, open: readonly Site[]): void {
  const { output } = several
  const at = (sites: string): string => `keeper ${command} --site ${sites}${output.siteOption}`
  const names = open.map(({ name }) => name)
  if (names.length > 0) output.error(`not done at ${names.join(', ')} · to finish: ${at(several.nameOf(names))}`)
  adviseLeftOut(several, at)
}

export function adviseLeftOut({ output, choice }: Several, adviceFor: (site: string) => string): void {
  for (const { name, outOfService } of choice.leftOut) {
    output.error(`not done at ${name} · when it is back: ${adviceFor(name)}`)
    if (output.json) output.value({ site: name, outOfService })
  }
}

/** Acts at all sites at once, but not where the count has failed. Returns the worst exit code. */
export async function actEverywhere(
  several: Several,
  { command, target, run }: Act,
  counts?: TargetsBySite,
): Promise<number> {
  const done = new Set<Site>()
  const lacking = new Set<Site>()
  const siteOption = ` --site ${several.nameOf()}${several.output.siteOption}`
  const runAt = async ({ output, ...context }: SiteContext): Promise<number> => {
    const code = await run(withOutput(context, { ...output, siteOption })).catch((thrown) => {
      if (asKeeperError(thrown).code !== 'E_NOT_FOUND') throw thrown
      lacking.add(context.site)
      if (output.json) output.value({ changed: false, state: 'absent' })
      else output.line(`has no ${target}`)
      return ExitCode.done
    })
    if (code === ExitCode.done) done.add(context.site)
    return code
  }
  const code = await several.runAtEach(runAt, { heading: 'RESULT' }, (site) => {
    const count = counts?.get(site)
    return count instanceof KeeperError ? Promise.reject(count) : several.connect(site)
  })
  const open = several.choice.sites.filter((site) => !done.has(site))
  adviseRest(several, command, open)
  if (lacking.size === several.choice.sites.length) throw noSiteHas(several, target)
  return code
}
