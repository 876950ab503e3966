/** The git commit of a publish, as records have it: an abbreviated id, with a `+` if the files had uncommitted edits. */

export const COMMIT_CHARS = 12

const UNCOMMITTED = '+'

export const commitText = (id: string, hasEdits: boolean): string => `${commitIdOf(id)}${hasEdits ? UNCOMMITTED : ''}`

/** The abbreviated id alone; '' for a folder without git. */
export const commitIdOf = (commit: string): string => commit.replace(UNCOMMITTED, '').slice(0, COMMIT_CHARS)

export const hasUncommittedEdits = (commit: string): boolean => commit.endsWith(UNCOMMITTED)

export const isCommitId = (text: string): boolean => /^[0-9a-f]{12}$/.test(text)
