import { StringDecoder } from 'node:string_decoder'
import { visible } from '../../base/safe-text.js'

const ESCAPE = '\x1b'
const colours = new RegExp(`${ESCAPE}\\[[\\d;:]{0,64}m`, 'g')
const unfinished = new RegExp(`(?:\\r|${ESCAPE}(?:\\[[\\d;:]{0,64})?)$`)

/** A log without its colours, and with other controls by their code. Line ends, tabs and the joiners of emoji and scripts stay. */
export const logText = (text: string): string =>
  text
    .replaceAll('\r\n', '\n')
    .replace(colours, '')
    .replace(/(?!\u200c|\u200d)[^\n\t -~]/gu, visible)

/** `logText` for pages that may end inside a character, a colour or a line end. No page means the end. */
export function logPages(): (page?: Buffer) => string {
  const decoder = new StringDecoder()
  let held = ''
  return (page) => {
    const text = held + (page ? decoder.write(page) : decoder.end())
    held = (page && unfinished.exec(text)?.[0]) ?? ''
    return logText(text.slice(0, text.length - held.length))
  }
}
