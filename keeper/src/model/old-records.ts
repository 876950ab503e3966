/**
 * What keepers know of the records of old releases. A record gets today's form when it is read. Its stored bytes stay,
 * because a rewrite outside the log would give the members different states. `sinceVersion` has the rules of old logs.
 */

import type { Explained, ProcessCause } from '@keeper/agent'
import type { FiredSpan } from './firings.js'
import type { PlacementRecord, RunRecord } from './records/deploy.js'
import type { Attempts } from './records/jobs.js'
import type { ProblemRecord } from './records/problem.js'
import { type Ending, endings, type FinalStateRecord } from './records/process.js'
import type { SecretRecord } from './records/secret.js'
import { causeInSentence } from './sentences.js'

/** The cause in a record or an agent's state file. Up to 0.12.0 those have only a sentence. */
export const storedCauseOf = ({ cause, reason = '' }: Partial<Explained>): ProcessCause =>
  cause ?? causeInSentence(reason)

function withCause<Old extends Partial<Explained>>(old: Old, reason: string | undefined = old.reason): Old {
  if (old.cause || !reason) return old
  const cause = causeInSentence(reason)
  return cause.kind === 'other' ? old : { ...old, cause }
}

interface Line extends Partial<Explained> {
  readonly kind: string
  readonly text: string
  readonly about?: string
  readonly ending?: Ending
}

/** The verb in "INSTANCE of ROLE VERB" for each ending. */
const verbs: Readonly<Record<Ending, string>> = {
  left: 'left',
  silent: 'fell silent',
  exited: 'exited',
  replaced: 'gave way',
  reported: 'ended on',
}

/** Up to 0.12.0, only the text of a line of the timeline says how a process ended. */
function withEnding(line: Line): Line {
  if (line.kind !== 'left' || line.ending) return line
  const rest = /^\S+ of \S+ (.*)/.exec(line.text)?.[1]
  const ending = endings.find((one) => rest?.startsWith(verbs[one]))
  return ending ? withCause({ ...line, ending }) : line
}

/** 0.14.0 wrote these two fields. They are dropped, because each new placement copies the previous one. */
type OldPlacement = PlacementRecord & { readonly isTestStart?: true; readonly isAdopted?: true }

/** By kind of record. Each function returns a record of today unchanged. */
const upgrades: Readonly<Record<string, (record: never) => unknown>> = {
  placement: ({ isTestStart: _test, isAdopted: _adopted, ...placement }: OldPlacement) =>
    withCause(placement, placement.why),
  run: (run: Partial<RunRecord>) => ({ ...withCause(run), exits: run.exits?.map((exit) => withCause(exit)) }),
  lastword: (final: FinalStateRecord) => withCause(final),
  problem: (problem: ProblemRecord) => (problem.kind === 'crashing' ? withCause(problem) : problem),
  event: (event: { readonly entries: readonly Line[] }) => ({ ...event, entries: event.entries.map(withEnding) }),
}

/** Gives a record that was just decoded the form of today. */
export const upgraded = <Stored>(kind: string, record: Stored): Stored =>
  (upgrades[kind]?.(record as never) as Stored | undefined) ?? record

/** The attempts of a job by the exits in its report. Agents before 0.12.0 did not count them. */
export function attemptsByExits({ state, restarts, pid, exits, reason }: RunRecord, placedWallMs: number): Attempts {
  // Each restart follows a failed attempt. An attempt that runs or has succeeded adds one more.
  const failures = restarts + Number(state === 'failed')
  const attempts = failures + Number(pid > 0 || state === 'done')
  const exit = restarts > 0 || state === 'done' ? exits.at(-1) : undefined
  return {
    attempts,
    failures,
    startedWallMs: attempts > 0 ? placedWallMs : undefined,
    reason: state === 'failed' ? reason : (exit?.reason ?? ''),
  }
}

/** The principals of an agent whose session began before 0.12.0. That session has only a certificate's first name. */
export const principalsOfOldAgent = (host: string, principal: string | undefined): string[] | undefined =>
  principal === undefined
    ? undefined
    : [...new Set([principal, ...(principal.startsWith('cert:') ? [`cert:${host}`] : [])])]

/** Up to 0.12.0 the rotation of a secret wrote no change set, so it cannot be undone. */
export const isUnrecordedRotation = ({ changeSet, version }: SecretRecord): boolean =>
  changeSet === undefined && version > 1

/** Up to 0.12.0 a schedule kept no spans, only the time of its last firing. */
export const spansUpTo = (spans: readonly FiredSpan[] | undefined, afterMs: number): readonly FiredSpan[] =>
  spans ?? [[afterMs, afterMs]]
