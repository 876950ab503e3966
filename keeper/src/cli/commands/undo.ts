import { Command } from 'commander'
import { ExitCode } from '../../base/errors.js'
import { storedName } from '../../client/stored-name.js'
import { type FoundUndoTarget, findChangeSet, targetOf, type UndoTarget } from '../../client/undoing.js'
import { type Context, withContext } from '../context.js'
import { guardOption } from '../input/guarded.js'
import { parseWait, waitAndSpreadOptions } from '../input/waiting.js'
import {
  AFTER_UNDO,
  changeText,
  confirmUndo,
  revertDoubt,
  takenBackDoubt,
  type UndoDoubt,
  type UndoOptions,
  undoTarget,
  wentBackDoubt,
} from '../undoing.js'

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
    .option('--yes', 'do not ask on a terminal whether to go further back, when a person has undone the newest change')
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
  options: UndoOptions,
): Promise<UndoTarget | undefined> {
  const found = await findChangeSet(client, { namespace, changeSet: what })
  const { set } = found
  const doubt = doubtOf(found, what, output.siteOption)
  const isMeant = !doubt || (await confirmUndo(output, `r${set.revision}, too: ${changeText(set)}`, doubt, options))
  return isMeant ? targetOf(set, what) : undefined
}

/** A second undo of a name is deliberate, so an earlier undo leads to a question only if the user gave no name. */
function doubtOf(
  { set, wentBack, afterUndo, afterRevert }: FoundUndoTarget,
  what: string,
  siteOption: string,
): UndoDoubt | undefined {
  if (afterRevert && (wentBack || what === ''))
    return takenBackDoubt(wentBack, `keeper undo r${set.revision}${siteOption}`)
  if (wentBack) return wentBackDoubt(wentBack, set)
  if (set.isRevert && (what === '' || targetOf(set, what).only)) return revertDoubt
  return what === '' && afterUndo ? { text: AFTER_UNDO, stopsScripts: false } : undefined
}
