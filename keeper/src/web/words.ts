/** Formats sentences and numbers in the user's language. */

import type { ComponentChildren } from 'preact'
import { filled } from '../model/problems/sentence.js'
import chinese from './chinese.json' with { type: 'json' }
import { settings } from './settings.js'

/** An English text that has a translation. */
export type Phrase = keyof typeof chinese

/** Translates a phrase and fills in `{0}`, `{1}`. In "singular|plural", the first value selects the form. */
export function sentence(phrase: Phrase, ...values: ComponentChildren[]): ComponentChildren[] {
  const shown = values.map((value) => (typeof value === 'number' ? count(value) : value))
  return filled(settings.lang === 'zh' ? (chinese[phrase] ?? phrase) : phrase, values[0] === 1, shown)
}

/** As `sentence`, for plain text. */
export const t = (phrase: Phrase, ...values: (string | number)[]): string => sentence(phrase, ...values).join('')

/** Translates the name of a state. A state without a translation stays as it is. */
export const stateWord = (state: string): string => t(state as Phrase)

const numbers = new Intl.NumberFormat('en', { maximumFractionDigits: 2 })

export const count = (value: number): string => numbers.format(value)

const withUnit = (value: number, unit: string): string =>
  `${count(Number(value.toFixed(value < 10 ? 1 : 0)))}\u00a0${unit}`

export const percent = (share: number): string => withUnit(share * 100, '%')
export const milliseconds = (ms: number): string => withUnit(ms, 'ms')
export const bytes = (value: number): string =>
  value > 0 && value < 1e5
    ? withUnit(value / 1e3, 'kB')
    : value < 1e9
      ? withUnit(value / 1e6, 'MB')
      : withUnit(value / 1e9, 'GB')
export const quoted = (text: string): string => `“${text}”`

/** Strips the e-mail address from an author: `Ann <ann@example.org>` becomes `Ann`. */
export const person = (author: string): string => author.replace(/ <\S+@\S+>/, '')

export function duration(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1_000))
  const minutes = Math.floor(seconds / 60)
  if (minutes < 1) return t('{0} s', seconds)
  if (minutes < 60) return t('{0} min', minutes)
  return minutes < 48 * 60 ? t('{0} h', Math.floor(minutes / 60)) : t('{0} d', Math.floor(minutes / (24 * 60)))
}

export const orDash = (value: number | undefined, format: (value: number) => string): string =>
  value === undefined ? '–' : format(value)
