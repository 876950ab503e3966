/** `agent.login`: the login of an artefact, with its secrets. An agent asks for each download, and stores nothing of it. */

import type { Plain } from '@keeper/proto'
import { asKeeperError } from '../../base/errors.js'
import { roleOf } from '../../model/process.js'
import { readRecord, readRecords } from '../../model/read.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import { fits, readDeployedRoles } from './roles.js'
import type { Agent, Deploying } from './types.js'

/**
 * Only the role files count. The program of a placement may be an agent's own claim after a restore, so it could name any secret.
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
  const isGiven = [...readDeployedRoles(store).values()].some(
    (role) =>
      mayRun(role.name) &&
      [role.program.artefact, role.going].some((one) => one?.from === from && one?.login === login) &&
      (placed.some(({ path }) => roleOf(path) === role.name) || (host && fits(role, name, host))),
  )
  if (!isGiven || login === undefined) return { error: `no role that may run on ${name} has this login` }
  try {
    return { login: fillSecrets(login) }
  } catch (thrown) {
    return { error: asKeeperError(thrown).message }
  }
}
