/** Helpers with which the command line and the console edit the files of a live config. */

import { KeeperError } from '../../base/errors.js'
import { roleFileName } from '../../model/role.js'
import { plainName } from '../../model/sources.js'
import { formatOf, parseConfig } from './compile/formats/parse.js'
import { setInText } from './compile/formats/set-value.js'
import { at } from './compile/text/json.js'
import { decodeSource, sourceText } from './compile/text/text.js'
import type { SourceFile } from './compile/types.js'

const invalid = (message: string): KeeperError => new KeeperError('E_INVALID_ARGUMENT', message)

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

/** A role file with another `deploy.count`. Undefined if the file has this count. */
export function withCount({ path, bytes }: SourceFile, role: string, count: number): string | undefined {
  const [format = 'yaml', text] = [formatOf(path), sourceText(bytes)]
  const { value = {} } = parseConfig(format, text)
  if (!at(value, '/deploy')) throw invalid(`${path} has no deploy, so no agent runs ${role}`)
  if (String(at(value, '/deploy/count') ?? 1) === String(count)) return undefined
  const edited = setInText(format, text, ['deploy', 'count'], count)
  if (edited !== undefined) return edited
  throw invalid(`deploy.count of ${path} cannot be changed alone: \`keeper edit ${roleFileName(role)}\` opens the file`)
}
