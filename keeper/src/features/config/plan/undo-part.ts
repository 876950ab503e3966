/** Chooses the configs of a change set that `keeper undo NAME` takes back. */

import { isDeepStrictEqual } from 'node:util'
import { briefList } from '../../../base/brief-list.js'
import { invalidArgument, KeeperError } from '../../../base/errors.js'
import type { Diagnostic } from '../../../compiler/types.js'
import { allowed } from '../../../model/audience.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { decodeRole, programOf, roleFileName, roleOfFile } from '../../../model/role.js'
import type { PublishView } from '../types.js'
import { withDependents } from './dependents.js'
import { deliveredUsersOf } from './secret-change.js'

/** A config as a change set left it, and as it was before. */
export interface ChangedConfig {
  readonly after: ConfigRecord
  readonly before: ConfigRecord | undefined
}

/** The role of a role file, or of a config that no other role gets. */
function roleOf({ name, audience }: ConfigRecord): string | undefined {
  const clusters = allowed(audience, 'cluster')
  const roles = allowed(audience, 'role')
  return roleOfFile(name) ?? (clusters?.length === 1 && roles?.length === 1 ? `${clusters[0]}/${roles[0]}` : undefined)
}

/** The configs that a name stands for. A role stands for its file and for the configs that only it gets. */
export function configsMeantBy(view: Pick<PublishView, 'config' | 'configs'>, name: string): Set<string> {
  const isRole = view.config(roleFileName(name)) !== undefined || !view.config(name)
  const own = isRole ? view.configs().filter(({ record }) => roleOf(record) === name) : []
  return new Set([name, ...own.map(({ record }) => record.name)])
}

/**
 * Returns the configs that go back with `name`:
 *
 * - those that the name stands for;
 * - the role's file and its other configs, if the change set brought a new program to the role;
 * - those that changed only because they refer to one of these.
 *
 * The warnings name the configs that refer to one of these, but stay. Throws E_NOT_FOUND if none goes back.
 */
export function partOf(
  view: PublishView,
  changed: readonly ChangedConfig[],
  name: string,
): { readonly names: string[]; readonly warnings: Diagnostic[] } {
  const meant = configsMeantBy(view, name)
  const live = view.config(name)?.record
  const role = live && roleOf(live)
  const program = (record: ConfigRecord | undefined) => programOf(decodeRole(record, view.blob).deploy?.program)
  const hasNewProgram = changed.some(
    ({ after, before }) => role && after.name === roleFileName(role) && program(after) !== program(before),
  )
  const isNamed = ({ after }: ChangedConfig): boolean =>
    meant.has(after.name) || (hasNewProgram && roleOf(after) === role)
  const named = changed.filter(isNamed).map(({ after }) => after.name)
  if (named.length === 0) throw nothingOfItsOwn(changed, name)
  const edited = changed.filter((one) => !isNamed(one) && !isDeepStrictEqual(one.after.files, one.before?.files))
  const configs = changed.map(({ after, before }) => ({
    name: after.name,
    refs: [...(after.refs ?? []), ...(before?.refs ?? [])],
  }))
  const editedNames = edited.map(({ after }) => after.name)
  const staying = withDependents(editedNames, configs)
  const dependents = [...withDependents(named, configs)].slice(named.length)
  const mixed = dependents.filter((one) => staying.has(one))
  const message = `${briefList(mixed)}: the values from ${name} stay, because the change set also changed others there; \`keeper undo NAME\` takes both back`
  return {
    names: [...named, ...dependents.filter((one) => !staying.has(one))],
    warnings: mixed.length > 0 ? [{ severity: 'warning', rule: 'undo/dependents', file: '', message }] : [],
  }
}

function nothingOfItsOwn(changed: readonly ChangedConfig[], name: string): KeeperError {
  const revision = changed[0]?.after.changeSet ?? ''
  const message = `the change set ${revision} has no config that only ${name} gets: \`keeper undo ${revision}\` takes it back for all roles`
  return new KeeperError('E_NOT_FOUND', message)
}

/** Throws E_INVALID_ARGUMENT if the undo of a secret's change for `name` would also reach other configs. */
export function requireOwnSecret(view: PublishView, secret: string, revision: number, name: string): void {
  if (name === secret) return
  const meant = configsMeantBy(view, name)
  if (deliveredUsersOf(view, secret).every(({ record }) => meant.has(record.name))) return
  const message = `the newest change of ${name} is r${revision} of the secret ${secret}, which other configs use too: \`keeper undo r${revision}\` takes it back for all; \`keeper history ${name}\` lists the changes before it`
  throw invalidArgument(message)
}
