/** Refuses a request that would overwrite something newer than what its user has seen. */

import { KeeperError } from '../base/errors.js'
import type { Operation, StoreReader } from '../store/types.js'
import type { ClientRequest } from './records/request.js'
import { decodeRecord, type RecordKind, recordPath } from './records.js'

/** The kinds of records that hold a person's decision, each with its name in messages. */
const decisions: Readonly<Record<string, (path: string) => string>> = {
  config: (name) => name,
  hold: (name) => `the hold on ${name}`,
  pending: (id) => `the parked change set ${id}`,
  rollout: () => 'the rollout',
  stopped: (path) => `the stop of ${path}`,
  paused: () => 'the pause of control',
  host: (name) => `host ${name}`,
  profiling: () => 'the switch for profiling',
} satisfies Partial<Record<RecordKind, (path: string) => string>>

/** Throws E_MOVED if an operation writes a decision that is newer than `request.seenRevision`. */
export function requireAsSeen(
  store: StoreReader,
  request: ClientRequest | undefined,
  { puts, deletes }: { readonly puts: readonly Operation[]; readonly deletes: readonly Operation[] },
): void {
  const seen = request?.seenRevision
  if (seen === undefined) return
  for (const operation of [...puts, ...deletes]) {
    if (!('key' in operation)) continue
    const { kind, path } = recordPath(operation.key)
    const record = decisions[kind] && store.get('system', operation.key)
    // The leader rewrites a running rollout at each step, so there only a newer rollout or a pause counts.
    const isRunning =
      record && kind === 'rollout' && !decodeRecord(kind, record.value).roles.some(({ paused }) => paused)
    const revision = (isRunning ? record.createRevision : record?.modRevision) ?? 0
    if (revision <= seen) continue
    const message = `${decisions[kind]?.(path)} changed in r${revision}, after what you saw; nothing was done`
    throw new KeeperError('E_MOVED', message, { names: [] })
  }
}
