/**
 * Says which value of a secret in `deploy.env` an instance should run with. Its agent reports the version that it has
 * started the process with. So the store alone shows that a restart is due, as soon as a rotation commits.
 */

import { hash } from 'node:crypto'
import type { Program } from '@keeper/agent'
import type { StoreReader } from '../store/types.js'
import { readRecord } from './read.js'
import { type ConfigRecord, namesSecret } from './records/config.js'
import { DEFAULT_NAMESPACE } from './records.js'
import { envPlaceholdersOf, envPointersOf } from './role.js'
import { readRollout } from './rollout/record.js'

export interface EnvSecrets {
  /** An undo restores the version together with the values. A new sealing key does not change it. */
  readonly version: string
  /** `awaited` is the rollout of a newer value, if that has not reached the instance. */
  readonly placeholders: readonly { readonly text: string; readonly awaited?: string }[]
}

/** `path` is `cluster/role/instance`. */
export function readEnvSecrets(store: StoreReader, path: string, program: Program): EnvSecrets {
  const [cluster, role, instance = ''] = path.split('/')
  const placeholders = envPlaceholdersOf(program).map(({ text, name }) => {
    const live = readRecord(store, DEFAULT_NAMESPACE, 'secret', name)?.record
    const rollout = live?.changeSet === undefined ? undefined : readRollout(store, DEFAULT_NAMESPACE, live.changeSet)
    if (!rollout || rollout.record.ended || rollout.hasReached(`${cluster}/${role}`, instance))
      return { text, id: live?.valueId }
    const awaited = rollout.record.id
    const retired = readRecord(store, DEFAULT_NAMESPACE, 'retired', name)?.record
    return { text, id: retired?.values.find(({ endedBy }) => endedBy === awaited)?.valueId, awaited }
  })
  return { version: hash('sha256', placeholders.map(({ id }) => id).join()), placeholders }
}

/** True if processes get the secret by this config, or by `deploy.env` of this role file. */
export const deliversSecret = (record: ConfigRecord, name: string): boolean =>
  record.audience.nobody ? envPointersOf(record, name).length > 0 : namesSecret(record, name)
