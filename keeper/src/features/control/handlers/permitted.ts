/** Decides which strategy requests and events a process may get, from the principals in its record. */

import { KeeperError } from '../../../base/errors.js'
import { ACCESS_CONFIG } from '../../../model/records/access.js'
import type { HandlerEvent, ServesRecord } from '../../../model/records/control.js'
import { ALL_NAMES, allRights, type Gate, type Rights } from '../../../session/rights.js'

export type RightsOf = Pick<Gate, 'rightsOf'>

/** Returns a process's rights. A record without principals gets all rights: an older keeper checked and wrote it. */
export const rightsIn = (access: RightsOf, { principals }: Pick<ServesRecord, 'principals'>): Rights =>
  principals ? access.rightsOf(principals) : allRights

/** A reserved strategy name needs the permission `command` on `strategy:NAME`. Any other name needs none. */
const mayServe = (rights: Rights, strategy: string): boolean =>
  !rights.isReserved(`strategy:${strategy}`) || rights.may('command', `strategy:${strategy}`)

/**
 * Whether a process may serve a discovery strategy for a role. The process needs the permission `command` on the role,
 * because a strategy steers the role's traffic and sees its routing keys.
 */
export const mayAnswer = (rights: Rights, strategy: string, role: string): boolean =>
  rights.may('command', role) && mayServe(rights, strategy)

/** Removes the names that the client may not read from an event. Returns undefined if the whole event is hidden. */
export function eventFor(rights: Rights, event: HandlerEvent): HandlerEvent | undefined {
  const { role, configs, problem, schedule } = event
  // A schedule's firing reveals no name. In a permission check, the empty name stands for all names.
  if (schedule !== undefined || rights.may('all', ALL_NAMES)) return event
  const mayRead = (name: string): boolean => rights.may('read', name)
  const shown = {
    ...event,
    ...(configs && { configs: configs.filter(mayRead) }),
    ...(problem && { problem: { ...problem, processes: problem.processes.filter(mayRead) } }),
  }
  if (role !== undefined) return mayRead(role) ? shown : undefined
  if (shown.configs) return shown.configs.length > 0 ? shown : undefined
  // Only a client with the permission `all` may see a problem of the access file.
  if (problem?.subject === ACCESS_CONFIG) return undefined
  if (problem?.subject.startsWith('zk:/')) return mayRead(problem.subject) ? shown : undefined
  if (problem?.kind === 'source-refused') return mayRead(`source:${problem.subject}`) ? shown : undefined
  // Any client that may read something may see events about hosts and keepers.
  return rights.mayBelow('read', ALL_NAMES) ? shown : undefined
}

/** Returns a message for each handler or strategy that lacks a permission. Each stays registered for a later grant. */
export function deniedParts(rights: Rights, { strategies, events }: ServesRecord): string[] {
  const denied = (what: string, lacked: string): string => {
    const message = `${what} is never called: ${rights.principal} lacks the permission ${lacked}`
    return rights.refused(new KeeperError('E_PERMISSION', message)).message
  }
  // True if the permission covers all names, or at least one name.
  const maySome = (permission: 'read' | 'command'): boolean =>
    rights.may(permission, ALL_NAMES) || rights.mayBelow(permission, ALL_NAMES)
  return [
    ...strategies.flatMap((name) => {
      if (!mayServe(rights, name)) return denied(`the strategy ${name}`, `command on strategy:${name}`)
      return maySome('command') ? [] : denied(`the strategy ${name}`, 'command on the roles that it chooses from')
    }),
    ...events.flatMap(({ kind, role }) => {
      const mayRead = role === undefined ? maySome('read') : rights.may('read', role)
      return mayRead ? [] : denied(`the handler of ${kind}`, `read on ${role ?? 'any name'}`)
    }),
  ]
}
