/** Turns the output of a failed check into a reason without secrets. Agents and `keeper exec` share it. */

import type { FedConfigs } from '@keeper/sdk'
import type { Refusal } from '../files/check.js'
import { limits } from '../limits.js'
import { MASK } from './mask.js'
import { withFormer } from './secrets.js'

const textsIn = (value: unknown): string[] =>
  typeof value === 'string' ? [value] : Object.values(value instanceof Object ? value : {}).flatMap(textsIn)

/**
 * Only the keepers know which part of a value is secret, and a check may quote any part of a file. So this masks every
 * piece of the output that occurs in a string of a config with secrets, whether plain or encoded as JSON, URL or base64.
 */
export class CheckReasons {
  #texts: readonly string[] = []

  /** Learns the strings of these configs. Earlier ones stay, because a check may quote what the program still runs. */
  learn(configs: FedConfigs): void {
    const given = Object.values(configs).flatMap(({ value, isSecret }) => (isSecret ? textsIn(value) : []))
    this.#texts = withFormer(this.#texts, given)
  }

  of({ how, output }: Refusal): string {
    const texts = this.#texts.flatMap((text) => [
      text,
      JSON.stringify(text).slice(1, -1),
      urlForm(text),
      Buffer.from(text).toString('base64'),
    ])
    const [head = '', tail] = output.map((part) => masked(part, texts))
    // Truncation may leave a piece of a secret that is too short to be found, so a margin is dropped.
    const margin = limits.secretPieceChars - 1
    const shown = tail === undefined ? head : `${head.slice(0, -margin)} … ${tail.slice(margin)}`
    return [how, shown.replace(/[\s\p{Cc}]+/gu, ' ').trim()].filter(Boolean).join(': ')
  }
}

/** URL-encodes text. It goes through UTF-8 first, because `encodeURIComponent` throws on a lone surrogate. */
const urlForm = (text: string): string => encodeURIComponent(Buffer.from(text).toString())

/** Replaces with `***` each run of `output` that also occurs in one of `texts` (see `limits.secretPieceChars`). */
function masked(output: string, texts: readonly string[]): string {
  const size = limits.secretPieceChars
  const hidden = new Array<boolean>(output.length).fill(false)
  const offsets = new Map<string, number[]>()
  for (let at = 0; at + size <= output.length; at++) {
    const piece = output.slice(at, at + size)
    offsets.set(piece, [...(offsets.get(piece) ?? []), at])
  }
  for (const text of texts)
    for (let from = 0; from + size <= text.length; from++) {
      const piece = text.slice(from, from + size)
      for (const at of offsets.get(piece) ?? []) hidden.fill(true, at, at + size)
      offsets.delete(piece)
    }
  // The word may be a former secret that only the keepers know. They would not recognise the rest of it.
  for (const { index, 0: word } of output.matchAll(/[^\s"']+/g))
    if (hidden.slice(index, index + word.length).includes(true)) hidden.fill(true, index, index + word.length)
  // A text shorter than one piece is masked only where it is a whole word.
  for (const text of texts.filter(({ length }) => length > 0 && length < size))
    for (let at = output.indexOf(text); at >= 0; at = output.indexOf(text, at + 1))
      if (!/\w/.test(output.charAt(at - 1) + output.charAt(at + text.length))) hidden.fill(true, at, at + text.length)
  return hidden.map((isHidden, at) => (isHidden ? (hidden[at - 1] ? '' : MASK) : output[at])).join('')
}
