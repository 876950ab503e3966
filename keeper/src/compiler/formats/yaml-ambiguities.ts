/** Unquoted values that YAML 1.2 reads differently from YAML 1.1 (Spring, PyYAML) or the author's intent. */

import { doubt, type Issue } from '../text/finding.js'
import { type Json, steps } from '../text/json.js'

/** An unquoted scalar that may be meant as its text or as another type. */
export interface Literal {
  readonly text: string
  /** What YAML 1.2 makes of it. */
  readonly value: Json
  readonly offset: number
  /** The pointer where it is written. */
  readonly origin: string
  /** The pointer where it arrives. Aliases and merge keys give one scalar several. */
  readonly pointer: string
}

/** What a literal is, if it is no text. */
export interface LiteralReading {
  readonly types: readonly string[]
  /** Undefined if readers disagree on it. */
  readonly value: Json | undefined
  /** For a literal that no schema decides. Undefined if every reader gives the value that is meant. */
  readonly issue: (() => Issue) | undefined
}

const booleanWord = /^(?:yes|no|on|off)$/i
const olderNumber = /^[-+]?(?:\d+_[\d_]+(?:\.[\d_]*)?|0b[01_]+|0x[\da-fA-F_]+|[1-9]\d*(?::[0-5]?\d)+(?:\.\d*)?)$/
/** A code looks like an id with leading zeros, a phone number, or a hash such as `12e345`. */
const code = /^(?:[-+]?0\d.*|\+\d{7,}|\d{2,}e\d+|\de\d{2,})$/i
const versionKey =
  /(?:[Vv]ersion|VERSION)[^/]*$|(?:(?<![A-Za-z])(?:tag|release|ver|rev(?:ision)?|build|branch|python|go|php|ruby|node|java)|Tag|Release|TAG|RELEASE)s?$/
const numberTypes = ['integer', 'number']

/** True for a text that is a boolean or a number in YAML 1.1. */
export const hasOlderType = (text: string): boolean =>
  text.length <= 40 && (booleanWord.test(text) || olderNumber.test(text))

/** True for a string like `port:80`, which was probably meant as a key and a value. */
export const lacksSpace = (text: string): boolean => /^[A-Za-z_][\w-]*[:：](?!\/\/)[^ ]/.test(text)
export const lacksSpaceAdvice = 'this is one text: quote it, unless a plain space is missing after the colon'

/** The octal value of digits after a zero, if it differs from the decimal value. */
export const octalOf = (text: string): number | undefined =>
  /^[-+]?0+[1-7][0-7]{1,16}$/.test(text) ? Number.parseInt(text, 8) : undefined

export function readingOf({ text, value, offset, origin, pointer }: Literal): LiteralReading {
  const issue =
    (why: string, ...meant: Json[]) =>
    (): Issue => {
      const key = /\/\d+$/.test(origin) ? '' : `${steps(origin).at(-1)}: `
      const lines = [...meant, `"${text}"`].map((one) => `\`${key}${one}\``)
      const message = `${text} ${why}: write ${lines.join(' or ')}`
      return doubt('reading', { rule: 'yaml/ambiguous', offset, pointer, message })
    }
  if (lacksSpace(text)) {
    const slip = () => doubt('slip', { rule: 'yaml/space', offset, pointer, message: lacksSpaceAdvice })
    return { types: ['object'], value: undefined, issue: slip }
  }
  if (booleanWord.test(text)) {
    const flag = /^(?:yes|on)$/i.test(text)
    return { types: ['boolean'], value: flag, issue: issue('is a text in YAML 1.2, and a boolean in YAML 1.1', flag) }
  }
  const digits = text.replaceAll('_', '')
  const octal = octalOf(digits)
  if (octal !== undefined) {
    const why = 'is an octal number for some readers, and a decimal one for others'
    return { types: numberTypes, value: undefined, issue: issue(why, octal, Number(digits)) }
  }
  if (typeof value === 'string') {
    const meant = Math.abs(Number(digits)) <= Number.MAX_SAFE_INTEGER ? [Number(digits)] : []
    const why = 'is a text in YAML 1.2, and a number in YAML 1.1'
    return { types: numberTypes, value: meant[0], issue: issue(why, ...meant) }
  }
  const isVersion = /\.\d*0$/.test(text) && versionKey.test(pointer.replace(/\/\d+$/, ''))
  const isDoubtful = isVersion || code.test(text)
  return { types: numberTypes, value, issue: isDoubtful ? issue(`would become the number ${value}`, value) : undefined }
}
