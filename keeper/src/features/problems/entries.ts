import { isGuarded } from '../../model/problems/list.js'
import { plainWords } from '../../model/problems/texts.js'
import { instanceOf } from '../../model/process.js'
import type { ProblemRecord } from '../../model/records/problem.js'
import type { TimelineEntry } from '../../model/records.js'

const timeOf = (wallMs: number): string => `${new Date(wallMs).toISOString().slice(0, 19)}Z`

/** Returns the timeline entries for one write of a problem record. An undefined `after` means a deletion. */
export function entriesOf(before: ProblemRecord | undefined, after: ProblemRecord | undefined): TimelineEntry[] {
  const wasOpen = before !== undefined && !before.endedMs
  // `sinceMs` identifies one occurrence of a problem. An open record is replaced or deleted only after a restore.
  const isSame = before?.sinceMs === after?.sinceMs
  const entries: TimelineEntry[] = []
  if (wasOpen && !isSame) entries.push(entryOf(before, 'resolved', 'is not followed beyond the restore'))
  if (!after) return entries
  if (!isSame) entries.push(entryOf(after, 'problem', `since ${timeOf(after.sinceMs)}`))
  else if (!wasOpen) entries.push(entryOf(after, 'problem', `again, since ${timeOf(after.sinceMs)}`))
  if (after.endedMs) {
    const seconds = Math.round((after.endedMs - after.sinceMs) / 1_000)
    const when = `ended at ${timeOf(after.endedMs)}, after ${seconds} s${profileNote(after)}`
    entries.push(entryOf(after, 'resolved', when))
  }
  return entries
}

/** The problem's record is deleted soon, so its last entry names its profiles. A pending profile has no id. */
function profileNote({ profile, role }: ProblemRecord): string {
  if (!profile || profile.state === 'none') return ''
  if (profile.state === 'pending') return ` · keeper profile ${role} --list`
  const before = profile.beforeRevision > 0 ? ` --before r${profile.beforeRevision}` : ''
  const others = (profile.others ?? []).map(({ kind, id }) => `, ${kind}: --id ${id}`)
  return ` · keeper profile ${role} --id ${profile.id}${before}${others.join('')}`
}

function entryOf(problem: ProblemRecord, kind: TimelineEntry['kind'], when: string): TimelineEntry {
  const { subject, role, reason, processes, config } = problem
  const silent = problem.kind === 'no-leader' && subject !== '' ? ` (${subject} not heard)` : ''
  return {
    kind,
    code: problem.kind,
    text: `${plainWords(problem).title}${silent} · ${when}`,
    // The config of a list may be another team's.
    names: [problem.kind === 'unlisted' ? role : subject, ...(role === '' ? [] : processes.map(instanceOf))].filter(
      (name) => name !== '',
    ),
    // `about` limits who may read the entry, because a source's errors may quote its files, and a refusal may quote a
    // config.
    ...((role !== '' || problem.kind === 'source-refused') && { about: role }),
    ...(isGuarded(subject) && { about: subject }),
    ...(kind === 'problem' && reason !== '' && !config && { reason }),
  }
}
