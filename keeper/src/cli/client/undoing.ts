/** Finds a change set, undoes it, and prints the result. */

import type {
  ChangeSetView__Output,
  FindChangeSetRequest,
  FoundChangeSet__Output,
  PublishResult__Output,
} from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { ExitCode } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import { authorOf } from '../input/author.js'
import { confirmed } from '../input/confirm.js'
import { type GuardOptions, maxAffectedOf } from '../input/guarded.js'
import type { Output } from '../output/output.js'
import { printPublished } from '../output/published.js'
import type { Context } from './types.js'
import { parseSpread, type Wait, type WaitOptions } from './waiting.js'
import { waitForPublished } from './waiting-for-rollout.js'

export interface UndoOptions extends WaitOptions, GuardOptions {
  reason: string
  dryRun?: boolean
  yes?: boolean
}

/** What to undo. */
export interface Target {
  readonly set: ChangeSetView__Output
  /** The config, role or secret that the user named. */
  readonly only?: string
}

export const isRevision = (text: string): boolean => /^r\d+$/.test(text)

/** The target for a change set that the user's `what` has selected. */
export function targetOf(set: ChangeSetView__Output, what: string): Target {
  const isName = !set.id.startsWith(what) && !isRevision(what)
  return { set, ...(isName && { only: what }) }
}

/** `apply of push/room by ops (more rooms)` */
export function changeText(set: ChangeSetView__Output): string {
  const names = set.secret ? [set.secret.name] : namesOf(set)
  return `${set.action} of ${briefList(names, 3)} by ${set.author}${set.reason && ` (${oneLine(set.reason)})`}`
}

/** Why the user may mean another change than the one that an undo would take back. */
export interface UndoDoubt {
  readonly text: string
  /** Without a terminal, the undo then needs `--yes`. Otherwise it goes on with a note. */
  readonly stopsScripts: boolean
}

export const AFTER_UNDO = 'The newest change is an undo already.'

const REVERTED_AGAIN = 'bring a reverted change to all processes at once'
export const revertDoubt: UndoDoubt = { text: `This would ${REVERTED_AGAIN}.`, stopsScripts: true }

/** For an undo that would take `instead` back. */
export function wentBackDoubt(change: ChangeSetView__Output, instead: ChangeSetView__Output): UndoDoubt {
  const further = instead.isRevert ? REVERTED_AGAIN : 'take an older change back'
  const effect = change.undoneBy === instead.id ? 'bring it to all processes at once' : further
  return { text: `The ${changeText(change)} has gone back already, so this would ${effect}.`, stopsScripts: true }
}

/** Names the change, and asks if there is a doubt. Resolves with false if the undo must not happen. */
export async function confirmUndo(
  output: Output,
  change: string,
  doubt: UndoDoubt | undefined,
  { yes, dryRun }: UndoOptions,
): Promise<boolean> {
  const needsAnswer = doubt && !yes && !dryRun
  if (needsAnswer && process.stdin.isTTY) return await confirmed(`${doubt.text} Take back ${change}?`, false)
  if (needsAnswer && doubt.stopsScripts) {
    output.error(`${doubt.text} Nothing was changed. --yes takes back ${change}`)
    return false
  }
  output.error(`${doubt ? `${doubt.text} ` : ''}${dryRun ? 'This would take' : 'Taking'} back ${change}`)
  return true
}

/** Returns the exit code. */
export async function undoTarget(
  context: Context,
  target: Target,
  options: UndoOptions,
  wait: Wait | undefined,
): Promise<number> {
  const { output } = context
  const result = await sendUndo(context, target, options)
  const staying = stayingOf(target, result)
  const code = printPublished(output, result, '', staying.length > 0 ? { staying } : {})
  if (!output.json) output.line(afterLines(target, result, staying, output.siteOption))
  if (code !== ExitCode.done || !wait || !result.changed) return code
  return waitForPublished(context, result, wait)
}

/** The configs of the change set that the undo of a name leaves as they are. */
function stayingOf({ set, only }: Target, { deltas }: PublishResult__Output): string[] {
  if (only === undefined || set.secret) return []
  const undone = new Set(deltas.map(({ name }) => name))
  return namesOf(set).filter((name) => !undone.has(name))
}

function afterLines(
  { set }: Target,
  { changed, deltas, secret }: PublishResult__Output,
  staying: readonly string[],
  siteOption: string,
): string[] {
  const held = changed && !secret ? deltas.map(({ name }) => name) : []
  const rest = `r${set.revision} also changed these, which stay: ${staying.join(', ')}; \`keeper undo r${set.revision}${siteOption}\` takes them back`
  return [
    ...(held.length > 0
      ? [`held: ${held.join(', ')}; a hold ends when the files say what is live, or with \`keeper release NAME\``]
      : []),
    ...(staying.length > 0 ? [rest] : []),
  ]
}

export const namesOf = ({ names, removed }: ChangeSetView__Output): string[] => [...names, ...removed]

export type FoundChangeSet = FoundChangeSet__Output & Pick<Target, 'set'>

/** Asks the keeper which change set is meant. Rejects with E_NOT_FOUND. */
export const findChangeSet = async (
  client: Context['client'],
  request: FindChangeSetRequest,
): Promise<FoundChangeSet> =>
  (await client.call('changes', 'FindChangeSet', { ...request, author: await authorOf() })) as FoundChangeSet

async function sendUndo(
  { client, namespace }: Context,
  { set, only }: Target,
  options: UndoOptions,
): Promise<PublishResult__Output> {
  const { reason, dryRun = false } = options
  const undo = { namespace, changeSet: set.id, author: await authorOf(), reason, spreadMs: parseSpread(options) }
  const maxAffected = maxAffectedOf(options)
  if (only !== undefined)
    return client.call('changes', 'UndoPart', { undo, maxAffected: maxAffected ?? 0, dryRun, name: only })
  if (maxAffected === undefined) return client.call('changes', dryRun ? 'PlanUndo' : 'Undo', undo)
  return client.call('changes', 'GuardedUndo', { undo, maxAffected, dryRun })
}
