/**
 * Checks that the client may make each write of a change set, and that a new access file keeps an administrator.
 * Each *line* of the access file grants a principal (`who`) permissions (`may`) on names. A *name* identifies a config,
 * a role, a process or another resource. The *cluster version* is the feature level that all members support.
 */

import { briefList } from '../../base/brief-list.js'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { Grants, linesOf } from '../../model/grants.js'
import { pathOf, roleOf } from '../../model/process.js'
import { ACCESS_CONFIG, type AccessLine, type Permission, principalOf } from '../../model/records/access.js'
import { AGENT_ROLE } from '../../model/records/deploy.js'
import { DEFAULT_NAMESPACE } from '../../model/records.js'
import { readShutOut } from '../../model/shut-out.js'
import { ALL_NAMES, type Gate, type Rights } from '../../session/rights.js'
import type { StoreReader } from '../../store/types.js'
import { requireAudiences } from './audiences.js'
import { type Effect, effectOf } from './effects.js'
import { lacks } from './rules.js'
import { foreignSecrets, requireSecrets, requireSecretUndo } from './secret-use.js'
import type { Tokens } from './tokens.js'
import type { GuardedChange } from './types.js'

export interface ChangeContext {
  readonly store: StoreReader
  readonly gate: Pick<Gate, 'rightsOf'>
  readonly tokens: Pick<Tokens, 'valid'>
  /** True if the client port requests client certificates. */
  readonly mutual: boolean
}

/** Throws if the client may not make the change, or if a new access file is unacceptable. Returns warnings. */
export function checkChange(context: ChangeContext, change: GuardedChange): string[] {
  const { rights, records, namespace, waitedFor } = change
  // An administrator, who has `all` on all names, needs no further check. Nor do the keeper's own changes.
  if (rights && !rights.may('all', ALL_NAMES)) requireRights(context, rights, change)
  // `waitedFor` is the author of a parked change set that the keeper publishes by itself after a delay.
  if (waitedFor) recheckSecrets(context, waitedFor, change)
  const file = records.find(({ name, removed }) => name === ACCESS_CONFIG && !removed)
  if (!file) return []
  if (namespace !== DEFAULT_NAMESPACE)
    throw refused(`it counts only in the namespace ${DEFAULT_NAMESPACE}, for all namespaces`)
  // A variant is a config's value for one set of labels. The access file is read from its first variant.
  const lines = linesOf(change.blob(file.variants[0]?.hash ?? ''))
  // Only a client's change has `rights`. A directory that a keeper watches can fix the file without an administrator.
  if (rights && !hasAdmin(context, lines))
    throw refused(
      'nobody could change it afterwards. Give `all` to a token that exists (`keeper token create`), or to a certificate where keepers run with --client-cert-auth',
    )
  // Warn about live configs that use a secret which the new lines grant only to other teams.
  return foreignSecrets(context.store, lines)
}

const refused = (why: string): KeeperError => new KeeperError('E_ACCESS_FILE', `${ACCESS_CONFIG} is refused: ${why}`)

function requireRights({ store, gate }: ChangeContext, rights: Rights, change: GuardedChange): void {
  // A plan is a dry run, and needs the real change's permission. A client that has it on no name needs only `read`.
  const permission = change.isPlan && !mayAct(rights, change.permission) ? 'read' : change.permission
  if (change.secret !== undefined) {
    if (permission === 'undo') requireSecretUndo(store, rights, change.namespace, change.secret)
    return
  }
  const changed = new Set(change.records.map(({ name }) => name))
  requireEffect(rights, permission, { names: [...changed], what: 'a config that this change set changes or removes' })
  for (const operation of change.operations) {
    // An effect lists the names on which a store operation needs the permission. With `anyOf`, one of them suffices.
    const effect = effectOf(store, operation)
    // Skip the changed configs, which were checked above.
    if (!effect || (effect.anyOf && effect.names.some((name) => changed.has(name)))) continue
    requireEffect(rights, permission, { ...effect, names: effect.names.filter((name) => !changed.has(name)) })
  }
  requireSecrets(store, rights, permission, change)
  // A config must not start a rollout in another team's cluster, or send a secret there.
  if (permission === 'publish') requireAudiences(store, gate, rights, change)
}

/** Whether the client has the permission on at least one name. `deploy` also counts as `publish`. */
const mayAct = (rights: Rights, permission: Permission): boolean =>
  rights.mayBelow(permission, ALL_NAMES) || (permission === 'publish' && rights.mayBelow('deploy', ALL_NAMES))

/** Throws unless the client has the permission on the effect's names. `what` describes them without revealing them. */
function requireEffect(rights: Rights, permission: Permission, { names, anyOf, or, what }: Effect): void {
  // `other` is a second permission that also suffices: `publish` in place of `read`, or else the effect's `or`.
  const other = permission === 'read' ? 'publish' : or
  const may = (name: string): boolean => rights.may(permission, name) || (!!other && rights.may(other, name))
  // The first name that the client lacks. With `anyOf`, one permitted name means that it lacks none.
  const name = anyOf && names.some(may) ? undefined : names.find((one) => !may(one))
  if (name === undefined) return
  // `require` throws an error that shows the name. The errors below are for a client that may not read the name.
  if (rights.may('read', name)) rights.require(permission, name)
  // Keeper's own configs `_keeper/NAME`, except the settings, need the permission `all`. Their error says so.
  if (!/^_keeper\/(?!settings)[^/]+$/.test(name)) throw lacks(rights, permission, what)
  const message = `${rights.principal} lacks the permission all, which a change of ${name} needs`
  throw rights.refused(new KeeperError('E_PERMISSION', message))
}

/** Rechecks the secrets of a parked change set, because a secret may have passed to another team meanwhile. */
function recheckSecrets({ store, gate }: ChangeContext, author: string, { records, namespace }: GuardedChange): void {
  const rights = gate.rightsOf([principalOf(author)])
  // Only the configs that the author may still publish are checked.
  const own = records.filter(({ name }) => rights.may('publish', name))
  requireSecrets(store, rights, 'publish', { records: own, namespace })
}

/** Whether some client could still authenticate as an administrator under these lines. */
function hasAdmin({ tokens, mutual }: ChangeContext, lines: readonly AccessLine[]): boolean {
  const isAdmin = (principal: string): boolean => new Grants(lines, [principal]).isAdmin
  const named = lines.filter(({ who, may }) => may.includes('all') && isAdmin(who)).map(({ who }) => who)
  if (mutual && named.some((who) => who.startsWith('cert:'))) return true
  // The `init` token, from `keeper access init`, has every permission. It can create the token that a line names.
  const mayCreate = named.some((who) => who.startsWith('token:'))
  return tokens.valid().some(({ name, init }) => (init ? mayCreate : isAdmin(`token:${name}`)))
}

/** For each role: the processes or agents that `lines` would shut out, and the line that they need. */
export function shutOutWarnings(store: StoreReader, lines: readonly AccessLine[]): string[] {
  const byRole = groupBy(readShutOut(store, lines), ({ identity }) => roleOf(pathOf(identity)))
  const warnings = Array.from(byRole, ([role, sessions]) => {
    const names = briefList(sessions.map(({ identity }) => identity.instance).sort())
    const who = briefList([...new Set(sessions.map(({ principal }) => principal))].sort())
    const [whom, line] =
      role === AGENT_ROLE
        ? [`the agent of ${names}`, 'may: [agent]']
        : [`${names} of ${role}`, `may: [join], as: ${role}`]
    return `this shuts out ${whom}, connected as ${who}: to stay, each needs a token or certificate with \`${line}\``
  }).sort()
  const more = warnings.splice(limits.touchedNamesMax).length
  return more > 0 ? [...warnings, `this shuts out processes of further roles: ${more}`] : warnings
}
