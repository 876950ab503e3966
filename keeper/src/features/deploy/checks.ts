/** Whether a host can run a name: by what its agent allows, by the ports of other names, and by a trial on the host. Pure. */

import type { Program } from '@keeper/agent'
import { bindingFault, shareOf } from '@keeper/agent/programs'
import { limits } from '../../base/limits.js'
import { roleOf } from '../../model/process.js'
import { type AbilityRecord, trialPath } from '../../model/records/placing.js'
import type { Fleet, Name } from './fleet.js'
import { PortBook, portsOf } from './port-book.js'
import type { Release } from './roles.js'

export type Verdict =
  | { readonly state: 'able' }
  | { readonly state: 'pending'; readonly askedWallMs: number }
  /** `isCommand`: all is there but the command. */
  | { readonly state: 'unable'; readonly why: string; readonly isCommand?: boolean }

export const TOO_OLD = 'its agent or a keeper is older than 0.6.0'

function userFault(ability: AbilityRecord, role: string, program: Program): string | undefined {
  const { users, defaultUser } = ability.bindings ? shareOf(ability, role) : ability
  const { user = defaultUser } = program
  if (user === undefined) return `deploy.user is missing: its agent allows ${users.join(', ')}`
  return users.includes(user)
    ? undefined
    : `user ${user} is not allowed: its agent has --allow-user ${users.join(', ')}`
}

/** Good for one plan. */
export class HostChecks {
  /** The trials that this plan needs, by their path. */
  readonly asked: Map<string, Program> = new Map()
  readonly ports: PortBook
  readonly #fleet: Fleet

  constructor(fleet: Fleet) {
    this.#fleet = fleet
    this.ports = new PortBook(fleet)
  }

  /** Why the agent of a host would refuse a program, whatever else runs there. An older agent says nothing, and passes. */
  refusal(host: string, role: string, program: Program): string | undefined {
    const ability = this.#fleet.abilities?.get(host)
    if (program.data && !ability?.features.includes('data')) return `${TOO_OLD}, and knows no deploy.data`
    return ability && (bindingFault(ability, role, program) ?? userFault(ability, role, program))
  }

  /** What speaks against a host without a trial. */
  knownFault(host: string, { path }: Name, program: Program): string | undefined {
    return this.refusal(host, roleOf(path), program) ?? this.ports.lack(host, path, program)
  }

  /** Asks for a trial, unless a fault is known already. */
  verdict(host: string, name: Name, { program, revision }: Release): Verdict {
    const { abilities, trials, hosts, nowMs } = this.#fleet
    const known = this.knownFault(host, name, program)
    if (known) return { state: 'unable', why: known }
    // An agent that has just joined has not said yet what it can run.
    const joinedMs = hosts.get(host)?.sinceWallMs ?? 0
    if (abilities && !abilities.has(host) && Math.abs(nowMs - joinedMs) < limits.hostSettleMs)
      return { state: 'pending', askedWallMs: joinedMs }
    if (!abilities?.get(host)?.features.includes('trials')) return { state: 'able' }
    const path = trialPath(host, roleOf(name.path), revision)
    this.asked.set(path, program)
    const { result, wallMs = nowMs } = trials?.get(path) ?? {}
    if (!result) return { state: 'pending', askedWallMs: wallMs }
    // Its own process gives its ports up. Several agents may share its machine.
    const isBeside = name.run?.pid && hosts.get(name.placement?.host ?? '')?.machine === hosts.get(host)?.machine
    const own = isBeside ? portsOf(name) : []
    const listening = new Set(result.taken.filter((port) => !own.includes(port)))
    const why = result.fault ?? this.ports.lack(host, name.path, program, listening)
    if (why) return { state: 'unable', why }
    return result.commandFault ? { state: 'unable', why: result.commandFault, isCommand: true } : { state: 'able' }
  }
}
