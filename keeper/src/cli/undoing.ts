/** What `keeper undo` asks and prints, at one site and at several. */

import type { ChangeSetView__Output, PublishResult__Output } from '@keeper/proto'
import { briefList } from '../base/brief-list.js'
import { ExitCode } from '../base/errors.js'
import { oneLine } from '../base/one-line.js'
import type { WaitGoal } from '../client/following.js'
import { namesOf, sendUndo, stayingOf, type UndoTarget } from '../client/undoing.js'
import { confirmed } from './input/confirm.js'
import { type GuardOptions, maxAffectedOf } from './input/guarded.js'
import { parseSpread, type WaitOptions } from './input/waiting.js'
import type { Output } from './output/output.js'
import { printPublished } from './output/published.js'
import type { Context } from './types.js'
import { waitForPublished } from './waiting/change.js'

export interface UndoOptions extends WaitOptions, GuardOptions {
  reason: string
  dryRun?: boolean
  yes?: boolean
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
  /** If set, the undo is refused even with `--yes`. This command undoes the older change by its id or revision. */
  readonly instead?: string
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

/** For an undo after an automatic take-back. `command` names the change that it would hit. */
export const takenBackDoubt = (change: ChangeSetView__Output | null, command: string): UndoDoubt => ({
  text: `The ${change ? changeText(change) : 'newest change'} has gone back already.`,
  stopsScripts: true,
  instead: command,
})

/** Names the change, and asks if there is a doubt. Resolves with false if the undo must not happen. */
export async function confirmUndo(
  output: Output,
  change: string,
  doubt: UndoDoubt | undefined,
  { yes, dryRun }: UndoOptions,
): Promise<boolean> {
  if (doubt?.instead) {
    output.error(`${doubt.text} Nothing was changed. \`${doubt.instead}\` takes back ${change}`)
    return false
  }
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
  target: UndoTarget,
  options: UndoOptions,
  wait: WaitGoal | undefined,
): Promise<number> {
  const { output } = context
  const { reason, dryRun = false } = options
  const how = { reason, dryRun, spreadMs: parseSpread(options), maxAffected: maxAffectedOf(options) }
  const result = await sendUndo(context, target, how)
  const staying = stayingOf(target, result)
  const code = printPublished(output, result, '', staying.length > 0 ? { staying } : {})
  if (!output.json) output.line(afterLines(target, result, staying, output.siteOption))
  if (code !== ExitCode.done || !wait || !result.changed) return code
  return waitForPublished(context, result, wait)
}

export const heldLine = (names: readonly string[]): string =>
  `held: ${names.join(', ')}; a hold ends when the files are corrected, or with \`keeper release NAME\``

function afterLines(
  { set }: UndoTarget,
  { changed, deltas, secret }: PublishResult__Output,
  staying: readonly string[],
  siteOption: string,
): string[] {
  const held = changed && !secret ? deltas.map(({ name }) => name) : []
  const rest = `r${set.revision} also changed these, which stay: ${staying.join(', ')}; \`keeper undo r${set.revision}${siteOption}\` takes them back`
  return [...(held.length > 0 ? [heldLine(held)] : []), ...(staying.length > 0 ? [rest] : [])]
}
