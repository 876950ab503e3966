import { Command } from 'commander'
import { ExitCode } from '../../base/errors.js'
import { type Context, withContext } from '../client/context.js'
import { storedName } from '../client/stored-name.js'
import { changeText, findChangeSet, type Target, targetOf, type UndoOptions, undoTarget } from '../client/undoing.js'
import { parseWait, waitAndSpreadOptions } from '../client/waiting.js'
import { confirmed } from '../input/confirm.js'
import { guardOption } from '../input/guarded.js'

/** `keeper undo`: reverts a change set, or the part of it that belongs to one config or role. */
export function undoCommand(): Command {
  const command = new Command('undo')
    .description('Revert a change, and hold its configs so that no source publishes the change again')
    .argument(
      '[what]',
      'a config, role or secret, for its newest change alone; or the id or revision (r12) of a whole change set; default: the newest change set',
    )
  return guardOption(waitAndSpreadOptions(command))
    .option('--reason <text>', 'the reason, shown in `keeper history`', '')
    .option('--dry-run', 'show what would change, and whether it would need approval; change nothing')
    .option('--yes', 'skip the confirmation when the newest change is itself an undo')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper undo push/room --reason "rooms refuse it" --wait\n  keeper undo                       # the newest change set\n  keeper undo redis/password        # the value of a secret before its last change\n  keeper undo push/room --site all  # at every site that has the change\n  keeper undo r12 --dry-run --max-affected 10%\n  keeper history push/room          # lists the change sets of a config\n  keeper release push/room          # let its source change it again',
    )
    .action(
      withContext<UndoOptions, [string | undefined]>(
        async (context, [what = ''], options) => {
          const wait = parseWait(options, context.output)
          const target = await resolveTarget(context, await storedName(context, what), options)
          return target ? undoTarget(context, target, options, wait) : ExitCode.failed
        },
        {
          atSites: async (several, [what = ''], options) =>
            (await import('../sites/undo.js')).undoEverywhere(several, what, options),
        },
      ),
    )
}

/** Resolves the argument to a change set id, so that a retried request undoes the same one. Undefined if the user declines. */
async function resolveTarget(
  { client, namespace, output }: Context,
  what: string,
  { dryRun = false, yes }: UndoOptions,
): Promise<Target | undefined> {
  const { set, afterUndo, afterRevert } = await findChangeSet(client, { namespace, changeSet: what })
  if (!set) return { changeSet: what }
  const target = targetOf(set, what)
  // The user may mean a change that has gone back already. A second undo of a name is deliberate.
  if (what === '' ? !afterUndo : !(afterRevert && target.only)) return target
  const change = `r${set.revision}, too: ${changeText(set)}`
  const newest = afterRevert
    ? 'The keepers have taken the newest change back already.'
    : 'The newest change is an undo already.'
  if (process.stdin.isTTY && !yes && !dryRun)
    return (await confirmed(`${newest} Take back ${change}?`, yes)) ? target : undefined
  // A script that undoes after a failed `--wait` means the change that has gone back, and not the one before it.
  // Releases go on for a name, and scripts rely on that.
  if (what === '' && afterRevert && !yes && !dryRun) {
    output.error(`${newest} Nothing was changed. --yes takes back ${change}`)
    return undefined
  }
  output.error(`${newest} ${dryRun ? 'This would take' : 'Taking'} back ${change}`)
  return target
}
