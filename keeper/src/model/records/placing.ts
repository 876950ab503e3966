/** Records by which the scheduler chooses a host. All lie in the default namespace. */

import type { Ability, PreflightResult, Program } from '@keeper/agent'

/** `/default/ability/<host>`: what the host's agent can run. */
export interface AbilityRecord extends Ability {
  readonly v: 1
  /** The store epoch in which the agent reported this. */
  readonly storeEpoch: number
}

/**
 * `/default/trial/<host>/<cluster>/<role>/<revision>`: requests an agent's preflight check of a
 * program's user, ports, artefact and command. An instance waits for the result before it is placed.
 */
export interface PreflightRecord {
  readonly v: 1
  /**
   * When the preflight was requested. The time is part of its id, so an earlier preflight's result does not match.
   */
  readonly wallMs: number
  readonly program: Program
  readonly result?: Omit<PreflightResult, 'id'>
}

export const preflightPath = (host: string, role: string, revision: number): string => `${host}/${role}/${revision}`

export const hostOfPreflight = (path: string): string => path.slice(0, path.indexOf('/'))

export const roleOfPreflight = (path: string): string => path.split('/').slice(1, 3).join('/')

export const preflightId = (path: string, { wallMs }: PreflightRecord): string => `${path}@${wallMs}`

/** `/default/pin/<cluster>/<role>/<instance>`: the host with the instance's data. It outlives placement, role, host. */
export interface PinRecord {
  readonly v: 1
  readonly host: string
  /** Set once the agent has reported the data folder. The agent then refuses to start the instance if it is missing. */
  readonly isMade?: true
}
