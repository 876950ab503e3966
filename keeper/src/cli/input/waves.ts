import type { Command } from 'commander'
import { KeeperError } from '../../base/errors.js'

export interface WaveOptions {
  skip?: string[]
  keep?: boolean
  watch?: string
}

/** Adds the options of a command that goes to several sites in waves. */
export const waveOptions = (command: Command): Command =>
  command
    .option('--skip <sites>', 'with several sites: leave these out; repeatable', (list: string, all: string[] = []) => [
      ...all,
      list,
    ])
    .option('--keep', 'with several sites: after a failure, leave the change at the sites that have it')
    .option(
      '--watch <duration>',
      'with several sites: how long each wave must stay good (default: `watch` of keeper-sites.yaml)',
    )

/** For a command at one site. Throws E_INVALID_ARGUMENT. */
export function refuseWaveOptions(options: WaveOptions): void {
  const given = (['skip', 'keep', 'watch'] as const).find((name) => options[name] !== undefined)
  if (given) throw new KeeperError('E_INVALID_ARGUMENT', `--${given} is for a change in waves: add --site all`)
}
