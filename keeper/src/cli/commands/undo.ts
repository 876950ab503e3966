import type {
  ChangeSetView__Output,
  FindChangeSetRequest,
  FoundChangeSet__Output,
  PublishResult__Output,
} from '@keeper/proto'
import { Command } from 'commander'
import { briefList } from '../../base/brief-list.js'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import { roleFileName } from '../../model/role.js'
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
      '\nExamples:\n  keeper undo push/room --reason "rooms refuse it" --wait\n  keeper undo                       # the newest change set\n  keeper undo redis/password        # the value of a secret before its last change\n  keeper undo r12 --dry-run --max-affected 10%\n  keeper history push/room          # lists the change sets of a config\n  keeper release push/room          # let its source change it again',
    )
    .action(
      withContext<Options, [string | undefined]>(async (context, [what = ''], options) => {
        const { output } = context
        const wait = parseWait(options, output)
        const target = await resolveTarget(context, await storedName(context, what), options)
        if (target === undefined) return ExitCode.failed
        const result = await sendUndo(context, target, options)
        const staying = stayingOf(target, result)
        const code = printPublished(output, result, '', staying.length > 0 ? { staying } : {})
        if (!output.json) output.line(afterLines(target, result, staying))
        if (code !== ExitCode.done || !wait || !result.changed) return code
        return waitForPublished(context, result, wait)
      }),
    )
}

/** The configs of the change set that the undo of a name leaves as they are. */
function stayingOf({ set, only }: Target, { deltas }: PublishResult__Output): string[] {
  if (!set || only === undefined || set.secret) return []
  const undone = new Set(deltas.map(({ name }) => name))
  return namesOf(set).filter((name) => !undone.has(name))
}

function afterLines(
  { set }: Target,
  { changed, deltas, secret }: PublishResult__Output,
  staying: readonly string[],
): string[] {
  const held = changed && !secret ? deltas.map(({ name }) => name) : []
  const rest = `r${set?.revision} also changed these, which stay: ${staying.join(', ')}; \`keeper undo r${set?.revision}\` takes them back`
  return [
    ...(held.length > 0
      ? [`held: ${held.join(', ')}; a hold ends when the files say what is live, or with \`keeper release NAME\``]
      : []),
    ...(staying.length > 0 ? [rest] : []),
  ]
}

const namesOf = ({ names, removed }: ChangeSetView__Output): string[] => [...names, ...removed]

/** What to undo. `set` is absent if the keeper is too old to find it in advance. */
interface Target {
  readonly changeSet: string
  readonly set?: ChangeSetView__Output
  /** The config, role or secret that the user named. */
  readonly only?: string
}

/** Resolves the argument to a change set id, so that a retried request undoes the same one. Undefined if the user declines. */
async function resolveTarget(
  { client, namespace, output }: Context,
  what: string,
  { dryRun = false, yes }: Options,
): Promise<Target | undefined> {
  const { set, afterUndo, afterRevert } = await findChangeSet(client, { namespace, changeSet: what })
  if (!set) return { changeSet: what }
  const isName = !set.id.startsWith(what) && !/^r\d+$/.test(what)
  const target = { changeSet: set.id, set, ...(isName && { only: what }) }
  // Only a bare `keeper undo` that directly follows another undo needs a confirmation.
  if (what !== '' || !afterUndo) return target
  const names = set.secret ? [set.secret.name] : namesOf(set)
  const some = names.length > 3 ? `${names.slice(0, 3).join(', ')} and ${names.length - 3} more` : names.join(', ')
  const why = set.reason === '' ? '' : ` (${oneLine(set.reason)})`
  const change = `r${set.revision}, too: ${set.action} of ${some} by ${set.author}${why}`
  const newest = afterRevert
    ? 'The keepers have taken the newest change back already.'
    : 'The newest change is an undo already.'
  if (process.stdin.isTTY && !yes && !dryRun)
    return (await confirmed(`${newest} Take back ${change}?`, yes)) ? target : undefined
  // A script that undoes after a failed `--wait` means the change that has gone back, and not the one before it.
  if (afterRevert && !yes && !dryRun) {
    output.error(`${newest} Nothing was changed. --yes takes back ${change}`)
    return undefined
  }
  output.error(`${newest} ${dryRun ? 'This would take' : 'Taking'} back ${change}`)
  return target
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
    if (isUnsupported(error)) return {}
    throw error
  }
}

/** Sends the undo. A name and `--max-affected` use separate RPCs, because an older keeper would ignore a field. */
async function sendUndo(
  { client, namespace }: Context,
  { changeSet, set, only }: Target,
  options: Options,
): Promise<PublishResult__Output> {
  const { reason, dryRun = false } = options
  const undo = { namespace, changeSet, author: await authorOf(), reason, spreadMs: parseSpread(options) }
  const maxAffected = maxAffectedOf(options)
  if (set && only !== undefined) {
    try {
      return await client.call('changes', 'UndoPart', { undo, maxAffected: maxAffected ?? 0, dryRun, name: only })
    } catch (error) {
      if (!isUnsupported(error)) throw error
      requireAlone(set, only)
    }
  }
  if (maxAffected === undefined) return client.call('changes', dryRun ? 'PlanUndo' : 'Undo', undo)
  return client.call('changes', 'GuardedUndo', { undo, maxAffected, dryRun })
}

const isUnsupported = (error: unknown): boolean => error instanceof KeeperError && error.code === 'E_UNSUPPORTED'

/** Throws E_UNSUPPORTED if the change set has other configs, because a keeper of 0.12.0 would take them back too. */
function requireAlone(set: ChangeSetView__Output, name: string): void {
  const others = namesOf(set).filter((one) => one !== name && one !== roleFileName(name))
  if (others.length === 0) return
  const message = `this keeper undoes only whole change sets, and r${set.revision} also changed ${briefList(others)}: run \`keeper undo r${set.revision}\`, or \`keeper rollback ${name} --to ~1\``
  throw new KeeperError('E_UNSUPPORTED', message)
}
