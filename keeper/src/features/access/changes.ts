/** Checks change sets: the permission for each name in them, and that an access file leaves a way in. */

import { KeeperError } from '../../base/errors.js'
import { readConfigs, readOlderMembers } from '../../model/read.js'
import { ACCESS_CONFIG, type AccessLine } from '../../model/records/access.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import type { Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'
import { Grants, linesOf } from './policy.js'
import { lacks } from './rules.js'
import type { Tokens } from './tokens.js'
import type { Change } from './types.js'

/** Members of an older cluster version would let every client in. */
const ACCESS_SINCE = 5

export interface ChangeContext {
  readonly store: StoreReader
  readonly tokens: Pick<Tokens, 'valid'>
  /** The client port asks for certificates. */
  readonly mutual: boolean
}

/** As `CheckChange`. */
export function checkChange(context: ChangeContext, change: Change): void {
  const { rights, records, namespace } = change
  if (rights && !rights.may('all', '')) {
    requireNames(rights, change)
    if (change.permission === 'publish') requireSecrets(context.store, rights, change)
  }
  const file = records.find(({ name, removed }) => name === ACCESS_CONFIG && !removed)
  if (!file) return
  if (namespace !== DEFAULT_NAMESPACE)
    throw refused(`it counts only in the namespace ${DEFAULT_NAMESPACE}, for all namespaces`)
  requireKnownToAll(context.store)
  // A watched directory can always change the file again.
  if (rights && !hasAdmin(context, linesOf(change.blob(file.variants[0]?.hash ?? ''))))
    throw refused(
      'nobody could change it afterwards. Give `all` to a token that exists (`keeper token create`), or to a certificate where keepers run with --client-cert-auth',
    )
}

const refused = (why: string): KeeperError => new KeeperError('E_ACCESS_FILE', `${ACCESS_CONFIG} is refused: ${why}`)

function requireNames(rights: Rights, { records, permission }: Change): void {
  for (const { name } of records) {
    if (rights.may(permission, name) || (permission === 'read' && rights.may('publish', name))) continue
    if (rights.may('read', name)) rights.require(permission, name)
    if (/^_keeper\/[^/]+$/.test(name))
      throw new KeeperError(
        'E_PERMISSION',
        `${rights.principal} lacks the permission all, which a change of ${name} needs`,
      )
    throw lacks(rights, permission, 'a config that this change set changes or removes')
  }
}

/** Otherwise a publisher could send the secret of another team to a process of its own. */
function requireSecrets(store: StoreReader, rights: Rights, { records, namespace }: Change): void {
  const named = new Set(records.flatMap(({ secrets = [] }) => secrets.map(({ name }) => name)))
  const live =
    named.size > 0 ? readConfigs(store, namespace).filter(({ record }) => record.secrets && !record.removed) : []
  for (const secret of named) {
    const users = live.filter(({ record }) => record.secrets?.some(({ name }) => name === secret))
    if (users.length > 0 && !users.some(({ record }) => rights.may('publish', record.name)))
      throw lacks(rights, 'publish', `the configs that have the secret ${secret}`)
  }
}

function requireKnownToAll(store: StoreReader): void {
  if (store.clusterVersion() >= ACCESS_SINCE) return
  const older = readOlderMembers(store, ACCESS_SINCE)
  if (older.length > 0) throw refused(`${older.join(', ')} would ignore it: upgrade every member first`)
  throw new KeeperError('E_UNAVAILABLE', `${ACCESS_CONFIG} waits until every member has said that it knows this file`)
}

function hasAdmin({ tokens, mutual }: ChangeContext, lines: readonly AccessLine[]): boolean {
  const isAdmin = (principal: string): boolean => new Grants(lines, [principal]).isAdmin
  const named = lines.filter(({ who, may }) => may.includes('all') && isAdmin(who)).map(({ who }) => who)
  if (mutual && named.some((who) => who.startsWith('cert:'))) return true
  // The token of `keeper access init` can still create the token that a line names.
  const mayCreate = named.some((who) => who.startsWith('token:'))
  return tokens.valid().some(({ name, init }) => (init ? mayCreate : isAdmin(`token:${name}`)))
}
