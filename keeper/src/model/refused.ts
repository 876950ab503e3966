/** Names the records of refused values, and says when they end. */

import { hash } from 'node:crypto'
import type { StoreReader } from '../store/types.js'
import { historyAt } from './history.js'
import { pathOf, roleOf } from './process.js'
import { readPaths, readRecord } from './read.js'
import { DEPLOYED_LABEL } from './records/deploy.js'
import type { ProcessIdentity } from './records/process.js'
import type { RefusedRecord, RunValue, ValueReader } from './records/refused.js'
import { DEFAULT_NAMESPACE as namespace } from './records.js'
import { decodeRole, programOf, roleFileName } from './role.js'

/** One config, as one process gets it. */
export interface ConfigUse {
  readonly identity: ProcessIdentity
  readonly config: string
  readonly reader: ValueReader
}

/** The path of the record of a published value. */
export function refusedPath(store: StoreReader, { identity, config, reader }: ConfigUse, value: RunValue): string {
  const id = JSON.stringify([value.revision, value.hash, reader, identity.version, startedProgramOf(store, identity)])
  return `${roleOf(pathOf(identity))}/${config}/${hash('sha256', id, 'hex')}`
}

/** The program that an agent has started. The placement is only a fallback, because it may name the next one. */
function startedProgramOf(store: StoreReader, identity: ProcessIdentity): string | undefined {
  const revision = Number(identity.labels[DEPLOYED_LABEL])
  if (!Number.isSafeInteger(revision)) return undefined
  const path = pathOf(identity)
  const file = historyAt(store, namespace, roleFileName(roleOf(path)), revision)?.config
  const { deploy } = decodeRole(file, (blob) => store.blob(blob))
  return programOf((deploy ?? readRecord(store, namespace, 'placement', path)?.record)?.program)
}

/** The configs of which a role has refused a value. It decodes no record. */
export const readRefusedConfigs = (store: StoreReader, role: string): Set<string> =>
  new Set(
    readPaths(store, namespace, 'refused', role).map((path) => path.slice(role.length + 1, path.lastIndexOf('/'))),
  )

export function isStillPublished(store: StoreReader, { config, revision }: RefusedRecord): boolean {
  const live = readRecord(store, namespace, 'config', config)
  return live?.record.variants.some((variant) => (variant.revision || live.modRevision) === revision) === true
}
