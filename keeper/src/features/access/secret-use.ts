/** Decides which clients may put a secret into a config: those with a grant on `secret:NAME`, or on its prefix. */

import { KeeperError } from '../../base/errors.js'
import { Grants, reservedBy } from '../../model/grants.js'
import { readRecord } from '../../model/read.js'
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
  const mayOn = (name: string): boolean => [permission, ...publishing].some((one) => rights.may(one, name))
  let users: ReadonlyMap<string, readonly string[]> | undefined
  const mayName = (config: string, name: string): boolean => {
    const isReserved = rights.isReserved(`secret:${name}`)
    if (mayOn(isReserved ? `secret:${name}` : name)) return true
    if (permission === 'publish') return false
    // An undo or an approval uses the secrets that a publisher has referenced. It must not use one that has passed to another team since.
    users ??= secretUses(store, namespace)
    return isReserved ? referencesSecret(store, namespace, config, name) : users.get(name)?.some(mayOn) !== false
  }
  for (const { name: config, secrets = [] } of records)
    for (const { name, pointers } of secrets)
      if (!mayName(config, name)) {
        const line = `{ who: '${rights.principal}', may: [${permission}], on: ['secret:${name}'] }`
        const message = `${lacks(rights, permission, `secret:${name}`).message}, which ${config} names at ${pointers[0] || '/'}. Name a secret below your own names. To share this one, each team that names it needs a line such as ${line}, and may then also change it`
        throw new KeeperError('E_PERMISSION', message, { permission })
      }
}

const publishing = ['publish', 'deploy'] as const

/** Throws E_PERMISSION unless the client may undo the change of a secret. An undo may restore a leaked value. */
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
