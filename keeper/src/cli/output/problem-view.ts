/** Formats the problems in `keeper status`. */

import { limits } from '../../base/limits.js'
import { oneLine } from '../../base/one-line.js'
import { shellWord } from '../../base/safe-text.js'
import type { DescribedProblem, ProblemReading } from '../../client/keeper-state.js'
import type { Sentence } from '../../model/problems/sentence.js'
import { inEnglish, problemTextOf } from '../../model/problems/texts.js'
import { instanceOf } from '../../model/process.js'
import { FAILURE, type Problem, type Suspect } from '../../model/records/problem.js'
import { ago, type Output, paint, unbroken } from './output.js'
import { cut } from './path-change.js'

/** The command that shows the whole list. In a pipe it has no further options, because scripts read that form. */
export const statusOfAll = (output: Output): string =>
  unbroken(output, `keeper status --all${output.terminal ? output.siteOption : ''}`)

export function problemLines(output: Output, { problems, notes }: ProblemReading, all: boolean): string[] {
  const shown = all ? problems : problems.slice(0, limits.consoleProblemsMax)
  const more = problems.length - shown.length
  return [
    ...shown.flatMap((problem) =>
      output.terminal ? terminalLinesOf(output, problem, notes) : linesOf(output, problem),
    ),
    ...(more > 0 ? [paint(output, 'red', `${more} more problems · ${statusOfAll(output)}`)] : []),
  ]
}

function linesOf(output: Output, problem: DescribedProblem): string[] {
  const { kind, title, sinceMs, detail, suspects, undo, advice, command } = problem
  const since = sinceMs > 0 ? ` · since ${new Date(sinceMs).toISOString()} (${ago(sinceMs, Date.now())})` : ''
  const below = [
    detail,
    ...suspects.map(
      (one, at) =>
        `before: ${changeText(one)}${one.action === FAILURE ? ` · keeper ps ${one.name}` : ''}${at === 0 && undo ? ` · keeper undo ${undo}${output.siteOption}` : ''}`,
    ),
    ...profileLines(output, problem),
    `${advice} ${commandText(output, command)}`,
  ]
  return [
    paint(output, 'red', oneLine(`${kind}: ${title}`)) + since,
    ...below.map((line) => `  ${oneLine(line).trim()}`),
  ]
}

/** A problem as a paragraph, in which its command has a line of its own. */
function terminalLinesOf(output: Output, problem: DescribedProblem, notes: ProblemReading['notes']): string[] {
  const { kind, title, sinceMs, detail, suspects, undo, advice, command } = problem
  const own = problemTextOf(problem)
  const since = sinceMs > 0 ? ` · ${unbroken(output, `began ${ago(sinceMs, Date.now())}`)}` : ''
  const run = (words: readonly string[]): string => `  ${paint(output, 'bold', commandText(output, words))}`
  const isAmong = (revisions: readonly string[] | undefined, { revision }: Suspect): boolean =>
    revisions?.includes(String(revision)) === true
  const offer = (one: Suspect): string =>
    isAmong(notes?.undoDenied, one)
      ? 'You lack the permission undo. To take that change back, ask someone to run:'
      : 'To take that change back:'
  const below = [
    ...sentenceLines(output, detail, own.detail),
    ...suspects.flatMap((one, at) => [
      `suspect: ${changeText({ ...one, reason: one.reason && `“${one.reason}”` })}`,
      ...(one.action === FAILURE ? [run(['keeper', 'ps', one.name])] : []),
      ...(isAmong(notes?.undone, one) ? ['That change is taken back already.'] : []),
      ...(at === 0 && undo ? [offer(one), run(['keeper', 'undo', undo])] : []),
    ]),
    ...profileLines(output, problem),
    ...sentenceLines(output, advice, own.advice),
    ...(command.length > 0 ? [run(command)] : []),
  ]
  return [paint(output, 'red', oneLine(`${kind}: ${title}`)) + since, ...below.map((line) => `  ${line}`), '']
}

/**
 * A line for each sentence, because a quoted reason ends without a stop. A keeper of another release may word the
 * problem differently. Its text then stays as it was sent.
 */
function sentenceLines(output: Output, sent: string, sentences: readonly Sentence[]): string[] {
  const lineOf = ([phrase, ...parts]: Sentence): string => {
    // A name within a phrase is a command or a key. A name that stands alone is a whole message.
    const kept = parts.map((part) =>
      typeof part === 'object' && 'name' in part && phrase !== '{0}' ? unbroken(output, part.name) : part,
    )
    return inEnglish([[phrase, ...kept]])
  }
  return (inEnglish(sentences) === sent ? sentences.map(lineOf) : [sent]).map(oneLine).filter((line) => line !== '')
}

const commandText = (output: Output, words: readonly string[]): string =>
  unbroken(output, words.map(shellWord).join(' ') + (words[0] === 'keeper' ? output.siteOption : ''))

function profileLines(output: Output, { profile, role }: Problem): string[] {
  if (!profile) return []
  const { state, kind, id, instance, beforeRevision, reason, others = [] } = profile
  const what = kind === 'heap' ? 'heap profile' : 'profile'
  if (state !== 'taken') return [state === 'pending' ? `${what}: being taken` : `no ${what}: ${reason}`]
  const command = ['keeper', 'profile', role, '--id', id, ...(beforeRevision ? ['--before', `r${beforeRevision}`] : [])]
  // For a profile that was taken, `reason` says why no earlier profile is available for comparison.
  const alone = reason && ` (no comparison: ${reason})`
  return [
    `${what} of ${instanceOf(instance)}${alone}: ${commandText(output, command)}`,
    ...others.map(
      (one) => `its ${one.kind} profile: ${commandText(output, ['keeper', 'profile', role, '--id', one.id])}`,
    ),
  ]
}

/** Describes a suspect: a change or a failure that came before the problem, and may have caused it. */
function changeText({ revision, action, name, others, author, reason, reachedMs }: Suspect): string {
  if (action === FAILURE) return `${name}, which it discovers, failed ${ago(reachedMs, Date.now())}: ${cut(reason)}`
  const what = action === 'secret' ? `secret ${name}` : others > 0 ? `${name} and ${others} more` : name
  return `r${revision} ${what}, ${ago(reachedMs, Date.now())} by ${author.replace(/ <.*/, '')}${reason && `: ${cut(reason)}`}`
}
