import { type Command, Option } from 'commander'
import { invalidArgument } from '../../base/errors.js'
import type { WaitGoal } from '../../client/following.js'
import type { Output } from '../output/output.js'
import { parseDuration, parseLabelOption } from './arguments.js'

export interface WaitOptions {
  /** False after `--no-wait`. */
  wait?: string | false
  waitFor?: string
  timeout?: string
  spread?: string
}

export const waitAndSpreadOptions = (command: Command): Command =>
  waitingOptions(command).option(
    '--spread <duration>',
    'spread the change evenly over this time, so that processes apply it at different moments',
  )

/** Adds the options for waiting, without `--spread`. */
export const waitingOptions = (command: Command): Command =>
  allowBareWait(command)
    .addOption(
      new Option(
        '--wait [share|n]',
        'wait until this share (90%) or number (20) of the affected processes have applied the change and are healthy',
      ).preset(ALL),
    )
    .option('--no-wait', 'return as soon as the change is stored (default)')
    .option(
      '--wait-for <labels>',
      'with --wait: count only processes with these labels (zone=bj,role=room); all processes still get the change',
    )
    .option(
      '--timeout <duration>',
      'how long to wait (default: 30s plus --spread; no limit for a rollout or a deployment)',
    )

const ALL = '100%'

/** A number, a percentage, or the blank of an unset shell variable. `parseWait` checks the range. */
const waitValue = /^(?:-?\.?\d[\d.,]*%?|\s*)$/

/** Lets `--wait` stand without a value. Commander would take `./config` in `apply --wait ./config` as its value. */
function allowBareWait(command: Command): Command {
  const parseOptions = command.parseOptions.bind(command)
  command.parseOptions = (args) =>
    parseOptions(
      args.map((arg, at) => (arg === '--wait' && !waitValue.test(args[at + 1] ?? '') ? `--wait=${ALL}` : arg)),
    )
  return command
}

/** Parses the waiting options. Returns undefined without `--wait`. Throws E_INVALID_ARGUMENT. */
export function parseWait(options: WaitOptions, output: Pick<Output, 'error'>): WaitGoal | undefined {
  const spreadMs = parseSpread(options)
  const timeoutMs = options.timeout === undefined ? spreadMs + 30_000 : parseDuration('--timeout', options.timeout)
  const labels = options.waitFor
  const selector = labels === undefined ? {} : parseLabelOption('--wait-for', labels)
  if (options.wait === undefined || options.wait === false) {
    if (labels !== undefined)
      output.error('note · --wait-for has no effect without --wait: all processes get the change')
    return undefined
  }
  return { ...parseGoal(options.wait), selector, timeoutMs, hasDefaultTimeout: options.timeout === undefined }
}

export const parseSpread = ({ spread }: WaitOptions): number =>
  spread === undefined ? 0 : parseDuration('--spread', spread)

/** Parses the value of `--wait`: `100%` and `0.5` are shares, and `20` is a number of processes. */
export function parseGoal(text: string): { share: number; count: number } {
  const match = /^(\d+(?:\.\d+)?)(%?)$/.exec(text)
  const number = match ? Number(match[1]) : Number.NaN
  if (match?.[2]) {
    if (number > 0 && number <= 100) return { share: number / 100, count: 0 }
  } else if (Number.isInteger(number) && number >= 1 && number < 2 ** 31) return { share: 0, count: number }
  else if (number > 0 && number < 1) return { share: number, count: 0 }
  throw invalidArgument(
    `--wait: expected a share such as 100% or 0.5, or a number of processes such as 20, got "${text}"`,
  )
}
