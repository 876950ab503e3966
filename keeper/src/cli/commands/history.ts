import type {
  ChangeSetsResponse__Output,
  ChangeVerdict__Output,
  ConfigDelta__Output,
  PublishResult__Output,
  RollbackRequest,
  SecretChange__Output,
} from '@keeper/proto'
import { Command } from 'commander'
import { briefList } from '../../base/brief-list.js'
import { asKeeperError, invalidArgument } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { authorOf } from '../../client/git/author.js'
import { storedName } from '../../client/stored-name.js'
import { verdictWord } from '../../client/verdict-text.js'
import { approvalText } from '../../model/history.js'
import { type Context, withContext } from '../context.js'
import { COUNT_MAX, parseRevision, parseWhole } from '../input/arguments.js'
import { type GuardOptions, guardOption, maxAffectedOf } from '../input/guarded.js'
import { parseSpread, parseWait, type WaitOptions, waitAndSpreadOptions } from '../input/waiting.js'
import { changeLines, plainLines, wholeDiffCommand } from '../output/diff-view.js'
import type { Output } from '../output/output.js'
import { plain } from '../output/plain.js'
import { printPublished } from '../output/published.js'
import { secretText } from '../output/secret-change.js'
import { staleJson, warnIfStale } from '../output/stale.js'
import { RevisionUsage } from '../profile/revision-usage.js'
import { heldLine } from '../undoing.js'
import { waitForPublished } from '../waiting/change.js'

interface HistoryOptions {
  limit: string
  diff?: boolean
  changesets?: boolean
}

export function historyCommand(): Command {
  return new Command('history')
    .description('List the revisions of a config, the changes of a secret, or all change sets, newest first')
    .argument('[name]', 'a config, such as push/room, or a secret')
    .option('--limit <n>', 'the maximum number of rows', '20')
    .option('--diff', 'show what each one changed')
    .option('--changesets', 'list the change sets of all configs')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper history push/room\n  keeper history push/room --limit 3 --diff\n  keeper history --changesets --output json',
    )
    .action(
      withContext<HistoryOptions, [string | undefined]>(
        async (context, [given], options) => {
          const name = given && (await storedName(context, given))
          const { diff = false, changesets = false } = options
          const limit = parseWhole('--limit', options.limit, 0, COUNT_MAX)
          if (changesets === (name !== undefined)) throw invalidArgument('give the name of a config, or --changesets')
          const what = { namespace: context.namespace, limit, diff }
          if (name === undefined) printChangeSets(context.output, await fetchChangeSets(context, what))
          else
            await listRevisions(context, { ...what, name }).catch((error) =>
              listSecret(context, { ...what, name }, error),
            )
        },
        { atSites: { heading: 'HISTORY', rankOf: (row) => -Date.parse(row.get('TIME') ?? '') } },
      ),
    )
}

interface Listing {
  readonly namespace: string
  readonly limit: number
  readonly diff: boolean
}

async function listRevisions(context: Context, request: Listing & { readonly name: string }): Promise<void> {
  const { client, output } = context
  const { entries, oldSinceMs } = await client.call('configs', 'History', { ...request, orOld: true })
  warnIfStale(output, oldSinceMs)
  const used = await RevisionUsage.of(context, request.name)
  if (output.json) {
    for (const entry of entries) {
      const usage = used.json(entry.revision, entry === entries[0])
      output.value({ ...(plain(entry) as object), ...usage, ...staleJson(oldSinceMs) })
    }
    return
  }
  const rows = entries.flatMap((entry) => {
    const { revision, secretChanges } = entry
    const ofSecrets = secretChanges.map((change) => ({
      cells: [...cellsOf(change, secretText(change), change.reason), ...used.cells(change.revision)],
      below: [],
    }))
    // The rollout of a secret writes a revision of its own, which has no other change.
    if (secretChanges.some((change) => change.revision === revision)) return ofSecrets
    const action = entry.removed ? 'removed' : entry.action
    const cells = cellsOf({ ...entry, action }, entry.source, reasonText(entry))
    const rest = wholeDiffCommand(request.name, entry.fromRevision, revision)
    const below = request.diff ? plainLines(changeLines(output, entry, rest), 4) : []
    return [...ofSecrets, { cells: [...cells, ...used.cells(revision)], below }]
  })
  const shown = rows.slice(0, request.limit || undefined)
  const head = ['REVISION', 'TIME', 'ACTION', 'AUTHOR', 'SOURCE', 'CHANGE SET', 'VERDICT', 'REASON', ...used.head]
  const empty = `${request.name} has no history`
  output.table({ head, rows: shown.map(({ cells }) => cells), empty, below: shown.map(({ below }) => below) })
  output.line(used.linesBelow(request.name, entries))
}

const verdictCell = (verdict: ChangeVerdict__Output | null): string => (verdict ? verdictWord(verdict) : '-')

const cellsOf = (
  { revision, wallMs, action, author, changeSet, verdict }: Omit<SecretChange__Output, 'name' | 'version'>,
  source: string,
  reason: string,
): string[] => [
  `r${revision}`,
  new Date(Number(wallMs)).toISOString(),
  action,
  author,
  source,
  changeSet,
  verdictCell(verdict),
  reason,
]

/** Lists the changes of the secret `name`. Throws `ofConfig`, the error of that name as a config, if it has none. */
async function listSecret(
  context: Context,
  { name, ...request }: Listing & { readonly name: string },
  ofConfig: unknown,
): Promise<void> {
  if (!['E_NOT_FOUND', 'E_PERMISSION'].includes(asKeeperError(ofConfig).code)) throw ofConfig
  const all = await fetchChangeSets(context, { ...request, limit: limits.undoChangeSetsMax, diff: false }).catch(
    () => undefined,
  )
  const sets = all?.sets.filter(({ secret }) => secret?.name === name) ?? []
  if (!all || sets.length === 0) throw ofConfig
  printChangeSets(context.output, { ...all, sets: sets.slice(0, request.limit || undefined) })
}

const fetchChangeSets = ({ client }: Context, request: Listing): Promise<ChangeSetsResponse__Output> =>
  client.call('control', 'ChangeSets', { ...request, orOld: true })

function printChangeSets(output: Output, { sets, oldSinceMs }: ChangeSetsResponse__Output): void {
  warnIfStale(output, oldSinceMs)
  if (output.json) {
    for (const set of sets) output.value({ ...(plain(set) as object), ...staleJson(oldSinceMs) })
    return
  }
  const rows = sets.map((set) => [
    set.id,
    `r${set.revision}`,
    new Date(Number(set.wallMs)).toISOString(),
    set.action,
    set.author,
    set.source,
    set.secret ? secretText(set.secret) : briefList([...set.names, ...set.removed.map((name) => `-${name}`)], 3),
    verdictCell(set.verdict),
    reasonText(set),
  ])
  const head = ['CHANGE SET', 'REVISION', 'TIME', 'ACTION', 'AUTHOR', 'SOURCE', 'CONFIGS', 'VERDICT', 'REASON']
  const below = sets.map(({ deltas, revision }) => deltas.flatMap((delta) => deltaLines(output, delta, revision)))
  output.table({ head, rows, empty: 'no change sets yet: keeper apply DIR', below })
}

/** `push/room/max 1 → 2` for each changed value, or else the name of the config and its diff below. */
function deltaLines(output: Output, delta: ConfigDelta__Output, revision: string): string[] {
  const { name, kind, diff, fromRevision } = delta
  const lines = changeLines(output, delta, wholeDiffCommand(name, fromRevision, revision))
  const hasOnlyValues = !diff || diff.parts.every((part) => part.kind === 'value' && part.overlays.length === 0)
  if (kind === 'changed' && hasOnlyValues && lines.length > 0 && lines.every(({ role }) => role === 'change'))
    return lines.map(({ text }) => `    ${name}${text}`)
  return [`    ${name} ${kind}`, ...plainLines(lines, 6)]
}

const reasonText = (set: Record<'reason' | 'approvedBy' | 'approvedReason', string>): string =>
  [set.reason, set.approvedBy && approvalText(set.approvedBy, set.approvedReason)].filter(Boolean).join(' · ')

interface RollbackOptions extends WaitOptions, GuardOptions {
  to: string
  reason: string
  dryRun?: boolean
}

export function rollbackCommand(): Command {
  const command = new Command('rollback')
    .description(
      'Make an earlier revision of a config live again, and hold the config so that its source cannot overwrite it',
    )
    .argument('<name>', 'a config, such as push/room')
    .requiredOption('--to <rev>', 'a revision (7) or steps back (~1)')
  return guardOption(waitAndSpreadOptions(command))
    .option('--reason <text>', 'the reason, shown in `keeper history`', '')
    .option('--dry-run', 'show what would change, and whether it would need approval; change nothing')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper rollback push/room --to 4 --reason "too many connections"\n  keeper rollback push/room --to ~1 --wait\n  keeper release push/room    # let the next apply publish its files',
    )
    .action(
      withContext<RollbackOptions, [string]>(async (context, [name], options) => {
        const wait = parseWait(options, context.output)
        const result = await sendRollback(context, await storedName(context, name), options)
        const code = printPublished(context.output, result)
        if (result.changed && !context.output.json) context.output.error(heldLine([name]))
        if (code !== 0 || !wait || !result.changed) return code
        return waitForPublished(context, result, wait)
      }),
    )
}

async function sendRollback(context: Context, name: string, options: RollbackOptions): Promise<PublishResult__Output> {
  const { reason, dryRun = false } = options
  const { client, namespace } = context
  const target = await resolveRevision(context, name, parseRevision(options.to))
  const by = { author: await authorOf(), reason }
  const rollback = { name, namespace, ...target, ...by, spreadMs: parseSpread(options) }
  const maxAffected = maxAffectedOf(options)
  if (maxAffected !== undefined) return client.call('changes', 'GuardedRollback', { rollback, maxAffected, dryRun })
  return dryRun ? client.call('changes', 'PlanRollback', rollback) : client.call('configs', 'Rollback', rollback)
}

/** Resolves `~n` to a revision first, so that a retried request does not go back further. */
async function resolveRevision(
  { client, namespace }: Context,
  name: string,
  { revision: toRevision = 0, stepsBack = 0 }: ReturnType<typeof parseRevision>,
): Promise<Pick<RollbackRequest, 'toRevision' | 'stepsBack'>> {
  if (stepsBack === 0) return { toRevision }
  const request = { name, namespace, limit: stepsBack + 1 }
  const { entries } = await client.call('configs', 'History', request)
  const found = entries[stepsBack]
  // If the history is too short, the keeper gets the steps and reports the error.
  return found ? { toRevision: found.revision } : { stepsBack }
}
