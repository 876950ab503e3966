import { StringDecoder } from 'node:string_decoder'
import { setTimeout as sleep } from 'node:timers/promises'
import type { LogsResponse__Output } from '@keeper/proto'
import { Command, Option } from 'commander'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { type Context, withContext } from '../context.js'
import { parseWhole } from '../input/arguments.js'
import { typedError } from '../input/as-process.js'
import { warnIfStale } from '../output/stale.js'
import { logPages } from '../profile/log-text.js'
import { printExits } from '../profile/print-stacks.js'

export interface LogOptions {
  follow?: boolean
  raw?: boolean
  exits?: boolean
  lines: string
}

type ReadPage = (from: { lines: number; cursor: string }) => Promise<Omit<LogsResponse__Output, 'oldSinceMs'>>

const POLL_MS = 250
const LINES_MAX = 999_999_999

/** The argument and options that `keeper logs` and `keeper agent logs` share. */
export const bareLogsCommand = (targetHelp: string): Command =>
  new Command('logs')
    .argument('<target>', targetHelp)
    .option('-f, --follow', 'keep printing new output')
    .option('-n, --lines <number>', 'start this many lines before the end', '100')
    .option('--raw', 'print the exact bytes, with colours and control characters')
    .addOption(
      new Option('--exits', 'list recent exits, each with its last lines and its stack').conflicts(['follow', 'raw']),
    )

export const logsCommand = (): Command =>
  bareLogsCommand('an instance (room-7 or push/room/room-7), or a role or labels that match one process')
    .description('Print the stdout and stderr of a process that an agent runs')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper logs room-7\n  keeper logs room-7 -f --lines 0\n  keeper logs room-7 --exits -n 20\n  keeper logs room-7 --raw > room-7.log',
    )
    .action(
      withContext<LogOptions, [string]>(async (context, [target], options) => {
        if (options.exits) return printExits(context, target, linesOf(options.lines))
        const { client, namespace, output } = context
        let wasOld = false
        return printLog(context, options, async (from) => {
          const page = await client.call('deploy', 'Logs', { namespace, target, orOld: true, ...from })
          if (!wasOld) warnIfStale(output, page.oldSinceMs)
          wasOld = page.oldSinceMs !== '0'
          return page
        })
      }),
    )

/** Prints a log page by page. With `follow` it retries while a keeper or agent is down, or the process moves. */
export async function printLog(
  { output, signal }: Context,
  { follow, raw, lines }: LogOptions,
  read: ReadPage,
): Promise<number> {
  const [decoder, asText] = [new StringDecoder(), logPages()]
  let [cursor, lastError] = ['', '']
  while (!signal.aborted) {
    const page = await read({ lines: linesOf(lines), cursor }).catch(typedError)
    if (page instanceof KeeperError) {
      const isTemporary = page.kind.retry || page.code === 'E_NOT_FOUND' || page.code === 'E_HOST_SILENT'
      const hasReadPage = cursor !== ''
      if (!follow || !hasReadPage || !isTemporary) throw page
      if (page.message !== lastError) output.error(`${page.message}: trying again`)
      lastError = page.message
    } else {
      cursor = page.cursor
      lastError = ''
      const text = decoder.write(page.text)
      if (!output.json) await output.raw(raw ? page.text : asText(page.text))
      else if (text !== '') output.value({ text })
      if (page.more) continue
      if (!follow) break
    }
    await sleep(POLL_MS)
  }
  // Without an argument, `asText` returns the text that it still holds back.
  await output.raw(asText())
  return ExitCode.done
}

/** Reads `--lines`. Throws E_INVALID_ARGUMENT. */
export const linesOf = (lines: string): number => parseWhole('--lines', lines, 0, LINES_MAX)
