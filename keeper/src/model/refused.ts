/** Names the records of refused values, and says when they end. */

import { hash } from 'node:crypto'
import type { Program } from '@keeper/agent'
import type { StoreReader } from '../store/types.js'
import { historyAt, historyRevisions } from './history.js'
import { pathOf, roleOf } from './process.js'
import { readPaths, readRecord, readRecords } from './read.js'
import type { ConfigRecord, ConfigVariant } from './records/config.js'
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

/** The earlier revision that a role ran in place of this one of a config. Undefined if it has refused at most a secret. */
export const readRanInstead = (
  store: StoreReader,
  role: string,
  config: string,
  revision: number,
): number | undefined =>
  readRecords(store, namespace, 'refused', `${role}/${config}`).find(
    ({ record }) =>
      record.config === config && record.revision === revision && (record.ran[0]?.revision ?? revision) < revision,
  )?.record.ran[0]?.revision

/** True if a role has refused a value that is still published. */
export const isRefusing = (store: StoreReader, role: string): boolean =>
  readRecords(store, namespace, 'refused', role).some(({ record }) => isStillPublished(store, record))

/** The configs of which a role has refused a value, maybe an earlier one. It decodes no record. */
export const readRefusedConfigs = (store: StoreReader, role: string): Set<string> =>
  new Set(
    readPaths(store, namespace, 'refused', role).map((path) => path.slice(role.length + 1, path.lastIndexOf('/'))),
  )

/**
 * The refusals that were recorded while the role file had this program, or whose role file the history has lost. A
 * record outlasts its program, and the next one may accept the value.
 */
export function readRefusalsOfProgram(store: StoreReader, role: string, program: Program): RefusedRecord[] {
  const name = roleFileName(role)
  return readRecords(store, namespace, 'refused', role).flatMap(({ record, kv }) => {
    const revision = historyRevisions(store, namespace, name).findLast((one) => one <= kv.createRevision)
    const file = revision === undefined ? undefined : historyAt(store, namespace, name, revision)?.config
    const { deploy } = decodeRole(file, (blob) => store.blob(blob))
    return !deploy || programOf(deploy.program) === programOf(program) ? record : []
  })
}

/** The variants of the live config that have the refused value. */
function refusedVariants(store: StoreReader, { config, revision }: RefusedRecord): ConfigVariant[] {
  const live = readRecord(store, namespace, 'config', config)
  return live?.record.variants.filter((variant) => (variant.revision || live.modRevision) === revision) ?? []
}

export const isStillPublished = (store: StoreReader, refused: RefusedRecord): boolean =>
  refusedVariants(store, refused).length > 0

/** True if the refused value is still published after a change with these records. */
export function staysPublished(store: StoreReader, refused: RefusedRecord, records: readonly ConfigRecord[]): boolean {
  const next = records.find(({ name }) => name === refused.config)
  return refusedVariants(store, refused).some(({ hash }) => !next || next.variants.some((one) => one.hash === hash))
}
