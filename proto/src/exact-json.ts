/**
 * The JSON of config values, with exact 64-bit integers. An integer beyond ±(2^53 − 1) is a bigint in memory. In a
 * value's bytes it is a bare number after a tab. The tab tells it from a double such as 1e18, which is written in plain
 * digits too. Every JSON parser skips a tab, and no string can hold one unescaped.
 */

import { randomUUID } from 'node:crypto'

type Convert = (key: string, value: unknown) => unknown

const TAB = 9
const marked = /\t(-?\d{16,19})(?![\d.eE])/g

/** Whether a value has an exact integer. The only other tabs follow the value, as the salt of its secrets. */
export function hasExactIntegers(bytes: Uint8Array): boolean {
  const tab = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).indexOf(TAB)
  return tab >= 0 && /[-\d]/.test(String.fromCharCode(bytes[tab + 1] ?? 0))
}

/** As JSON.parse, but an exact integer becomes a bigint. */
// biome-ignore lint/suspicious/noExplicitAny: it stands in for JSON.parse
export function parseExact(text: string, reviver?: Convert): any {
  if (!text.includes('\t') || text.search(marked) < 0) return JSON.parse(text, reviver)
  // A reviver does not see the tab before a number, so the digits pass as a string that no value can guess.
  const nonce = randomUUID()
  return JSON.parse(text.replace(marked, `"${nonce}$1"`), (key, value) => {
    if (typeof value === 'string' && value.startsWith(nonce)) return BigInt(value.slice(nonce.length))
    return reviver ? reviver(key, value) : value
  })
}

/** As JSON.stringify, for text that `parseExact` reads again. */
export const exactJson = (value: unknown, replacer?: Convert): string => stringify(value, '\t', replacer)

/** As JSON.stringify, for people and for files: a bigint is written as its digits alone. */
export const plainJson = (value: unknown, indent?: number): string => stringify(value, '', undefined, indent)

function stringify(value: unknown, mark: string, replacer?: Convert, indent?: number): string {
  if (typeof value === 'bigint' && !replacer) return `${mark}${value}`
  try {
    return JSON.stringify(value, replacer, indent)
  } catch {
    // It has a bigint. With any other cause, such as a cycle, the second call throws too.
    const nonce = randomUUID()
    const asString: Convert = (key, part) => {
      const replaced = replacer ? replacer(key, part) : part
      return typeof replaced === 'bigint' ? `${nonce}${replaced}` : replaced
    }
    return JSON.stringify(value, asString, indent).replace(new RegExp(`"${nonce}(-?\\d+)"`, 'g'), `${mark}$1`)
  }
}
