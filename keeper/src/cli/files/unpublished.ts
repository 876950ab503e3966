/** Keeps `keeper pull` from overwriting text that the keepers cannot give back. */

import { hash } from 'node:crypto'
import { briefList } from '../../base/brief-list.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { readIfThere } from '../../base/read-input.js'
import { withoutCrlf } from '../../client/git/line-ends.js'
import type { LiveText } from '../../client/live-files.js'
import type { Context } from '../context.js'

/** A live file, and the path to which it goes. */
export interface Pulled {
  readonly file: LiveText
  readonly place: string
}

/** Rejects with E_CONFLICT if a file at one of the places has a text that no revision of its config had. */
export async function requirePublished({ client, namespace }: Context, all: readonly Pulled[]): Promise<void> {
  const edited: string[] = []
  for (const { file, place } of all) {
    const bytes = await readIfThere(place, limits.fileBytesMax)
    if (!bytes?.length || bytes.equals(file.bytes)) continue
    const { entries } = await client.call('configs', 'History', { namespace, name: file.config })
    const published = new Set(entries.flatMap(({ fileHash, fileHashes }) => [fileHash, ...fileHashes]))
    if (![bytes, withoutCrlf(bytes)].some((one) => published.has(hash('sha256', one)))) edited.push(place)
  }
  if (edited.length === 0) return
  const message = `nothing is written, because no revision has the text of ${briefList(edited)}: publish or save these edits first, or overwrite them with --force`
  throw new KeeperError('E_CONFLICT', message, { files: edited })
}
