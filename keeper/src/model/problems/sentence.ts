/** The form of a problem's wording: sentences as data, which the console translates and links. */

import type { Problem, ProblemKind } from '../records/problem.js'

/** An argument of a phrase. The console links configs and processes. */
export type PhrasePart =
  | string
  | number
  | { readonly name: string }
  | { readonly config: string }
  | { readonly processes: readonly string[]; readonly count: number }

/** A phrase with placeholders `{0}`, `{1}`. In "singular|plural", the first argument selects the form. */
export type Sentence = readonly [phrase: string, ...parts: PhrasePart[]]

export interface ProblemText {
  readonly title: Sentence
  readonly detail: readonly Sentence[]
  readonly advice: readonly Sentence[]
  /** The first command to run, as its arguments. */
  readonly command?: readonly string[]
}

export type ProblemTexts = Readonly<Record<ProblemKind, (problem: Problem) => ProblemText>>

/** Picks the singular or plural form of a phrase, and returns its pieces with `parts` in place of `{0}`, `{1}`. */
export function filled<Shown>(phrase: string, isOne: boolean, parts: readonly Shown[]): (string | Shown)[] {
  const [one = '', many = one] = phrase.split('|')
  return (isOne ? one : many).split(/\{(\d)\}/).map((piece, at) => (at % 2 ? (parts[Number(piece)] as Shown) : piece))
}

export const instance = (path: string): string => path.slice(path.lastIndexOf('/') + 1)
export const verbatim = (text: string): Sentence => ['{0}', text]
