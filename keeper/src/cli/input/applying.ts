import type { ApplyHeader } from '@keeper/proto'
import { Option } from 'commander'
import type { DirectoryOptions } from '../../client/applying.js'
import { exact } from '../../client/exact.js'
import type { Context } from '../types.js'
import { type GuardOptions, maxAffectedOf } from './guarded.js'
import { parseSpread, type WaitOptions } from './waiting.js'

export interface ApplyOptions extends WaitOptions, GuardOptions, DirectoryOptions {
  reason: string
  source?: string
  dryRun?: boolean
  release: string[]
  onlyRevert?: boolean
}

/** Scripts for 0.14.0 pass this option. It has no effect, because its behaviour is the default. */
export const releaseCorrectedOption = (): Option => new Option('--release-corrected').hideHelp()

/** The fields of the header that a saved plan does not have. Throws E_INVALID_ARGUMENT. */
export function runHeader({ namespace, output }: Omit<Context, 'client'>, options: ApplyOptions): ApplyHeader {
  const { reason, dryRun = false } = options
  const maxAffected = maxAffectedOf(options)
  const limit = maxAffected === undefined ? {} : { maxAffected }
  // In JSON each diagnostic is a line of its own, and scripts parse the output of a clean apply as one value.
  const reportDrift = !output.json
  return exact<ApplyHeader>()({ reason, dryRun, namespace, reportDrift, ...limit, spreadMs: parseSpread(options) })
}
