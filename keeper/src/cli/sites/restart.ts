/** `keeper restart` with several sites: a wave begins only when the earlier ones have a `good` verdict. */

import { ExitCode, KeeperError } from '../../base/errors.js'
import { shellWord } from '../../base/safe-text.js'
import type { Site } from '../../client/sites/file.js'
import type { SiteClient } from '../../client/sites/sites.js'
import type { WaveOptions } from '../input/waves.js'
import { adviseRest, confirmCounts, countAtEach, noSiteHas } from './acting.js'
import type { Several, SiteContext } from './several.js'
import { noWaitError, wavePlanOf } from './wave-plan.js'

interface Restart {
  readonly target: string
  readonly dryRun: (context: SiteClient) => Promise<string[]>
  /** Restarts the processes of one site, and waits for the verdict. Returns the exit code. */
  readonly run: (context: SiteContext, watchMs: number) => Promise<number>
}

/** Returns the exit code. */
export async function restartInWaves(
  several: Several,
  { target, dryRun, run }: Restart,
  options: WaveOptions & { readonly wait?: boolean; readonly yes?: boolean },
): Promise<number> {
  if (options.wait === false) throw noWaitError()
  const { waves, taken, watchMs } = wavePlanOf(several.choice, options)
  const counts = await countAtEach(several.among(taken), dryRun)
  const restarted = new Set<Site>()
  const runAt = async (context: SiteContext): Promise<number> => {
    const code = await run(context, watchMs)
    if (code === ExitCode.done) restarted.add(context.site)
    return code
  }
  const failed = taken.filter((site) => counts.get(site) instanceof KeeperError)
  if (failed.length > 0) {
    const code = await several
      .among(failed)
      .runAtEach(runAt, { heading: 'CHECK' }, (site) => Promise.reject(counts.get(site)))
    several.output.error(`nothing was restarted · --skip ${failed.map(({ name }) => name).join()} leaves that out`)
    return code
  }
  const lacking = taken.filter((site) => (counts.get(site) as string[]).length === 0)
  if (lacking.length === taken.length) throw noSiteHas(several.among(taken), `process of ${target} that an agent runs`)
  if (!(await confirmCounts('Restart', target, counts, options.yes))) return ExitCode.failed
  let code: number = ExitCode.done
  for (const [at, wave] of waves.entries()) {
    const sites = several.among(wave.filter((site) => !lacking.includes(site)))
    if (sites.choice.sites.length === 0) continue
    code = await sites.runAtEach(runAt, { heading: `WAVE ${at + 1}` })
    if (code !== ExitCode.done) break
  }
  const isOpen = (site: Site): boolean => !lacking.includes(site) && !restarted.has(site)
  adviseRest(several, `restart ${shellWord(target)}`, several.choice.sites.filter(isOpen))
  return code
}
