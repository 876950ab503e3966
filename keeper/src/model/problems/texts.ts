/**
 * The wording of each kind of problem: what is wrong, and what to do. The console, `keeper status` and the timeline all
 * use it. No sentence claims that a change is the cause, or that an undo is right. The browser imports this file.
 */

import type { Problem } from '../records/problem.js'
import { clusterTexts } from './cluster-texts.js'
import { processTexts } from './process-texts.js'
import { filled, instance, type PhrasePart, type ProblemText, type ProblemTexts, type Sentence } from './sentence.js'

const problemTexts: ProblemTexts = { ...clusterTexts, ...processTexts }

/** Returns a problem's wording. An unknown kind, which a console may get during an upgrade, is worded as `unread`. */
export const problemTextOf = (problem: Problem): ProblemText =>
  (problemTexts[problem.kind] ?? problemTexts.unread)(problem)

export function partText(part: PhrasePart): string | number {
  if (typeof part !== 'object') return part
  if (!('processes' in part)) return 'name' in part ? part.name : part.config
  const shown = part.processes.slice(0, 3).map(instance)
  return shown.join(', ') + (part.count > shown.length ? ` and ${part.count - shown.length} more` : '')
}

export const inEnglish = (sentences: readonly Sentence[]): string =>
  sentences.map(([phrase, ...parts]) => filled(phrase, parts[0] === 1, parts.map(partText)).join('')).join(' ')

export interface PlainProblemText {
  readonly title: string
  readonly detail: string
  readonly advice: string
  readonly command: string[]
}

export function plainWords(problem: Problem): PlainProblemText {
  const { title, detail, advice, command = [] } = problemTextOf(problem)
  return { title: inEnglish([title]), detail: inEnglish(detail), advice: inEnglish(advice), command: [...command] }
}
