import type { JobRun__Output } from '@keeper/proto'
import { toPlain } from '@keeper/proto'
import { Command } from 'commander'
import { limits } from '../../base/limits.js'
import { oneLine } from '../../base/one-line.js'
import { type Context, withContext } from '../context.js'
import { parseWhole, targetHelp } from '../input/arguments.js'
import { table } from '../output/output.js'

export const runsCommand = (): Command =>
  new Command('runs')
    .description('List the runs of jobs, newest first, with host, attempts and result, and the skipped firings')
    .argument('[target]', `${targetHelp}; default: all jobs`)
    .option('-n, --limit <number>', 'the maximum number of rows', '20')
    .addHelpText('after', '\nExamples:\n  keeper runs shop/bill\n  keeper runs bill-0 --limit 1 --output json')
    .action(withContext<{ limit: string }, [string | undefined]>(list))

async function list(
  { client, namespace, output }: Context,
  [target = '']: [string | undefined],
  options: { limit: string },
): Promise<undefined> {
  const limit = parseWhole('--limit', options.limit, 1, limits.jobRunsListedMax)
  const { runs, more } = await client.call('deploy', 'Runs', { namespace, target, limit })
  if (output.json) {
    for (const { endCause, ...run } of runs)
      output.value({
        ...run,
        firingMs: Number(run.firingMs),
        startedMs: Number(run.startedMs),
        endedMs: Number(run.endedMs),
        ...(endCause && { endCause: toPlain('ProcessCause', endCause) }),
      })
    return
  }
  const head = ['FIRING', 'NAME', 'HOST', 'ATTEMPTS', 'START', 'END', 'RESULT', 'REASON']
  output.line(table(head, runs.map(rowOf), `no runs yet: \`keeper ps${target && ` ${target}`}\` shows the next firing`))
  if (more > 0) output.line(`${more} older ${more === 1 ? 'row' : 'rows'}: raise --limit`)
}

const timeOf = (wallMs: string): string => `${new Date(Number(wallMs)).toISOString().slice(0, 19)}Z`

function rowOf({ firingMs, name, host, attempts, startedMs, endedMs, ...run }: JobRun__Output): string[] {
  const firing = timeOf(firingMs)
  // A time omits its date if that is the firing's date. `skipped` counts the skipped firings that the row stands for.
  const shortTime = (wallMs: string): string =>
    wallMs === '0' || run.skipped === 1 ? '-' : timeOf(wallMs).replace(firing.slice(0, 11), '')
  const result = run.skipped > 1 ? `skipped ${run.skipped}` : run.result
  const reason = oneLine([run.reason, run.cause && `(${run.cause})`].filter(Boolean).join(' '))
  return [firing, name, host || '-', String(attempts), shortTime(startedMs), shortTime(endedMs), result, reason]
}
