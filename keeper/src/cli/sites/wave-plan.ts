/** The waves of one command: those of the file, with `--site`, `--skip` and `--watch`. */

import { invalidArgument, type KeeperError } from '../../base/errors.js'
import { type SiteChoice, sitesNamed } from '../../client/sites/choice.js'
import { WATCH_FORM, type WavePlan, watchOf } from '../../client/sites/file.js'
import type { WaveOptions } from '../input/waves.js'

export const noWaitError = (): KeeperError =>
  invalidArgument('--no-wait is for one site: each wave waits for the one before')

/** Throws E_INVALID_ARGUMENT. */
export function wavePlanOf({ file, sites }: SiteChoice, options: WaveOptions): WavePlan {
  const watchMs = options.watch === undefined ? file.watchMs : watchOf(options.watch)
  if (watchMs === undefined) throw invalidArgument(`--watch: expected ${WATCH_FORM}, got "${options.watch}"`)
  const skipped = (options.skip ?? []).flatMap((list) => sitesNamed('--skip', list, file)).map(({ name }) => name)
  const taken = sites.filter(({ name }) => !skipped.includes(name))
  if (taken.length === 0) throw invalidArgument('--skip leaves no site')
  const waves = file.waves.map((wave) => wave.flatMap((name) => taken.filter((site) => site.name === name)))
  return { waves, taken, skipped, watchMs }
}
