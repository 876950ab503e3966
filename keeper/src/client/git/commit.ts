import type { Commit } from './types.js'

export function parseCommit(id: string, text: string): Commit {
  const [fields = ''] = text.split('\n\n', 1)
  const parents = Array.from(fields.matchAll(/^parent ([0-9a-f]+)$/gm), ([, parent = '']) => parent)
  const [, author = '', email = ''] = /^author (.*<(.*)>) /m.exec(fields) ?? []
  return { id, parents, author, email, committedMs: 1_000 * Number(/^committer .*> (\d+) /m.exec(fields)?.[1] ?? 0) }
}
