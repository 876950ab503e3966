/** Changes one value in the text of a config file, and keeps its comments. */

import { canonicalText } from '../text/canonical.js'
import { child, isObject, type Json } from '../text/json.js'
import { jsonc, yaml } from '../text/libraries.js'
import { type Format, isTextFormat, parseConfig, placesOf } from './parse.js'

/** `value` with `inner` under the keys of `path`; undefined removes the last key. */
export function withValue(value: Json | undefined, [key, ...rest]: readonly string[], inner: Json | undefined): Json {
  if (key === undefined) return inner ?? null
  const { [key]: before, ...others } = isObject(value) ? value : {}
  return rest.length === 0 && inner === undefined ? others : { ...others, [key]: withValue(before, rest, inner) }
}

/**
 * The text with `value` under the keys of `path`; undefined removes the last key. Gives undefined if no edit of the
 * text has exactly this effect, as when a YAML anchor shares the value.
 */
export function setInText(
  format: Format,
  text: string,
  path: readonly string[],
  value: Json | undefined,
): string | undefined {
  const before = parseConfig(format, text).value
  if (!isObject(before)) return undefined
  const wanted = withValue(before, path, isTextFormat(format) && typeof value === 'number' ? String(value) : value)
  for (const edited of editsOf(format, text, path, value)) {
    const after = parseConfig(format, edited).value
    if (after !== undefined && canonicalText(after) === canonicalText(wanted)) return edited
  }
  return undefined
}

/** Yields candidate edits of the text, the smallest first. The caller checks their effect. */
function* editsOf(format: Format, text: string, path: readonly string[], value: Json | undefined): Iterable<string> {
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n'
  if (typeof value === 'number') {
    const pointer = path.reduce(child, '')
    const at = placesOf(format, text, new Set([pointer])).get(pointer)?.value
    if (at !== undefined) yield text.slice(0, at) + text.slice(at).replace(/^(["']?)[\w.+]+/, `$1${value}`)
    const section = `[${path.slice(0, -1).join('.')}]`
    if (format === 'toml' || format === 'ini')
      yield text.replace(/^.*$/gm, (line) =>
        line.trim() === section ? `${line}${lineEnd}${path.at(-1)} = ${value}` : line,
      )
    if (format === 'properties') yield `${text.trimEnd()}${lineEnd}${path.join('.')}=${value}${lineEnd}`
  }
  if (format === 'json' || format === 'jsonc') {
    const formattingOptions = { insertSpaces: true, tabSize: 2, eol: lineEnd }
    yield jsonc().applyEdits(text, jsonc().modify(text, [...path], value, { formattingOptions }))
  }
  if (format === 'yaml') yield* yamlEdits(text, path, value).map((edited) => edited.replace(/\r?\n/g, lineEnd))
}

function yamlEdits(text: string, path: readonly string[], value: Json | undefined): string[] {
  try {
    const document = yaml().parseDocument(text)
    if (value === undefined) document.deleteIn(path)
    else document.setIn(path, value)
    return [document.toString({ lineWidth: 0, flowCollectionPadding: false })]
  } catch {
    // The path leads through an alias.
    return []
  }
}
