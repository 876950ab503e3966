import { author } from '../../base/host.js'
import { git } from '../git/run.js'

/** The author for the history: KEEPER_AUTHOR, else git's user in `dir`, else `user@host`. */
export async function authorOf(dir = '.'): Promise<string> {
  const { KEEPER_AUTHOR } = process.env
  if (KEEPER_AUTHOR) return KEEPER_AUTHOR
  const [name, email] = await Promise.all(['user.name', 'user.email'].map((key) => git(dir, 'config', key)))
  return name && email ? `${name} <${email}>` : name || email || author()
}
