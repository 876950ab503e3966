/** Says that keepers and agents run different versions. That is normal during an upgrade, so it is no problem. */

import { briefList } from '../../base/brief-list.js'
import { oneLine } from '../../base/one-line.js'
import { isMixed, type VersionGroup } from '../../model/versions.js'
import { type Output, paint } from './output.js'

/** A version in a table or a sentence. */
export const versionText = (version: string): string => oneLine(version) || 'unknown'

const named = (noun: string, names: readonly string[]): string[] =>
  names.length === 0 ? [] : [`${noun}${names.length === 1 ? '' : 's'} ${briefList(names)}`]

const groupText = ({ version, keepers, agents }: VersionGroup): string =>
  `${versionText(version)} on ${[...named('keeper', keepers), ...named('agent', agents)].join('; ')}`

/** One line if the versions are mixed, and otherwise none. */
export const mixedLines = (output: Output, groups: readonly VersionGroup[]): string[] =>
  isMixed(groups) ? [paint(output, 'yellow', ['mixed versions', ...groups.map(groupText)].join(' · '))] : []

/** Writes that line to standard error, so that the output of a list stays one row for each item. */
export function noteIfMixed(output: Output, groups: readonly VersionGroup[]): void {
  for (const line of mixedLines(output, groups)) output.error(line)
}
