/** `keeper restart` with several sites: a wave begins only when the earlier ones have stayed healthy. */

import { setTimeout as sleep } from 'node:timers/promises'
import { asKeeperError, ExitCode, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { oneLine } from '../../base/one-line.js'
import { shellWord } from '../../base/safe-text.js'
import { spokenDuration } from '../../base/times.js'
import { deployedOf, faultOf, isBack } from '../../client/restarting.js'
import type { Site } from '../../client/sites/file.js'
import type { SiteClient } from '../../client/sites/sites.js'
import type { WaveOptions } from '../input/waves.js'
import { adviseRest, confirmCounts, countAtEach, noSiteHas } from './acting.js'
import type { Several, SiteContext } from './several.js'
import { noWaitError, wavePlanOf } from './wave-plan.js'

interface Restart {
  readonly target: string
  readonly dryRun: (context: SiteClient) => Promise<string[]>
  /** Restarts the processes of one site, and waits until they are healthy. Returns the exit code. */
  readonly run: (context: SiteContext) => Promise<number>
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
  const failed = taken.filter((site) => counts.get(site) instanceof KeeperError)
  if (failed.length > 0) {
    const code = await several
      .among(failed)
      .runAtEach(run, { heading: 'CHECK' }, (site) => Promise.reject(counts.get(site)))
    several.output.error(`nothing was restarted · --skip ${failed.map(({ name }) => name).join()} leaves that out`)
    return code
  }
  const pathsAt = (site: Site): ReadonlySet<string> => new Set(counts.get(site) as string[])
  const lacking = taken.filter((site) => pathsAt(site).size === 0)
  if (lacking.length === taken.length) throw noSiteHas(several.among(taken), `process of ${target} that an agent runs`)
  if (!(await confirmCounts('Restart', target, counts, options.yes))) return ExitCode.failed
  const restarted: SiteClient[] = []
  const runAt = async (context: SiteContext): Promise<number> => {
    const code = await run(context)
    if (code === ExitCode.done) restarted.push(context)
    return code
  }
  let code: number = ExitCode.done
  for (const [at, wave] of waves.entries()) {
    const sites = several.among(wave.filter((site) => !lacking.includes(site)))
    if (sites.choice.sites.length === 0) continue
    code = await sites.runAtEach(runAt, { heading: `WAVE ${at + 1}` })
    if (code !== ExitCode.done) break
    if (watchMs > 0) several.output.error(`wave ${at + 1}  watching ${sites.nameOf()} for ${spokenDuration(watchMs)}`)
    code = await watch(
      several,
      () => Promise.all(restarted.map((one) => look(one, target, pathsAt(one.site)))),
      watchMs,
    )
    if (code !== ExitCode.done) break
  }
  const isOpen = (site: Site): boolean => !lacking.includes(site) && !restarted.some((one) => one.site === site)
  adviseRest(several, `restart ${shellWord(target)}`, several.choice.sites.filter(isOpen))
  return code
}

/** What speaks against a site's restart. */
interface Trouble {
  readonly site: string
  readonly result: 'failed' | 'unknown'
  readonly text: string
}

async function look(context: SiteClient, target: string, paths: ReadonlySet<string>): Promise<Trouble[]> {
  const site = context.site.name
  const all = await deployedOf(context, target, paths).catch(asKeeperError)
  if (all instanceof KeeperError) return [{ site, result: 'unknown', text: all.message }]
  return all.flatMap((one): Trouble[] => {
    const { name, restarts, state } = one.placed
    const fault = faultOf(one) ?? (restarts > 0 ? 'it has exited since its restart' : undefined)
    if (fault !== undefined)
      return [{ site, result: 'failed', text: `${name}: ${fault} · keeper logs ${name} --site ${site}` }]
    return isBack(one) ? [] : [{ site, result: 'unknown', text: `${name} is ${state}, and not known to be healthy` }]
  })
}

/** Looks at every restarted site, because an earlier wave may turn bad late. Returns the exit code. */
async function watch({ output, signal }: Several, lookAll: () => Promise<Trouble[][]>, ms: number): Promise<number> {
  for (const endMs = performance.now() + ms; !signal.aborted; await sleep(limits.wavePollMs)) {
    const troubles = (await lookAll()).flat()
    const trouble = troubles.find(({ result }) => result === 'failed') ?? troubles[0]
    const overMs = performance.now() - endMs
    if (!trouble && overMs >= 0) return ExitCode.done
    if (!trouble || (trouble.result === 'unknown' && overMs < limits.waveSilentMs)) continue
    if (output.json) output.value(trouble)
    else output.line(oneLine(`${trouble.site}  ${trouble.result}: ${trouble.text}`))
    return trouble.result === 'failed' ? ExitCode.failed : ExitCode.timedOut
  }
  return ExitCode.failed
}
