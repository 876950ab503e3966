/**
 * Checks whether a host can run an instance: by its agent's allow-lists, by free ports, and by a preflight (the agent's
 * dry run of user, ports, artefact and command). It does no I/O.
 */

import type { Program } from '@keeper/agent'
import { SECRETS_MARK } from '@keeper/agent/mask'
import { bindingFault, shareOf } from '@keeper/agent/programs'
import { limits } from '../../base/limits.js'
import { roleOf } from '../../model/process.js'
import { type AbilityRecord, preflightPath } from '../../model/records/placing.js'
import { agentTooOld, outdatedOf } from '../../model/versions.js'
import { FileOwners } from './file-owners.js'
import type { DeployedInstance, Fleet } from './fleet.js'
import { PortAllocator, portsOf } from './port-allocator.js'
import type { Release } from './roles.js'

export type HostFitness =
  | { readonly state: 'able' }
  | { readonly state: 'pending'; readonly askedWallMs: number }
  /** `isCommand` is true if the only fault is a missing command. */
  | { readonly state: 'unable'; readonly why: string; readonly isCommand?: boolean }

function userFault(ability: AbilityRecord, role: string, program: Program): string | undefined {
  // With `bindings`, the agent allows some users only for certain roles. `shareOf` selects those of this role.
  const { users, defaultUser } = ability.bindings ? shareOf(ability, role) : ability
  const { user = defaultUser } = program
  if (user === undefined) return `deploy.user is missing: its agent allows ${users.join(', ')}`
  return users.includes(user)
    ? undefined
    : `user ${user} is not allowed: its agent has --allow-user ${users.join(', ')}`
}

/** Runs the checks for one scheduling round. It keeps state, so create a new one for each plan. */
export class HostChecks {
  /** The preflights that this plan needs, by their record path. */
  readonly neededPreflights: Map<string, Program> = new Map()
  readonly ports: PortAllocator
  readonly #files: FileOwners
  readonly #fleet: Fleet

  constructor(fleet: Fleet) {
    this.#fleet = fleet
    this.ports = new PortAllocator(fleet)
    this.#files = new FileOwners(fleet)
  }

  /** Reserves the ports and files of an instance, so that no other is planned with them. */
  take(host: string, path: string, program: Program): void {
    this.ports.take(host, path, program)
    this.#files.take(host, path, program)
  }

  /** Returns why the host's agent would refuse a program. */
  refusal(host: string, role: string, program: Program): string | undefined {
    const agent = this.#fleet.agents.get(host)
    const outdated = agent && outdatedOf(agent)
    if (outdated?.isRefused) return agentTooOld(outdated)
    // An `ability` record lists the users and folders that the host's agent allows.
    const ability = this.#fleet.abilities?.get(host)
    if (ability && program.env?.[SECRETS_MARK] && !ability.features.includes('env-secrets'))
      return 'its agent is too old for a secret in deploy.env: upgrade it'
    return ability && (bindingFault(ability, role, program) ?? userFault(ability, role, program))
  }

  /** Returns why the host cannot run the program, as far as that is known without a preflight. */
  knownFault(host: string, { path }: DeployedInstance, program: Program): string | undefined {
    return this.faultBesidePorts(host, path, program) ?? this.ports.whyNoPorts(host, path, program)
  }

  faultBesidePorts(host: string, path: string, program: Program): string | undefined {
    return this.refusal(host, roleOf(path), program) ?? this.#files.whyTaken(host, path, program)
  }

  /** Decides whether the host can run the release. It requests a preflight, unless a fault is known already. */
  fitness(host: string, instance: DeployedInstance, { program, revision }: Release): HostFitness {
    const { abilities, preflights, hosts, nowMs } = this.#fleet
    const known = this.knownFault(host, instance, program)
    if (known) return { state: 'unable', why: known }
    // An agent that has just joined has not reported its abilities yet.
    const joinedMs = hosts.get(host)?.sinceWallMs ?? 0
    if (abilities && !abilities.has(host) && Math.abs(nowMs - joinedMs) < limits.hostSettleMs)
      return { state: 'pending', askedWallMs: joinedMs }
    if (!abilities?.has(host)) return { state: 'able' }
    const path = preflightPath(host, roleOf(instance.path), revision)
    this.neededPreflights.set(path, program)
    const { result, wallMs = nowMs } = preflights?.get(path) ?? {}
    if (!result) return { state: 'pending', askedWallMs: wallMs }
    // On the same machine, the instance's current process will free its ports, so those do not count as taken.
    // Compare machines and not hosts, because several agents may share one machine.
    const isBeside =
      instance.run?.pid && hosts.get(instance.placement?.host ?? '')?.machine === hosts.get(host)?.machine
    const own = isBeside ? portsOf(instance) : []
    const listening = new Set(result.taken.filter((port) => !own.includes(port)))
    const why = result.fault ?? this.ports.whyNoPorts(host, instance.path, program, listening)
    if (why) return { state: 'unable', why }
    return result.commandFault ? { state: 'unable', why: result.commandFault, isCommand: true } : { state: 'able' }
  }
}
