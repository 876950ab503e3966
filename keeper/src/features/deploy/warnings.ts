/** Warnings of `plan` and `apply` for a change after which a role has no host, or must leave one. */

import { bindingFault } from '@keeper/agent/programs'
import { briefList } from '../../base/brief-list.js'
import { groupBy } from '../../base/lists.js'
import { roleOf } from '../../model/process.js'
import { readRecord } from '../../model/read.js'
import { ACCESS_CONFIG } from '../../model/records/access.js'
import type { ConfigRecord } from '../../model/records/config.js'
import { NOT_ADMITTED } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { decodeRole, readRole, roleOfFile } from '../../model/role.js'
import type { StoreReader } from '../../store/types.js'
import type { GuardedChange, HostRights, HostRule } from '../access/types.js'
import { readAll, readHosts } from './fleet.js'
import { fits } from './roles.js'

export function hostWarnings(
  store: StoreReader,
  rule: HostRule,
  { namespace, records, blob }: GuardedChange,
): string[] {
  const access = records.find(({ name }) => name === ACCESS_CONFIG)
  const files = records.filter(({ name }) => roleOfFile(name) !== undefined)
  if (namespace !== DEFAULT_NAMESPACE || access?.removed || (!access && files.length === 0)) return []
  const [hosts, abilities] = [readHosts(store), readAll(store, 'ability')]
  const accessFile = access && blob(access.variants[0]?.hash ?? '')
  const rights = new Map([...hosts].map(([name, { principals }]) => [name, rule(name, principals, accessFile)]))
  const withoutHost = files.flatMap((file) => {
    const role = roleOfFile(file.name) ?? ''
    const { deploy } = decodeRole(file, blob)
    if (!deploy?.count) return []
    const fitting = [...hosts].filter(([name, host]) => fits(deploy, name, host))
    // One entry for each admitted host: why it cannot run the role, or undefined if it can.
    const faults = fitting.flatMap(([name]) => {
      if (!rights.get(name)?.mayRun(role)) return []
      const ability = abilities.get(name)
      const fault = ability && bindingFault(ability, role, deploy.program)
      return [fault && `${name}: ${fault}`]
    })
    // Warn only if some hosts fit the role, and none of them can run it.
    if (fitting.length === 0 || faults.includes(undefined)) return []
    return [`${role} has no host: ${faults[0] ?? NOT_ADMITTED}`]
  })
  return [
    ...withoutHost,
    ...files.flatMap((file) => stillStopped(store, file, blob)),
    ...(access ? evictions(store, rights) : []),
  ]
}

/** Warns of a role that gets `deploy` again while the stop of its earlier processes lasts. */
function stillStopped(store: StoreReader, file: ConfigRecord, blob: GuardedChange['blob']): string[] {
  const role = roleOfFile(file.name) ?? ''
  const isNew = decodeRole(file, blob).deploy && !readRole(store, role).deploy
  const isStopped = isNew && readRecord(store, DEFAULT_NAMESPACE, 'stopped', role)
  return isStopped ? [`${role} is stopped, so nothing runs until \`keeper start ${role}\``] : []
}

function evictions(store: StoreReader, rights: ReadonlyMap<string, HostRights>): string[] {
  const barred = [...readAll(store, 'placement')].filter(([path, { host }]) => rights.get(host)?.bars(roleOf(path)))
  return Array.from(
    groupBy(barred, ([path]) => roleOf(path)),
    ([role, all]) =>
      `${role} stops at once on ${briefList([...new Set(all.map(([, { host }]) => host))])}, because \`on\` of the agent's line does not cover it`,
  )
}
