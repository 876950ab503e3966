import { KeeperError } from '../../../base/errors.js'
import type { CompileOutput, SourceFile } from '../../../compiler/types.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { digestOf } from '../records/digest.js'
import type { EditRequest } from '../requests.js'
import type { ChangeSetPlan, PublishOptions, PublishView } from '../types.js'
import { draftOf } from './drafts.js'
import { planIntervention } from './intervention.js'
import { invalid } from './plan.js'

/** The source files of a config. Throws E_NOT_FOUND for a deleted file. */
export const filesOf = (view: PublishView, { files }: ConfigRecord): SourceFile[] =>
  files.map(({ path, hash }) => {
    const bytes = view.blob(hash)
    if (!bytes) throw new KeeperError('E_NOT_FOUND', `the text of ${path} is gone`, { path })
    return { path, bytes }
  })

export const byPath = (a: SourceFile, b: SourceFile): number => (a.path < b.path ? -1 : 1)

/** Throws E_NOT_FOUND for a config that is not live, E_MOVED if it changed after the editor read it. */
export function requireBase(
  view: PublishView,
  { name, baseRevision }: Pick<EditRequest, 'name' | 'baseRevision'>,
): void {
  const live = view.config(name)
  if (!live || live.record.removed) throw new KeeperError('E_NOT_FOUND', `no config ${name}`, { name })
  if (live.modRevision === baseRevision) return
  const message = `${name} was changed while you edited it: it is r${live.modRevision} now, and was r${baseRevision}`
  throw new KeeperError('E_MOVED', message, { name })
}

/**
 * Plans an edit. One transaction changes the edited config and all configs that use the edited files. It also puts a
 * hold on the edited config, so that its source does not revert the edit. `output` is compiled from live configs, so
 * the transaction fails if a config changes meanwhile. The plan is empty if nothing differs.
 */
export function planEdit(
  view: PublishView,
  output: CompileOutput,
  { name }: Pick<EditRequest, 'name'>,
  options: PublishOptions,
): ChangeSetPlan {
  const intervention = { holds: [name], compiledAt: view.revision }
  if (!output.ok) return { ...planIntervention(view, [], intervention, options), problems: [invalid(output)] }
  const drafts = output.configs.flatMap((config) => draftOf(view, config, digestOf(config), options))
  return planIntervention(view, drafts, intervention, options, output.blobs)
}
