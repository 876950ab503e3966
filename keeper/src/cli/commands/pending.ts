import type { PendingSet__Output, VerdictRequest } from '@keeper/proto'
import { Command } from 'commander'
import { briefList } from '../../base/brief-list.js'
import { ExitCode } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import { authorOf } from '../../client/git/author.js'
import { ALL_SITES } from '../../client/sites/overview-types.js'
import { isWaveId } from '../../model/waves.js'
import { type Context, withContext } from '../context.js'
import { parseWait, type WaitOptions, waitingOptions } from '../input/waiting.js'
import { changeLines, NO_LARGER_DIFF, plainLines } from '../output/diff-view.js'
import { ago, type Output, paint } from '../output/output.js'
import { plain } from '../output/plain.js'
import { printPublished } from '../output/published.js'
import { touchLines } from '../output/touches.js'
import { waitForPublished } from '../waiting/change.js'
import { reportPromotion } from './rollout.js'

export function pendingCommand(): Command {
  return new Command('pending')
    .description('List the change sets that a guard parked for approval, or show what one would change')
    .argument('[id]', 'the id of a change set, or a prefix of it')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper pending\n  keeper pending 4f2a\n  keeper approve 4f2a --reason "agreed with the room team"',
    )
    .action(
      withContext<object, [string | undefined]>(
        async ({ client, output, namespace }, [id = '']) => {
          const { sets } = await client.call('control', 'Pending', { namespace, id, wholeDiff: true })
          if (output.json) for (const set of sets) output.value(plain(set))
          else if (id === '') printAll(output, sets)
          else for (const set of sets) printOne(output, set)
        },
        { atSites: { heading: 'CHANGE SET' } },
      ),
    )
}

function stateOf({ rejectedBy, stale, lacksSecrets }: PendingSet__Output): string {
  if (rejectedBy !== '') return `rejected by ${rejectedBy}`
  if (stale) return 'stale'
  return lacksSecrets.length > 0 ? `lacks secret ${lacksSecrets.join(', ')}` : 'waits'
}

/** Returns a change set's title. For a rollback, an undo or an edit, source and action are equal, so it shows one. */
const titleOf = ({ id, action, source }: PendingSet__Output): string =>
  source === action ? `${action} ${id}` : `${id} of ${source}`

function printAll(output: Output, sets: readonly PendingSet__Output[]): void {
  const now = Date.now()
  const rows = sets.map((set) => [
    set.id,
    stateOf(set),
    ago(Number(set.wallMs), now),
    set.author,
    set.source,
    briefList(set.names, 3, set.changes),
    set.guards.map(({ message }) => message).join('; '),
  ])
  const head = ['ID', 'STATE', 'SINCE', 'AUTHOR', 'SOURCE', 'CONFIGS', 'WHY']
  output.table({ head, rows, empty: 'no change set is parked' })
}

function printOne(output: Output, set: PendingSet__Output): void {
  const since = new Date(Number(set.wallMs)).toISOString()
  output.line(`${paint(output, 'bold', set.id)} · ${stateOf(set)} · ${set.action} by ${set.author} · ${since}`)
  output.line(
    `source ${set.source}${set.gitCommit ? ` @ ${set.gitCommit}` : ''}${set.reason ? ` · ${oneLine(set.reason)}` : ''}`,
  )
  for (const { message } of set.guards) output.line(`${paint(output, 'yellow', 'guard')} · ${message}`)
  for (const delta of set.deltas) {
    output.line(`${paint(output, 'bold', delta.name)}  ${delta.kind}  reaches ${delta.reaches}`)
    output.line(plainLines(changeLines(output, delta, NO_LARGER_DIFF), 2))
  }
  for (const line of touchLines(set.touches)) output.line(line)
  if (set.rejectedBy !== '') return
  output.line(
    `until ${new Date(Number(set.expiresMs)).toISOString()}: keeper approve ${set.id}${output.siteOption} · keeper reject ${set.id}${output.siteOption}`,
  )
}

interface ApproveOptions extends WaitOptions {
  reason: string
  stop?: boolean
}

export function approveCommand(): Command {
  const command = new Command('approve')
    .description('Publish a parked change set, exactly as it was parked')
    .argument('<id>', 'the id of the change set, or a prefix of it')
  return waitingOptions(command)
    .option('--reason <text>', 'the reason, shown in `keeper history`', '')
    .option('--stop', 'retire each role that loses its deploy: its processes drain and stop, and their data stays')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper approve 4f2a --reason "agreed with the room team" --wait\n  keeper approve 7c1d90e24b6a-1 --site all    # for all waves of the change\n  keeper approve 7c1d90e24b6a-1 --site all --stop',
    )
    .action(
      withContext<ApproveOptions, [string]>((context, [id], options) => approve(context, id, options), {
        atSites: async (several, [id], options) =>
          (await import('../sites/deciding.js')).decideEverywhere(several, id, {
            decide: (context, whole) => approve(context, whole, options),
            ahead: (context, whole) => approvalRequest(context, whole, options),
          }),
      }),
    )
}

async function approve(context: Context, id: string, options: ApproveOptions): Promise<number> {
  const { client, output } = context
  const wait = parseWait(options, output)
  const result = await client.call('control', 'Approve', await approvalRequest(context, id, options))
  // The approval of a change set that rolls out promotes it, as in the console. That changes no config.
  if (!result.changed) return reportPromotion(context, id, 'approved', wait)
  const code = printPublished(output, result)
  const where = output.siteOption && isWaveId(result.changeSet) ? ` --site ${ALL_SITES}` : output.siteOption
  if (!output.json)
    output.line(`approved: ${result.changeSet}; \`keeper undo ${result.changeSet}${where}\` takes it back`)
  return code === ExitCode.done && wait ? waitForPublished(context, result, wait) : code
}

const approvalRequest = async (context: Context, id: string, options: ApproveOptions): Promise<VerdictRequest> => ({
  ...(await decisionRequest(context, id, options.reason)),
  stop: options.stop ?? false,
})

export function rejectCommand(): Command {
  return new Command('reject')
    .description('Discard a parked change set. A watched directory does not submit it again')
    .argument('<id>', 'the id of the change set, or a prefix of it')
    .option('--reason <text>', 'the reason, shown to the author of the change set', '')
    .addHelpText('after', '\nExample:\n  keeper reject 4f2a --reason "not before the weekend"')
    .action(
      withContext<{ reason: string }, [string]>((context, [id], { reason }) => reject(context, id, reason), {
        atSites: async (several, [id], { reason }) =>
          (await import('../sites/deciding.js')).decideEverywhere(several, id, {
            decide: (context, whole) => reject(context, whole, reason),
          }),
      }),
    )
}

async function reject(context: Context, id: string, reason: string): Promise<number> {
  const set = await context.client.call('control', 'Reject', await decisionRequest(context, id, reason))
  if (context.output.json) context.output.value(plain(set))
  else context.output.line(`${titleOf(set)} is rejected; nothing was changed`)
  return ExitCode.done
}

const decisionRequest = async ({ namespace }: Context, id: string, reason: string) => ({
  namespace,
  id,
  reason,
  author: await authorOf(),
})
