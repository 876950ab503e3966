/** Describes the artefact that a program needs. The keepers use it too, for prefetches ahead of a rollout. */

import { commandsOf } from '../launch/deploy-keys.js'
import type { Artefact, Program, WantedArtefact } from '../protocol.js'

export const isUrl = (from: string): boolean => /^[a-z]+:\/\//i.test(from)

/** Returns the file name in the artefact's path or URL, such as `room-1.8.2.tar.gz`, without login or query. */
export function fileNameOf({ from }: Artefact): string {
  const path = isUrl(from) ? from.replace(/^(\w+:\/\/)[^/]*@/, '$1').replace(/[?#].*/s, '') : from
  return path.split('/').findLast((part) => part !== '') ?? ''
}

/** A file with such a name must be an archive, and is always unpacked. */
export const isTarName = (name: string): boolean => /\.(?:tar|tar\.gz|tgz)$/i.test(name)

/** Zip files that a runtime opens itself. */
const packageNames = /\.(?:[jwe]ar|[hj]pi|whl|egg|pyz|pex|phar)$/i

/** The program's artefact. It stays packed (`staysFile`) if it is a package, or if the program's arguments name it. */
export function wantedBy(program: Program, role?: string): WantedArtefact | undefined {
  const { artefact, version, user, env = {} } = program
  if (!artefact) return undefined
  const name = fileNameOf(artefact)
  // `./app` as the command and `app/main.js` refer to the contents of an archive `app`, so they do not count.
  const words = commandsOf(program).flatMap(([key, all]) => (key === 'command' ? all.slice(1) : all))
  const args = [...words, ...Object.values(env).map(String)]
  // Matches the file name as a whole word. A name without a dot does not match before a `/`, where it is a folder.
  const mention = new RegExp(`(?<![\\w.-])${RegExp.escape(name)}(?![\\w.-]${name.includes('.') ? '' : '|/'})`)
  const staysFile = !isTarName(name) && (packageNames.test(name) || args.some((arg) => mention.test(arg)))
  // Without a checksum, only a new version shows that the files at a path have changed.
  const copy = version !== undefined && artefact.sha256 === undefined && { version }
  return { ...artefact, ...copy, ...(user !== undefined && { user }), ...(role !== undefined && { role }), staysFile }
}

export const isSameArtefact = (a: WantedArtefact, b: WantedArtefact): boolean =>
  (['from', 'sha256', 'login', 'user', 'staysFile', 'role', 'version'] as const).every((key) => a[key] === b[key])
