import { principalOf } from '../../model/records/access.js'

/** 64-bit counters and times, which stay below 2^53: JSON shows them as numbers. Ids stay text. */
const counters = new Set([
  'appliedIndex',
  'atUnixMs',
  'backupMaxAgeMs',
  'bytesInUse',
  'commitIndex',
  'createdMs',
  'endsMs',
  'flushedIndex',
  'dueUnixMs',
  'estimateMs',
  'fromRevision',
  'lastBackupMs',
  'lastPublishedRevision',
  'logBytes',
  'nextMs',
  'pausedMs',
  'revision',
  'startedUnixMs',
  'stateMs',
  'storeEpoch',
  'systemRevision',
  'term',
  'toRevision',
  'userRevision',
  'version',
  'wallMs',
  'wantedRevision',
])

/**
 * Converts a wire message for `--output json`: counters become numbers, states lower-case words, and an authenticated
 * author gains a `principal` field.
 */
export function plain(value: unknown, key = ''): unknown {
  if (Array.isArray(value)) return value.map((each) => plain(each, key))
  if (typeof value === 'object' && value !== null && !Buffer.isBuffer(value)) {
    const fields = Object.fromEntries(Object.entries(value).map(([name, each]) => [name, plain(each, name)]))
    const principal = principalOf(String(fields.author))
    return principal === '' ? fields : { ...fields, principal }
  }
  if (typeof value !== 'string') return value
  // The `version` of a key is a counter, that of a keeper is not.
  if (counters.has(key) && /^-?\d+$/.test(value)) return Number(value)
  return key === 'state' ? stateWord(value) : value
}

/** `ACK_STATE_APPLIED` → `applied`; an unspecified state → `unknown`. */
export const stateWord = (state: string): string =>
  state.replace('ACK_STATE_', '').toLowerCase().replace('unspecified', 'unknown')
