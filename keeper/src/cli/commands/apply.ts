import type { ApplyHeader, PublishResult__Output } from '@keeper/proto'
import { Command } from 'commander'
import { briefList } from '../../base/brief-list.js'
import { ExitCode, invalidArgument, KeeperError } from '../../base/errors.js'
import { applyAnswering, directoryHeader, hasReverted, sendApply } from '../../client/applying.js'
import { exact } from '../../client/exact.js'
import { authorOf, commitAuthor } from '../../client/git/author.js'
import { answered } from '../../client/git/checkout.js'
import { sourceHeader } from '../../client/stored-name.js'
import { hasHolds } from '../../client/waiting-for-unchanged.js'
import type { SourceTree } from '../../compiler/types.js'
import { isCommitId } from '../../model/commits.js'
import { type Context, withContext } from '../context.js'
import { isPlanFile, readPlanFile } from '../files/plan-file.js'
import { readDirectory } from '../files/read-directory.js'
import { type ApplyOptions, releaseCorrectedOption, runHeader } from '../input/applying.js'
import { collect } from '../input/arguments.js'
import { confirmed } from '../input/confirm.js'
import { guardOption } from '../input/guarded.js'
import { parseWait, waitAndSpreadOptions } from '../input/waiting.js'
import { refuseWaveOptions, type WaveOptions, waveOptions } from '../input/waves.js'
import { NOTHING_REVERTED } from '../output/files-state.js'
import { printDiagnostics, printPublished } from '../output/published.js'
import { printWatch } from '../output/watch-view.js'
import { waitForPublished, waitForUnchanged } from '../waiting/change.js'

type Options = ApplyOptions & WaveOptions

export function applyCommand(): Command {
  const command = new Command('apply')
    .description('Publish a config directory as one atomic change set')
    .argument('<dir>', 'the config directory, or a saved plan')
  waitAndSpreadOptions(command)
    .option('--reason <text>', 'the reason, shown in `keeper history`', '')
    .option('--source <name>', 'the name of the publishing source (default: the absolute path of the directory)')
    .option('--dry-run', 'compile and compare, but change nothing; `keeper plan` shows more detail')
    .option(
      '--takeover',
      'publish even if another source owns the prefixes, or the directory lacks a change that was published',
    )
  guardOption(command)
    .option('--accept-types', 'allow a value without a schema to change its type')
    .option('--release <name>', 'end the hold on a config with this change set; repeatable', collect, [])
    .addOption(releaseCorrectedOption())
    .option('--now', 'skip the steps of all roles, and keep the change even if processes fail')
    .option('--only-revert', 'publish only files that revert a change which is still on its way; for pipelines')
  return waveOptions(command)
    .addHelpText(
      'after',
      '\nExamples:\n  keeper apply ./config --reason "raise limits"\n  keeper apply ./config --wait --timeout 10s\n  keeper apply ./config --now    # in an incident\n  keeper apply ./config --spread 60s --wait 20 --wait-for zone=bj\n  keeper apply ./config --source config --wait    # in a pipeline\n  keeper apply ./config --source config --site all    # wave by wave\n  keeper apply plan.keeper --wait    # a plan that `keeper plan ./config --out plan.keeper` saved',
    )
    .action(
      withContext<Options, [string]>(
        async (context, [path], options) => {
          refuseWaveOptions(options)
          const wait = parseWait(options, context.output)
          const { header, tree } = await readRequest(path, options, context)
          const how = { onlyRevert: options.onlyRevert ?? false, refuseUndone: wait !== undefined && !options.dryRun }
          const result = await publish(context, { ...header, ...how }, tree, path)
          if (options.onlyRevert && result.ok && result.deltas.length === 0 && !context.output.json) {
            if (hasReverted(result)) printDiagnostics(context.output, result.diagnostics, path)
            else context.output.line(NOTHING_REVERTED)
            return ExitCode.done
          }
          const code = printPublished(context.output, result, header.asPlanned ? '' : path)
          if (!wait) printWatch(context.output, result)
          if (!wait || options.dryRun) return code
          if (!result.changed && options.onlyRevert) return code
          if (!result.changed)
            return (
              code ||
              (await waitForUnchanged(context, tree, wait)) ||
              (await checkStillLive(context, { header, tree }, result))
            )
          // A config on hold is left out of the change set. The other configs were published, so wait for them.
          return (await waitForPublished(context, result, wait)) || code
        },
        {
          atSites: async (several, [dir], options) =>
            (await import('../waves/commands.js')).applyInWaves(several, dir, options),
        },
      ),
    )
}

interface ApplyInput {
  readonly header: ApplyHeader
  readonly tree: SourceTree
}

/** Reads the directory, or the files that a saved plan contains. */
async function readRequest(path: string, options: Options, context: Context): Promise<ApplyInput> {
  const { namespace } = context
  const common = runHeader(context, options)
  if (!(await isPlanFile(path))) {
    const own = {
      ...(await sourceHeader(context, path, options)),
      ...(await directoryHeader(path, options, context.notify)),
    }
    return { header: exact<ApplyHeader>()({ ...own, ...common }), tree: await readDirectory(path, context.output) }
  }
  if (options.source !== undefined || options.takeover || options.release.length > 0 || options.now)
    throw invalidArgument('a plan has its --source, --takeover, --release and --now: make it with those')
  const { header, tree } = await readPlanFile(path)
  if (header.namespace !== namespace) throw invalidArgument(`the plan is for --namespace ${header.namespace}`)
  // The plan already showed the type changes.
  return {
    header: exact<ApplyHeader>()({
      ...answered(header),
      author: isCommitId(header.gitCommit ?? '') ? commitAuthor(header.author ?? '') : await authorOf(),
      ...common,
      refuseTypeChanges: false,
    }),
    tree,
  }
}

/** Sends the apply. If the keeper refuses a change of type and the user confirms it, sends the apply again. */
async function publish(
  context: Context,
  first: ApplyHeader,
  tree: SourceTree,
  path: string,
): Promise<PublishResult__Output> {
  const { reply: result, header } = await applyAnswering(context, first, tree, path)
  if (result.status?.code !== 'E_TYPE_CHANGED' || !(await isAccepted(context, result.status.message, path)))
    return result
  return sendApply(context, { ...header, refuseTypeChanges: false }, tree)
}

/** A wait for unchanged files follows the live values, so it also passes if one was undone meanwhile. Throws E_HELD in that case. */
async function checkStillLive(
  context: Context,
  { header, tree }: ApplyInput,
  before: PublishResult__Output,
): Promise<number> {
  if (!(await hasHolds(context))) return ExitCode.done
  const { differing } = await sendApply(context, { ...header, dryRun: true }, tree)
  const names = differing.filter((name) => !before.differing.includes(name))
  if (names.length === 0) return ExitCode.done
  throw new KeeperError('E_HELD', `the files are no longer live: ${briefList(names)} changed during the wait`, {
    names,
  })
}

async function isAccepted({ output }: Context, message: string, path: string): Promise<boolean> {
  if (!output.terminal || process.stdin.isTTY !== true) return false
  output.line([message, `no schema says which is right (\`keeper schema init ${path}\` writes one to review)`])
  return confirmed('publish it anyway?', false)
}
