/** Makes untrusted text safe to display and to paste into a shell. */

const invisible = /[\p{Cc}\p{Cf}\u2028\u2029]/gu

/** Shows control and bidirectional characters by their code, as `\u{202e}`. */
export const visible = (text: string): string =>
  text.replace(invisible, (char) => `\\u{${char.codePointAt(0)?.toString(16)}}`)

/**
 * What a terminal acts on: C0, C1 and bidirectional controls, and line separators. Joiners stay, because scripts need
 * them.
 */
const controls = /(?![\n\t])[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu

/** Replaces controls by �. Line feeds and tabs stay. */
export const safeLines = (text: string): string => text.replace(controls, '\uFFFD')

/** As `safeLines`, but breaks and tabs become a space, so that the text adds no row and no column. */
export const safeLine = (text: string): string =>
  /^[ -~]*$/.test(text) ? text : safeLines(text.replace(/[\t\r\n\u2028\u2029]\s*/g, ' '))

/** JSON of the same value, with escapes for the controls that `JSON.stringify` leaves. */
export const safeJson = (json: string): string =>
  json.replace(controls, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)

const escapedBytes = (char: string): string =>
  [...new TextEncoder().encode(char)].map((byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('')

/** Quotes text as one shell word. Control characters are escaped, because a terminal acts on them when pasted. */
export function shellWord(text: string): string {
  if (/^[\w./:@,-][\w./:@=,-]*$/.test(text)) return text
  return `'${text.replaceAll("'", "'\\''").replace(invisible, (char) => `'$'${escapedBytes(char)}''`)}'`
}

/** Masks the credentials in each URL of a text, such as a line of a role file. */
export const withoutLogins = (text: string): string => text.replace(/(https?:\/\/)[^/"\s]*@/g, '$1***@')

/** Returns a changed value for a summary, with credentials in an artefact's URL masked. It may go into a CI log. */
export const shownValue = (pointer: string, json: string): string =>
  // Only these pointers can contain the URL: the whole role file, `/deploy`, its `artefact` and its `from`.
  /^(?:\/deploy(?:\/artefact(?:\/from)?)?)?$/.test(pointer)
    ? json.replace(/((?:^|"from":)"https:\/\/)[^/"]*@/, '$1***@')
    : json
