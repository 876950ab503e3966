/** Finds the rendered files that two instances on one host would share. Pure: the keepers and `keeper check` use it too. */

import { posix } from 'node:path'
import type { Program } from '../protocol.js'

/** The paths of `render` that are the same for each instance. With an artefact, each has its own working folder. */
export const sharedPathsOf = ({ render = {}, artefact }: Partial<Program>): string[] =>
  Object.values(render)
    .filter((path) => !/(?<!\$)\{(?:instance|data|ports\.\w+)\}/.test(path) && (!artefact || posix.isAbsolute(path)))
    .map((path) => posix.normalize(path))

export function ownFileAdvice(path: string): string {
  // Roles of one name in two clusters have instances of one name.
  if (path.includes('{instance}')) return 'give each role a path of its own'
  const { dir, name, ext } = posix.parse(path)
  return `give each instance its own, as in '${posix.join(dir, `${name}-{instance}${ext}`)}', also where a command names it`
}
