/** Names the usual causes of syntax errors. A parser knows what it expected, but not what the author did. */

import { type Issue, warning } from '../text/finding.js'
import { LineIndex } from '../text/text.js'
import type { Parsed } from './json.js'

const conflictMessage =
  'a merge conflict was left in the file: keep one side, and delete the lines of <<<<<<<, ======= and >>>>>>>'
const strayReturn = 'a carriage return inside the line ends it: delete that character'
const outerMarker = /(?:<{7,64}|>{7,64}|\|{7})(?!\S)/y
const anyMarker = /^(?:(?:<{7,64}|>{7,64})(?!\S)|\|{7} |={7}$)/m

/** Returns an error if the line at `offset` is a git conflict marker. For formats in which a marker would parse. */
export function conflictAt(text: string, offset: number): Issue | undefined {
  outerMarker.lastIndex = offset
  return outerMarker.test(text) ? { rule: 'text/merge-conflict', offset, message: conflictMessage } : undefined
}

/** True for an item of a list that is probably several. The end of a sentence shows that it is prose. */
export const hasWideComma = (item: string): boolean => /[，、]/.test(item) && !/[。！？]/.test(item)

/** Each row has the formats, a pattern for the failing line, and the likely cause. The first match is reported. */
const causes: readonly (readonly [formats: RegExp, line: RegExp, cause: string])[] = [
  [/./, /^[^"']*[\u00a0\u2007\u202f\u3000]|":\u00a0/, 'the line has a no-break or wide space: write a plain space'],
  [/./, /[\u200b-\u200f\u2060\ufeff]/, 'the line has an invisible character: type it anew'],
  [/json|toml/, /(?:^|[=:,[{])\s*[“”„‘’]/, 'the line has curly quotes: write straight ones'],
  [/./, /^[\s\w".-]*[：＝]|["\d]，/, 'the line has a full-width colon, comma or equals sign: write : , ='],
  [/yaml|toml|json/, /[[,{=]\s*\$\{(?:ref|secret):|":\s*\$\{/, 'a placeholder needs quotes here'],
  [/yaml/, /^ *\t/, 'the line is indented with a tab: write spaces'],
  [/yaml/, /^[\s-]*[\p{L}\w."'-]+:(?!\/\/)\S/u, 'a space is missing after the colon'],
  [/yaml/, /^\s*[\w.-]+\s*=/, 'YAML has key: value, not key=value'],
  [/yaml/, /^\s*-[\p{L}"']/u, 'a space is missing after the dash'],
  [/yaml/, /(?::|^\s*-)\s+@[\w.-]+@/, 'only Maven fills in a placeholder between two @: write the value, or quote it'],
  [/yaml/, /(?::|^\s*-)\s+(?:[@`%]|\{\{|\*(?!\w))/, 'quote a text that begins with *, @, `, % or {{'],
  [/yaml/, /^[^"'{[#:]+: +[^"'{[#\s][^#]*:(?: |$)/, 'quote a text that has a colon before a space or at its end'],
  [/yaml/, /^\p{L}[^:]*$/u, 'the line has no "key:"; a title or comment begins with #'],
  [/yaml|toml|json/, /"(?:[A-Za-z]:\\\w|[^"\\]*\\[d.sw])/, 'a backslash in double quotes begins an escape: write two'],
  [/json|toml/, /[=:]\s*(?:True|TRUE|False|FALSE|None|NULL|Null)\b/, 'true, false and null are written in lower case'],
  [/json/, /(?:^|[:,[{])\s*'/, 'JSON has double quotes only'],
  [/toml/, /=\s*-?\d+,\d/, 'a number has a decimal point and no commas'],
  [/toml/, /^[^="']+=\s*(?!true|false|inf|nan)[\p{L}/]/u, 'a text needs quotes'],
  [/env/, /^\s*(?:set\s|\$env:)/i, 'delete the "set" or "$env:" of Windows shells'],
]

/** The error rules for which a cause is guessed. The excluded YAML rules are not syntax errors. */
const syntaxRules = /\/syntax$|^value\/top-level$|^yaml\/(?!duplicate-key|alias|documents|merge|indent$)/
/** No cause is guessed for a longer line, because a program probably wrote it. */
const lineCharsMax = 500

/** Adds the cause to the first error; later errors often follow from it. A merge conflict replaces all errors. */
export function withCauses(format: string, text: string, parsed: Parsed): Parsed {
  const marker = text.search(anyMarker)
  if (marker >= 0) {
    const issue = warning('text/merge-conflict', marker, conflictMessage)
    // In a file that parses, the marker is inside a string and may be intended, so it is only a warning. Among several
    // YAML documents, the markers may parse as a document.
    if (parsed.value !== undefined && !(format === 'yaml' && parsed.documents))
      return { ...parsed, issues: [issue, ...parsed.issues] }
    return { issues: [{ ...issue, severity: 'error' }] }
  }
  if (text.trimStart().startsWith('```'))
    return {
      issues: [{ rule: 'text/markdown', offset: 0, message: 'delete the ``` lines of Markdown around the text' }],
    }
  const [first, ...others] = parsed.issues
  if (!first || format === 'csv' || parsed.value !== undefined || !syntaxRules.test(first.rule)) return parsed
  const number = first.line ?? new LineIndex(text).position(first.offset ?? text.search(/^[^#\s]/m)).line
  if (/\r./.test(text.split('\n', number).at(-1) ?? ''))
    return { issues: [{ ...first, message: `${strayReturn} (${first.message})` }, ...others] }
  const line = text.split(/\r?\n|\r/, number).at(-1) ?? ''
  // A top-level text without `:` or `=` is no mistyped `key: value`, so none of the causes applies.
  if (line.length > lineCharsMax || (first.rule === 'value/top-level' && !/[:=：]/.test(line))) return parsed
  const cause = causes.find(([formats, pattern]) => formats.test(format) && pattern.test(line))?.[2]
  return cause ? { issues: [{ ...first, message: `${cause} (${first.message})` }, ...others] } : parsed
}
