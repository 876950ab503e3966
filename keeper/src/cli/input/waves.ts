import { type Command, Option } from 'commander'
import { invalidArgument } from '../../base/errors.js'
import { collect } from './arguments.js'

export interface WaveOptions {
  skip?: string[]
  keep?: boolean
  watch?: string
}

export const skipOption = (): Option =>
  new Option('--skip <sites>', 'with several sites: leave these out; repeatable').argParser(collect)

export const watchOption = (): Option =>
  new Option(
    '--watch <duration>',
    'with several sites: how long each wave must stay good (default: `watch` of keeper-sites.yaml)',
  )

export const waveOptions = (command: Command): Command =>
  command
    .addOption(skipOption())
    .option('--keep', 'with several sites: after a failure, leave the change at the sites that have it')
    .addOption(watchOption())

/** For a command at one site. Throws E_INVALID_ARGUMENT. */
export function refuseWaveOptions(options: WaveOptions): void {
  const given = (['skip', 'keep', 'watch'] as const).find((name) => options[name] !== undefined)
  if (given) throw invalidArgument(`--${given} is for several sites: add --site all`)
}
