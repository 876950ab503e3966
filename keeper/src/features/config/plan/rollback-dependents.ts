/** The configs that depend on one that is rolled back. */

import { briefList } from '../../../base/brief-list.js'
import type { Diagnostic } from '../../../compiler/types.js'
import { isOwnFile } from '../../../model/sources.js'
import { digestOf } from '../records/digest.js'
import type { RollbackRequest } from '../requests.js'
import type { ChangeSetPlan, PublishOptions, PublishView } from '../types.js'
import { withDependents } from './dependents.js'
import { filesOf, planEdit } from './edit.js'
import { compileEdit, scopeOf } from './edit-scope.js'

/**
 * Adds the dependents to the rollback of a source's own file, because no process gets that file itself. If they do not
 * compile with the old file, or the client may not change them, only the file is rolled back. A warning then names the
 * dependents.
 */
export async function withRolledBackDependents(
  view: PublishView,
  alone: ChangeSetPlan,
  { name, rights, compile }: RollbackRequest,
  options: PublishOptions,
): Promise<{ plan: ChangeSetPlan; diagnostics: readonly Diagnostic[] }> {
  const [draft] = alone.drafts
  const names = draft ? [...withDependents([name], [...scopeOf(view, name).values()])] : []
  // `names` starts with the config itself, so a length of 1 means that nothing depends on it.
  if (!draft || names.length === 1) return { plan: alone, diagnostics: [] }
  const mayRead = (one: string): boolean => rights?.may('read', one) ?? true
  const isPermitted = names.every((one) => mayRead(one) && (rights?.may('undo', one) ?? true))
  if (compile && isPermitted && isOwnFile(name) && !draft.record.removed && !draft.before?.record.removed) {
    const files = filesOf(view, draft.record)
    const output = await compileEdit(view, { name, files, isStored: true, rights, compile })
    // Use the result only if the old files compile to exactly the revision that the rollback restores.
    if (output.configs.some((config) => digestOf(config) === digestOf(draft.record)))
      return { plan: { ...planEdit(view, output, { name }, options), blobs: output.blobs }, diagnostics: [] }
  }
  const which = briefList(names.slice(1).filter(mayRead)) || 'other configs'
  const message = `${name} goes back alone, and what depends on it stays as it is: ${which}. \`keeper undo\` takes back a whole change set`
  return { plan: alone, diagnostics: [{ severity: 'warning', rule: 'rollback/dependents', file: '', message }] }
}
