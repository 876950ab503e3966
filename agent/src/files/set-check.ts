/** Runs the role's `check` on a set of files. */

import { basename } from 'node:path'
import type { CheckReasons } from '../secrets/check-reasons.js'
import { type Check, runCheck } from './check.js'
import type { FileRules } from './file-rules.js'
import type { Rendering } from './file-set.js'
import { buildStage } from './stage.js'

/**
 * Rejects with E_REJECTED if the check refuses a file. A single file is a draft beside the real one. Several files are
 * checked on a stage, also the unchanged ones, because they may include the others.
 */
export async function checkSet(
  rules: FileRules,
  files: readonly Rendering[],
  reasons: CheckReasons,
  signal: AbortSignal,
): Promise<void> {
  const { check } = rules
  if (!check) return
  const demand = async (command: Check, file: string, path: string, real: (text: string) => string): Promise<void> => {
    const refusal = await runCheck(command, path, signal)
    if (!refusal) return
    const why = reasons.of({ ...refusal, output: refusal.output.map(real) })
    throw Object.assign(new Error(`check of ${basename(file)}: ${why}`), { code: 'E_REJECTED' })
  }
  if (files.length <= 1 || !rules.withFolder) {
    for (const one of files)
      await rules.withDraft(one, (draft) => demand(check, one.file, draft, (text) => text.split(draft).join(one.file)))
    return
  }
  await rules.withFolder(async (folder) => {
    const stage = await buildStage(folder, check, files)
    for (const { file } of files) await demand(stage.check, file, stage.pathOf(file), stage.unstaged)
  })
}

/** Rejects unless drafts of all files can be on disk together. */
export async function tryDrafts(rules: FileRules, [first, ...rest]: readonly Rendering[]): Promise<void> {
  if (first) await rules.withDraft(first, () => tryDrafts(rules, rest))
}
