import type {
  ChangeSetView__Output,
  FindChangeSetRequest,
  FoundChangeSet__Output,
  PublishResult__Output,
} from '@keeper/proto'
import { authorOf } from './git/author.js'
import type { ClientContext } from './types.js'

export interface UndoTarget {
  readonly set: ChangeSetView__Output
  /** The config, role or secret that the user named. */
  readonly only?: string
}

export const isRevision = (text: string): boolean => /^r\d+$/.test(text)

export function targetOf(set: ChangeSetView__Output, what: string): UndoTarget {
  const isName = !set.id.startsWith(what) && !isRevision(what)
  return { set, ...(isName && { only: what }) }
}

/** The configs of the change set that the undo of a name leaves as they are. */
export function stayingOf({ set, only }: UndoTarget, { deltas }: PublishResult__Output): string[] {
  if (only === undefined || set.secret) return []
  const undone = new Set(deltas.map(({ name }) => name))
  return namesOf(set).filter((name) => !undone.has(name))
}

export const namesOf = ({ names, removed }: ChangeSetView__Output): string[] => [...names, ...removed]

export type FoundUndoTarget = FoundChangeSet__Output & Pick<UndoTarget, 'set'>

/** Asks the keeper which change set is meant. Rejects with E_NOT_FOUND. */
export const findChangeSet = async (
  client: ClientContext['client'],
  request: FindChangeSetRequest,
): Promise<FoundUndoTarget> =>
  (await client.call('changes', 'FindChangeSet', { ...request, author: await authorOf() })) as FoundUndoTarget

export interface UndoSettings {
  readonly reason: string
  readonly dryRun: boolean
  readonly spreadMs: number
  /** The share of the processes above which the undo is parked. */
  readonly maxAffected: number | undefined
}

export async function sendUndo(
  { client, namespace }: ClientContext,
  { set, only }: UndoTarget,
  { reason, dryRun, spreadMs, maxAffected }: UndoSettings,
): Promise<PublishResult__Output> {
  const undo = { namespace, changeSet: set.id, author: await authorOf(), reason, spreadMs }
  if (only !== undefined)
    return client.call('changes', 'UndoPart', { undo, maxAffected: maxAffected ?? 0, dryRun, name: only })
  if (maxAffected === undefined) return client.call('changes', dryRun ? 'PlanUndo' : 'Undo', undo)
  return client.call('changes', 'GuardedUndo', { undo, maxAffected, dryRun })
}
