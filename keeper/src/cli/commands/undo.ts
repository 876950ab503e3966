import type { FindChangeSetRequest, FoundChangeSet__Output, PublishResult__Output } from '@keeper/proto'
import { Command } from 'commander'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import { type Context, withContext } from '../client/context.js'
import { storedName } from '../client/stored-name.js'
import { parseSpread, parseWait, type WaitOptions, waitAndSpreadOptions } from '../client/waiting.js'
import { waitForPublished } from '../client/waiting-for-rollout.js'
import { authorOf } from '../input/author.js'
import { confirmed } from '../input/confirm.js'
import { type GuardOptions, guardOption, maxAffectedOf } from '../input/guarded.js'
import { printPublished } from '../output/published.js'

interface Options extends WaitOptions, GuardOptions {
  reason: string
  dryRun?: boolean
  yes?: boolean
}

/** `keeper undo`: reverts a whole change set. */
export function undoCommand(): Command {
  const command = new Command('undo')
    .description('Revert a change set, and hold its configs so that no source publishes the change again')
    .argument(
      '[what]',
      'the id or revision (r12) of a change set, or a config or role for its newest change; default: the newest change set',
    )
  return guardOption(waitAndSpreadOptions(command))
    .option('--reason <text>', 'the reason, shown in `keeper history`', '')
    .option('--dry-run', 'show what would change, and whether it would need approval; change nothing')
    .option('--yes', 'skip the confirmation when the newest change is itself an undo')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper undo push/room --reason "rooms refuse it" --wait\n  keeper undo                       # the newest change set\n  keeper undo r12 --dry-run --max-affected 10%\n  keeper history push/room          # lists the change sets of a config\n  keeper release push/room          # let its source change it again',
    )
    .action(
      withContext<Options, [string | undefined]>(async (context, [what = ''], options) => {
        const { output } = context
        const wait = parseWait(options, output)
        const changeSet = await resolveChangeSet(context, await storedName(context, what), options)
        if (changeSet === undefined) return ExitCode.failed
        const result = await sendUndo(context, changeSet, options)
        const code = printPublished(output, result)
        const names = result.deltas.map(({ name }) => name)
        if (code === ExitCode.done && result.changed && !output.json)
          output.line(`held: ${names.join(', ')}; \`keeper release NAME\` lets the source change a name again`)
        if (code !== ExitCode.done || !wait || !result.changed) return code
        return waitForPublished(context, result, wait)
      }),
    )
}

/**
 * Resolves the argument to a change set id, so that a retried request undoes the same one. Undefined if the user
 * declines.
 */
async function resolveChangeSet(
  { client, namespace, output }: Context,
  what: string,
  { dryRun = false, yes }: Options,
): Promise<string | undefined> {
  const { set, afterUndo } = await findChangeSet(client, { namespace, changeSet: what })
  if (!set) return what
  // Only a bare `keeper undo` that directly follows another undo needs a confirmation.
  if (what !== '' || !afterUndo || dryRun) return set.id
  const names = [...set.names, ...set.removed]
  const some = names.length > 3 ? `${names.slice(0, 3).join(', ')} and ${names.length - 3} more` : names.join(', ')
  const why = set.reason === '' ? '' : ` (${oneLine(set.reason)})`
  const change = `r${set.revision}, too: ${set.action} of ${some} by ${set.author}${why}`
  // Without a terminal nobody can be asked, so the undo proceeds with a note.
  if (process.stdin.isTTY && !yes)
    return (await confirmed(`The newest change is an undo already. Take back ${change}?`, yes)) ? set.id : undefined
  output.error(`The newest change is an undo already. Taking back ${change}`)
  return set.id
}

/**
 * Asks the keeper which change set is meant. Returns `{}` for an older keeper, which resolves it only during the undo.
 */
async function findChangeSet(
  client: Context['client'],
  request: FindChangeSetRequest,
): Promise<Partial<FoundChangeSet__Output>> {
  try {
    return await client.call('changes', 'FindChangeSet', request)
  } catch (error) {
    if (error instanceof KeeperError && error.code === 'E_UNSUPPORTED') return {}
    throw error
  }
}

/** Sends the undo. `--max-affected` uses a separate RPC, because an older keeper would ignore it in the plain one. */
async function sendUndo(
  { client, namespace }: Context,
  changeSet: string,
  options: Options,
): Promise<PublishResult__Output> {
  const { reason, dryRun = false } = options
  const undo = { namespace, changeSet, author: await authorOf(), reason, spreadMs: parseSpread(options) }
  const maxAffected = maxAffectedOf(options)
  if (maxAffected === undefined) return client.call('changes', dryRun ? 'PlanUndo' : 'Undo', undo)
  return client.call('changes', 'GuardedUndo', { undo, maxAffected, dryRun })
}
