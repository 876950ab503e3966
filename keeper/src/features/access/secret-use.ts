/**
 * Decides which clients may put a secret into a config. A secret that an access line names requires a permission on
 * `secret:NAME`. Any other secret belongs to the configs that reference it.
 */

import { Grants, reservedBy } from '../../model/grants.js'
import { readRecord, readRecords } from '../../model/read.js'
import type { AccessLine, Permission } from '../../model/records/access.js'
import type { ConfigRecord } from '../../model/records/config.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { secretUses } from '../../model/secret-uses.js'
import { isOwnFile } from '../../model/sources.js'
import { ALL_NAMES, type Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'
import { lacks } from './rules.js'

/** Throws E_PERMISSION if a config references another team's secret, which the client's processes would then get. */
export function requireSecrets(
  store: StoreReader,
  rights: Rights,
  permission: Permission,
  { records, namespace }: { readonly records: readonly ConfigRecord[]; readonly namespace: string },
): void {
  // A client with the permission on all names may use every secret.
  if (rights.may(permission, ALL_NAMES)) return
  let users: ReadonlyMap<string, readonly string[]> | undefined
  const mayOn = (name: string): boolean => rights.may(permission, name) || rights.may('publish', name)
  for (const { name: config, secrets = [] } of records)
    for (const { name } of secrets) {
      if (rights.isReserved(`secret:${name}`)) {
        // A rollback needs no permission on a secret that the live config already references.
        if (mayOn(`secret:${name}`) || (permission !== 'publish' && referencesSecret(store, namespace, config, name)))
          continue
        throw lacks(rights, permission, `secret:${name}`)
      }
      users ??= usersOf(store, namespace)
      // A secret that no config references yet is free. Otherwise the client needs a permission on one such config.
      if (users.get(name)?.some(mayOn) === false)
        throw lacks(rights, permission, `the configs that have the secret ${name}`)
    }
}

/** Throws E_PERMISSION unless the client may take back the change of a secret. That may bring back a leaked value. */
export function requireSecretUndo(store: StoreReader, rights: Rights, namespace: string, name: string): void {
  if (!mayUndoSecret(store, rights, namespace, name)) throw lacks(rights, 'undo', `secret:${name}`)
}

export function mayUndoSecret(store: StoreReader, rights: Rights, namespace: string, name: string): boolean {
  const secret = `secret:${name}`
  if ((['undo', 'publish', 'write'] as const).some((one) => rights.may(one, secret))) return true
  const users = secretUses(store, namespace).get(name)
  return !rights.isReserved(secret) && users?.every((config) => rights.may('undo', config)) === true
}

const referencesSecret = (store: StoreReader, namespace: string, config: string, secret: string): boolean =>
  readRecord(store, namespace, 'config', config)?.record.secrets?.some(({ name }) => name === secret) === true

/**
 * Maps each secret to the configs that reference it. If no live config does, the configs of parked change sets count,
 * because those may be published automatically.
 */
function usersOf(store: StoreReader, namespace: string): ReadonlyMap<string, readonly string[]> {
  const parked = new Map<string, string[]>()
  for (const { record } of readRecords(store, namespace, 'pending'))
    for (const secret of record.rejected ? [] : (record.secrets ?? []))
      parked.set(secret, [...(parked.get(secret) ?? []), ...record.changes.map(({ name }) => name)])
  return new Map([...parked, ...secretUses(store, namespace)])
}

/** Returns a warning for each live config that references a secret which these lines grant only to other teams. */
export function foreignSecrets(store: StoreReader, lines: readonly AccessLine[]): string[] {
  const isReserved = reservedBy(lines)
  const holders = lines.filter(({ on = [] }) => on.some((name) => name.startsWith('secret:')))
  const all = [...new Set(holders.map(({ who }) => who))].map((who) => new Grants(lines, [who]))
  const isOwn = (secret: string, config: string): boolean =>
    all.some((grants) => grants.lineFor('publish', secret) && grants.lineFor('publish', config))
  return (all.length > 0 ? [...secretUses(store, DEFAULT_NAMESPACE)] : []).flatMap(([name, configs]) =>
    configs
      // Skip the source's own files. No process gets them, and each config that refers to one also lists the secret.
      .filter((config) => !isOwnFile(config) && isReserved(`secret:${name}`) && !isOwn(`secret:${name}`, config))
      .map((config) => `${config} keeps getting the secret ${name}, though no team may publish both`),
  )
}
