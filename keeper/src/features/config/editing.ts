/** Helpers with which the command line and the console edit the files of a live config. */

import { invalidArgument, KeeperError } from '../../base/errors.js'
import { formatOf, parseConfig } from '../../compiler/formats/parse.js'
import { setInText } from '../../compiler/rewrite/set-value.js'
import { at, type Json } from '../../compiler/text/json.js'
import { decodeSource, sourceText } from '../../compiler/text/text.js'
import type { SourceFile } from '../../compiler/types.js'
import { roleFileName } from '../../model/role.js'
import { plainName } from '../../model/sources.js'
import { type LiveSource, siteEditOf } from './site-edit.js'

/** Finds the config's base file, as opposed to its overlays and schema. */
export function baseOf<File extends SourceFile>(name: string, files: readonly File[]): File | undefined {
  const stem = plainName(name)
  const isBase = ({ path }: File) =>
    path.startsWith(`${stem}.`) && !path.slice(stem.length + 1).includes('.') && !path.slice(stem.length).includes('/')
  return files.find(isBase) ?? files[0]
}

/** Decodes a file for an editor, with its line ends and UTF-8 byte order mark. Throws E_INVALID_ARGUMENT. */
export function editableText({ path, bytes }: SourceFile): string {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch (cause) {
    // A file in UTF-16 is edited as UTF-8.
    const decoded = decodeSource(bytes)
    if ('text' in decoded) return decoded.text
    throw new KeeperError('E_INVALID_ARGUMENT', `${path} is no text`, { path }, { cause })
  }
}

/** A file of a live config before and after an edit. `before` is empty for a new overlay. */
export interface EditedFile {
  readonly path: string
  readonly before: string
  readonly after: string
}

/**
 * Gives a role another `deploy.count`: in the overlay of `site` if that is given, or else in the file that decides it
 * under the keepers' `labels`. The text stays as it is if the role has this count.
 */
export function withCount(
  files: readonly LiveSource[],
  { role, count }: { readonly role: string; readonly count: number },
  labels: Readonly<Record<string, string>>,
  site?: string,
): EditedFile {
  const name = roleFileName(role)
  const base = baseOf(name, files) as LiveSource
  const valueIn = ({ path, bytes }: SourceFile, pointer: string): Json | undefined =>
    at(parseConfig(formatOf(path) ?? 'yaml', sourceText(bytes)).value ?? {}, pointer)
  const stems = Object.entries(labels).map(([label, value]) => `${name}@${label}=${value}`)
  const counting = [base, ...files.filter(({ path }) => stems.includes(path.replace(/\.\w+$/, '')))]
  if (!counting.some((one) => valueIn(one, '/deploy')))
    throw invalidArgument(`${base.path} has no deploy, so no agent runs ${role}`)
  const deciding = counting.findLast((one) => valueIn(one, '/deploy/count') !== undefined) ?? base
  const text = sourceText(deciding.bytes)
  if (String(valueIn(deciding, '/deploy/count') ?? 1) === String(count))
    return { path: deciding.path, before: text, after: text }
  const edit = site === undefined ? undefined : siteEditOf(base, files, site)
  const { shown, overlay: file } = edit ?? { shown: deciding, overlay: deciding }
  const edited = setInText(formatOf(shown.path) ?? 'yaml', sourceText(shown.bytes), ['deploy', 'count'], count)
  const after = edit && edited !== undefined ? edit.overlayOf(edited) : edited
  if (after !== undefined) return { path: file.path, before: sourceText(file.bytes), after }
  throw invalidArgument(`deploy.count of ${shown.path} cannot be changed alone: \`keeper edit ${name}\` opens the file`)
}
