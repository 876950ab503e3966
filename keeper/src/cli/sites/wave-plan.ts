/** Plans the waves of one command from the file of sites, `--site`, `--skip` and `--watch`. */

import { invalidArgument, type KeeperError } from '../../base/errors.js'
import { type SiteChoice, sitesNamed } from '../../client/sites/choice.js'
import { type SitesFile, unknownSite, WATCH_FORM, type WavePlan, watchOf } from '../../client/sites/file.js'
import type { SourceTree } from '../../compiler/types.js'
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

/** Warns of each overlay for a site that the file of sites lacks, because a misspelt one would change nothing. */
export const strayOverlays = ({ files }: SourceTree, { sites }: SitesFile): string[] =>
  files.flatMap(({ path }) => {
    const [, stem] = /@site=([^/]+)$/.exec(path) ?? []
    const name = stem?.replace(/\.[^.]*$/, '')
    const isStray = name !== undefined && !sites.some((site) => site.name === name || site.name === stem)
    return isStray ? `warning · ${path} changes no site: ${unknownSite(name, sites)}` : []
  })
