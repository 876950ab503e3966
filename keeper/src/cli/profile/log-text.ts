import { StringDecoder } from 'node:string_decoder'
import { visible } from '../../base/safe-text.js'

const ESCAPE = '\x1b'
const colours = new RegExp(`${ESCAPE}\\[[\\d;:]{0,64}m`, 'g')
/** Matches a CR or an incomplete colour code at the end of a page. The next page may complete it. */
const unfinished = new RegExp(`(?:\\r|${ESCAPE}(?:\\[[\\d;:]{0,64})?)$`)

/** Strips colours from a log and escapes other control characters. Line ends, tabs and zero-width joiners are kept. */
export const logText = (text: string): string =>
  text
    .replaceAll('\r\n', '\n')
    .replace(colours, '')
    .replace(/[^\n\t -~\u200c-\u200d]+/g, visible)

/**
 * `logText` for a stream of pages that may split a character, a colour code or a line end. Call it without a page to
 * flush.
 */
export function logPages(): (page?: Buffer) => string {
  const decoder = new StringDecoder()
  let tail = ''
  return (page) => {
    const text = tail + (page ? decoder.write(page) : decoder.end())
    tail = (page && unfinished.exec(text)?.[0]) ?? ''
    return logText(text.slice(0, text.length - tail.length))
  }
}
