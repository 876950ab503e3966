import { StringDecoder } from 'node:string_decoder'
import { setTimeout as sleep } from 'node:timers/promises'
import type { LogsResponse__Output } from '@keeper/proto'
import { Command } from 'commander'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { type Context, withContext } from '../client/context.js'
import { typedError } from '../input/as-process.js'

export interface LogOptions {
  follow?: boolean
  lines: string
}

type ReadPage = (from: { lines: number; cursor: string }) => Promise<Omit<LogsResponse__Output, 'oldSinceMs'>>

const POLL_MS = 250

/** What `keeper logs` and `keeper agent logs` have in common. */
export const bareLogsCommand = (): Command =>
  new Command('logs')
    .argument('<process>', 'its name (room-7), or cluster/role/name')
    .option('-f, --follow', 'go on printing what it writes')
    .option('-n, --lines <number>', 'begin so many lines before the end', '100')

/** `keeper logs`. */
export const logsCommand = (): Command =>
  bareLogsCommand()
    .description('what a process under an agent wrote to stdout and stderr')
    .addHelpText('after', '\nExamples:\n  keeper logs room-7\n  keeper logs room-7 -f --lines 0')
    .action(
      withContext<LogOptions, [string]>((context, [target], options) =>
        printLog(context, options, (from) =>
          context.client.call('deploy', 'Logs', { namespace: context.namespace, target, ...from }),
        ),
      ),
    )

/** With `follow` it outlasts keepers, agents and moves of the process. */
export async function printLog(
  { output, signal }: Context,
  { follow, lines }: LogOptions,
  read: ReadPage,
): Promise<number> {
  if (!/^\d{1,9}$/.test(lines))
    throw new KeeperError('E_INVALID_ARGUMENT', `--lines: expected a whole number, got "${lines}"`)
  const decoder = new StringDecoder()
  let [cursor, trouble] = ['', '']
  while (!signal.aborted) {
    const page = await read({ lines: Number(lines), cursor }).catch(typedError)
    if (page instanceof KeeperError) {
      if (
        !follow ||
        cursor === '' ||
        !(page.kind.retry || page.code === 'E_NOT_FOUND' || page.code === 'E_HOST_SILENT')
      )
        throw page
      if (page.message !== trouble) output.error(`${page.message}: trying again`)
      trouble = page.message
    } else {
      cursor = page.cursor
      trouble = ''
      const text = decoder.write(page.text)
      if (!output.json)
        await new Promise((resolve) => process.stdout.write(output.terminal ? harmless(text) : page.text, resolve))
      else if (text !== '') output.value({ text })
      if (page.more) continue
      if (!follow) break
    }
    await sleep(POLL_MS)
  }
  return ExitCode.done
}

/** A log may colour its text, but not steer the terminal. */
const harmless = (text: string): string => text.replace(/(?![\n\t]|\r\n)\p{Cc}(?!\[[\d;]*m)/gu, '\uFFFD')
