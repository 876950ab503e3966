/** Decides which roles a host may run. The `on` field of the access lines that admit its agent lists them. */

import { limits } from '../../base/limits.js'
import { getOrInsert } from '../../base/maps.js'
import { Grants, hostOf, linesOf } from '../../model/grants.js'
import { type AccessLine, fits } from '../../model/records/access.js'
import { ALL_NAMES } from '../../session/rights.js'
import type { AccessGate } from './gate.js'
import type { HostRights, HostRule } from './types.js'

const unlimited: HostRights = { on: undefined, mayRun: () => true, bars: () => false }

/** The lines that let a client with these principals act as the host's agent. Lines that deny access are ignored. */
const agentLines = (lines: readonly AccessLine[], host: string, principals: readonly string[]): AccessLine[] =>
  lines.filter(
    (line) => principals.some((one) => fits(line.who, one)) && new Grants([line], principals).lineFor('agent', host),
  )

/** The first of these lines whose `on` covers the role. `on` means here what it means for every other permission. */
const lineFor = (own: readonly AccessLine[], role: string): AccessLine | undefined =>
  // The line is rewritten to grant `deploy` to everybody, because for `agent` `Grants` covers hosts and ignores `on`.
  own.find((line) => new Grants([{ ...line, who: '*', may: ['deploy'] }], ['']).lineFor('deploy', role))

/** The line that lets the host of a principal run a role. */
export const lineForHost = (lines: readonly AccessLine[], who: string, role: string): AccessLine | undefined =>
  lineFor(agentLines(lines, hostOf(who), [who]), role)

/** Returns the token principal and the certificate principal that are named after the host. */
const principalsNamed = (host: string): string[] => [`token:${host}`, `cert:${host}`]

/**
 * Computes a host's rights from the principals that its latest agent proved. If no line matches those, the host gets
 * no new processes, and the lines for `principalsNamed(host)` decide which roles may stay.
 */
function rightsBy(lines: readonly AccessLine[], host: string, principals: readonly string[]): HostRights {
  const proven = agentLines(lines, host, principals)
  // `shutOutBy` is a deny line, which overrides every line that admits the agent.
  const isLetIn = proven.length > 0 && !new Grants(lines, principals).shutOutBy
  const own = proven.length > 0 ? proven : agentLines(lines, host, principalsNamed(host))
  // Undefined means that no role is barred: the host has no line, or one of its lines has no `on`.
  const on = own.length > 0 && own.every((line) => line.on) ? own.flatMap((line) => line.on ?? []) : undefined
  const covered = new Map<string, boolean>()
  const bars = (role: string): boolean => {
    if (!on) return false
    if (covered.size >= limits.principalsCachedMax) covered.clear()
    return !getOrInsert(covered, role, () => lineFor(own, role) !== undefined)
  }
  return { on, bars, mayRun: (role) => isLetIn && !bars(role) }
}

/** Returns a cached look-up of host rights. If a host's principals are unknown, it uses `principalsNamed(host)`. */
export function hostRule(gate: AccessGate): HostRule {
  let known = { generation: gate.generation, hosts: new Map<string, HostRights>() }
  return (host, principals = principalsNamed(host), accessFile = undefined) => {
    if (accessFile) return rightsBy(linesOf(accessFile), host, principals)
    const { lines, generation } = gate
    if (!lines) return unlimited
    if (known.generation !== generation || known.hosts.size > 2 * limits.hostsMax)
      known = { generation, hosts: new Map() }
    // The host of an administrator, who has `all` on all names, may run every role.
    return getOrInsert(known.hosts, JSON.stringify([host, principals]), () =>
      gate.rightsOf(principals).may('all', ALL_NAMES) ? unlimited : rightsBy(lines, host, principals),
    )
  }
}
