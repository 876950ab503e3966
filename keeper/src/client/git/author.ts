import { author } from '../../base/host.js'
import { limits } from '../../base/limits.js'
import { oneLine } from '../../base/one-line.js'
import { workTreeOf } from '../../compiler/source/git.js'
import { cutReason } from '../../session/wire/names.js'
import { git } from './run.js'

/** The author for the history: KEEPER_AUTHOR, else git's user in `dir`, else `user@host`. */
export async function authorOf(dir = '.'): Promise<string> {
  const { KEEPER_AUTHOR } = process.env
  if (KEEPER_AUTHOR) return KEEPER_AUTHOR
  const place = (await workTreeOf(dir, process.env)) ?? { root: dir }
  const [name, email] = await Promise.all(['user.name', 'user.email'].map((key) => git(place, 'config', key)))
  return name && email ? `${name} <${email}>` : name || email || author()
}

/** The author for a directory without uncommitted edits: KEEPER_AUTHOR, else the commit's author. */
export const commitAuthor = (ofCommit: string): string =>
  process.env.KEEPER_AUTHOR || cutReason(oneLine(ofCommit), limits.commitAuthorBytesMax)
