/** `keeper apply`, `keeper secret put` and `keeper secret rotate` with several sites. */

import { directoryHeader } from '../../client/applying.js'
import { sourceNameOf } from '../../client/stored-name.js'
import { directoryChange } from '../../client/waves/config-change.js'
import type { Revertible } from '../../client/waves/revert.js'
import { runWaves } from '../../client/waves/run.js'
import { type SecretValue, secretChange } from '../../client/waves/secret-change.js'
import { oneSiteError } from '../context.js'
import { isPlanFile } from '../files/plan-file.js'
import { readDirectory } from '../files/read-directory.js'
import { type ApplyOptions, runHeader } from '../input/applying.js'
import { parseWait, type WaitOptions } from '../input/waiting.js'
import type { WaveOptions } from '../input/waves.js'
import { counted } from '../output/counted.js'
import { atOnceNotes } from '../output/secret-change.js'
import type { Several } from '../sites/several.js'
import { noWaitError, strayOverlays, wavePlanOf } from '../sites/wave-plan.js'
import { WaveReport } from './report.js'

type RunOptions = WaitOptions & WaveOptions & Pick<ApplyOptions, 'reason' | 'dryRun' | 'onlyRevert'>

export async function applyInWaves(
  several: Several,
  dir: string,
  options: ApplyOptions & WaveOptions,
): Promise<number> {
  if (await isPlanFile(dir)) throw oneSiteError('a saved plan')
  const tree = await readDirectory(dir, several.output)
  several.output.error(strayOverlays(tree, several.choice.file))
  const source = sourceNameOf(dir, options)
  const common = { ...runHeader(several, options), ...(await directoryHeader(dir, options, several.notify)) }
  return inWaves(several, directoryChange(dir, tree, common, { ...options, source }), {
    ...options,
    ...(options.now && { keep: true }),
  })
}

export async function secretInWaves(
  several: Several,
  secret: SecretValue,
  options: RunOptions & { readonly rollout?: boolean },
): Promise<number> {
  const change = await secretChange(secret, options, (site, answer) => {
    const notes = atOnceNotes(secret.name, answer, ` --site ${several.nameOf()}`)
    for (const note of notes) several.output.error(`${site}  ${note}`)
  })
  // A former secret may be revoked or leaked, so it returns by itself only after `--rollout`.
  return inWaves(several, change, { ...options, ...(!options.rollout && { keep: true }) })
}

/** Returns the exit code. */
async function inWaves(several: Several, change: Revertible, options: RunOptions): Promise<number> {
  const wait = parseWait({ wait: '100%', ...options }, several.output)
  if (!wait) throw noWaitError()
  const { keep = false, dryRun = false, onlyRevert = false } = options
  const plan = { ...wavePlanOf(several.choice, options), wait, keep, dryRun, onlyRevert }
  several.output.progress(`checking at ${counted(plan.taken.length, 'site')}`)
  const report = new WaveReport(several, plan, change.subject)
  return report.end(await runWaves(several, change, plan, (event) => report.show(event)))
}
