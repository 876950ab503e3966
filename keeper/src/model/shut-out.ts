/** Finds the processes and agents whose sessions an access file would end. */

import { getOrInsert } from '../base/maps.js'
import type { StoreReader } from '../store/types.js'
import { Grants, joinsAs } from './grants.js'
import { pathOf, roleOf } from './process.js'
import { readRecord, readRecords } from './read.js'
import type { AccessLine } from './records/access.js'
import { AGENT_ROLE } from './records/deploy.js'
import type { SessionRecord } from './records/process.js'
import { DEFAULT_NAMESPACE } from './records.js'

/** The sessions that may not join under `lines`. */
export function readShutOut(store: StoreReader, lines: readonly AccessLine[]): SessionRecord[] {
  const tokens = readRecords(store, DEFAULT_NAMESPACE, 'token')
  // The token of `keeper access init` needs no line.
  const unbound = new Set(tokens.flatMap(({ record }) => (record.init ? `token:${record.name}` : [])))
  const known = new Map<string, Grants>()
  const grantsOf = (principals: readonly string[], role: string): Grants => {
    const key = JSON.stringify([principals, role])
    const implied = principals[0] === `role:${role}` ? [joinsAs(role)] : []
    return getOrInsert(known, key, () => new Grants([...lines, ...implied], principals))
  }
  const mayJoin = ({ identity, principal, principals }: SessionRecord): boolean => {
    const path = pathOf(identity)
    if (roleOf(path) !== AGENT_ROLE) return !!grantsOf(principals ?? [principal], roleOf(path)).lineFor('join', path)
    const ofAgent = readRecord(store, DEFAULT_NAMESPACE, 'instance', path)?.record.principals
    return !!grantsOf(ofAgent ?? [principal], AGENT_ROLE).lineFor('agent', identity.instance)
  }
  return readRecords(store, DEFAULT_NAMESPACE, 'session')
    .map(({ record }) => record)
    .filter((session) => !session.isCompanion && !unbound.has(session.principal) && !mayJoin(session))
}
