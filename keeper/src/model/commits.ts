/** The git commit of a publish, as records have it: an abbreviated id, with a `+` if the files had uncommitted edits. */

import { briefList } from '../base/brief-list.js'
import { KeeperError } from '../base/errors.js'

export const COMMIT_CHARS = 12

const UNCOMMITTED = '+'

export const commitText = (id: string, hasEdits: boolean): string => `${commitIdOf(id)}${hasEdits ? UNCOMMITTED : ''}`

/** The abbreviated id alone; '' for a folder without git. */
export const commitIdOf = (commit: string): string => commit.replace(UNCOMMITTED, '').slice(0, COMMIT_CHARS)

export const hasUncommittedEdits = (commit: string): boolean => commit.endsWith(UNCOMMITTED)

export const isCommitId = (text: string): boolean => /^[0-9a-f]{12}$/.test(text)

/** Says what a checkout lacks of its commit, and the remedy. */
export const lackingText = (paths: readonly string[]): string =>
  `git has not brought ${briefList(paths)} of this directory up to its commit: run \`git submodule update --init --recursive\`, or widen the sparse checkout`

export const NAMES_DETAILED = 100

/** The refusal of a checkout that would change or remove the configs `harmed` only because it lacks `paths`. */
export const incompleteError = (harmed: readonly string[], paths: readonly string[]): KeeperError =>
  new KeeperError('E_STALE_SOURCE', `this checkout would change ${briefList(harmed)}, but ${lackingText(paths)}`, {
    names: harmed.slice(0, NAMES_DETAILED),
  })
