import { Option } from 'commander'
import { invalidArgument } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { parseDuration } from './arguments.js'

export const configPollOption = (): Option =>
  new Option(
    '--config-poll <duration>',
    'poll the config directory at this interval, such as 1s, on mounts without file events: NFS, SMB, a VM’s shared folder',
  )

/** The option's value in milliseconds; undefined without the option. Throws E_INVALID_ARGUMENT. */
export function parseConfigPoll(text: string | undefined, directory: string | undefined): number | undefined {
  if (text === undefined) return undefined
  if (directory === undefined) throw invalidArgument('--config-poll needs --config-dir')
  const pollMs = parseDuration('--config-poll', text)
  const { configPollMsMin: min, configPollMsMax: max } = limits
  if (pollMs >= min && pollMs <= max) return pollMs
  throw invalidArgument(`--config-poll: expected ${min}ms to ${max / 60_000}m, got "${text}"`)
}
