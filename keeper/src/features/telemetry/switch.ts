/** Implements `keeper profile off` and `on`. They apply to the processes on which the client has `command`. */

import { KeeperError } from '../../base/errors.js'
import { readRecords } from '../../model/read.js'
import { isBy, kindOf } from '../../model/records/access.js'
import type { ProfilingRecord } from '../../model/records/control.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { Tx } from '../../runtime/transact.js'
import { ALL_NAMES, type Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'

/** A stored record that turns profiling off for some processes. */
interface Switch {
  readonly path: string
  /** The path prefix that it applies to, such as `push/` or `push/room/`; '' for all processes. */
  readonly below: string
  readonly record: ProfilingRecord
}

const readSwitches = (store: StoreReader): Switch[] =>
  readRecords(store, DEFAULT_NAMESPACE, 'profiling').map(({ path, record }) => ({
    path,
    below: path.slice('off/'.length),
    record,
  }))

/** Returns an error if profiling is off for the process. With '', only if it is off for all processes. */
export function switchedOff(store: StoreReader, process: string): KeeperError | undefined {
  const off = readSwitches(store).find(({ below }) => `${process}/`.startsWith(below))?.record
  if (!off) return undefined
  const why = off.reason === '' ? '' : `: ${off.reason}`
  return new KeeperError(
    'E_SWITCHED_OFF',
    `profiles are off, by ${off.author}${why}; \`keeper profile on\` allows them`,
  )
}

/** Returns the widest record that turns profiling off for processes that the client may read. */
export const offFor = (store: StoreReader, rights: Rights): ProfilingRecord | undefined =>
  readSwitches(store).find(({ below }) => rights.may('read', below) || rights.mayBelow('read', below))?.record

/** Turns profiling off or on. Throws E_PERMISSION if a wider switch of another client would keep it off. */
export function setProfiling(
  tx: Tx,
  rights: Rights,
  { off, author, reason }: { readonly off: boolean; readonly author: string; readonly reason: string },
): void {
  // This read makes the transaction conflict with a concurrent switch.
  tx.list('profiling')
  const switches = readSwitches(tx.store)
  // The prefixes that this client can switch. '' means all processes.
  const names = rights.may('command', ALL_NAMES) ? [''] : rights.names('command').filter(isOfProcesses)
  // A client may remove a switch if it has `command` on the switch's whole prefix, or if it set the switch.
  const isOwn = ({ below, record }: Switch): boolean =>
    rights.may('command', below) || isBy(record.author, rights.principal)
  const wider = switches.find((one) => !isOwn(one) && names.some((name) => name.startsWith(one.below)))
  // This always throws, because the client does not own `wider`.
  if (wider && !off) rights.require('command', wider.below)
  const changed = off
    ? names.filter((name) => !switches.some(({ below }) => below === name))
    : switches.filter(isOwn).map(({ below }) => below)
  if (changed.length === 0) return
  for (const below of changed)
    tx.set(
      'profiling',
      below === '' ? 'off' : `off/${below}`,
      off ? { v: 1, author, reason, wallMs: tx.wallMs } : undefined,
    )
  const some = changed.includes('') ? undefined : changed
  const text = `${author} ${off ? 'forbids' : 'allows'} profiles${some ? ` of ${some.join(', ')}` : ''}`
  tx.note({ kind: off ? 'stopped' : 'started', text, author, reason, ...(some && { names: some }) })
}

/** Whether a name from the access file is a prefix of process paths, and not of another kind such as `zk:`. */
const isOfProcesses = (name: string): boolean => name.endsWith('/') && kindOf(name) === undefined
