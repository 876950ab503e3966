/** `agent.login`: returns the download credentials of an artefact. An agent requests them for each download. */

import type { Plain } from '@keeper/proto'
import { asKeeperError } from '../../base/errors.js'
import { roleOf } from '../../model/process.js'
import { readRecord, readRecords } from '../../model/read.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import { fits, readDeployedRoles } from './roles.js'
import type { Agent, Deploying } from './types.js'

/**
 * Returns the credentials if the file of a role that may run on the agent's host names them. Placements are not
 * trusted for this, because after a restore a placement may come from the agent itself and could name any secret.
 */
export async function loginFor(
  { member, fillSecrets }: Pick<Deploying, 'member' | 'fillSecrets'>,
  { host: name, mayRun }: Agent,
  { from, login }: Plain.AgentLogin,
): Promise<Plain.AgentLoginAnswer> {
  await member.linearizableRead()
  const { store } = member
  const host = readRecord(store, namespace, 'host', name)?.record
  const placed = readRecords(store, namespace, 'placement').filter(({ record }) => record.host === name)
  // The role must name this artefact and login. It must also be placed on the host, or fit the host.
  const isGiven = [...readDeployedRoles(store).values()].some(
    (role) =>
      mayRun(role.name) &&
      [role.program.artefact, role.oldArtefact].some((one) => one?.from === from && one?.login === login) &&
      (placed.some(({ path }) => roleOf(path) === role.name) || (host && fits(role, name, host))),
  )
  if (!isGiven || login === undefined) return { error: `no role that may run on ${name} has this login` }
  try {
    return { login: fillSecrets(login) }
  } catch (thrown) {
    return { error: asKeeperError(thrown).message }
  }
}
