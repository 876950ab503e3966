/** Renders and checks sets of files, and finds the set that a program runs in place of a refused one. */

import { basename } from 'node:path'
import type { FedConfigs } from '@keeper/sdk'
import type { CheckReasons } from '../secrets/check-reasons.js'
import { type Check, runCheck } from './check.js'
import type { FileRules, Purpose } from './file-rules.js'
import type { Rendering } from './file-set.js'
import { type FileSet, type Hashes, hashesOf, hashOf, hasTexts } from './file-set.js'
import type { LastGoodFiles } from './last-good-files.js'
import { buildStage } from './stage.js'

const sourceOf = ({ settings, place }: FileRules, configs: FedConfigs): string =>
  hashOf(
    JSON.stringify([
      settings,
      place,
      ...Object.entries(configs).map(([name, { hash, syntax }]) => [name, hash, syntax]),
    ]),
  )

export class SetMaker {
  readonly #reasons: CheckReasons
  readonly #stored: LastGoodFiles
  readonly #known: () => readonly (Hashes | undefined)[]
  #passed: Hashes | undefined
  #hasRendered = false

  /** `known` gives the files that need no check, because the program has had them. */
  constructor(reasons: CheckReasons, stored: LastGoodFiles, known: () => readonly (Hashes | undefined)[]) {
    this.#reasons = reasons
    this.#stored = stored
    this.#known = known
  }

  async render(rules: FileRules, configs: FedConfigs, purpose: Purpose): Promise<FileSet> {
    // All configs pass here before they are written, so their secrets can be masked in the output of `check` and `verify`.
    this.#reasons.learn(configs)
    const files = await rules.render(configs, purpose)
    if (!this.#hasRendered)
      for (const one of files) if (one.isSecret) this.#reasons.learnReplaced(one, await rules.read(one.file))
    this.#hasRendered = true
    return { files, hashes: hashesOf(files), configs, source: sourceOf(rules, configs), place: rules.place }
  }

  /** Checks a set, unless it has passed or the program has had it. */
  async check(rules: FileRules, set: FileSet, signal: AbortSignal): Promise<void> {
    const known = [this.#passed, this.#stored.set?.hashes, ...this.#known()]
    if (known.some((hashes) => hasTexts(hashes, set))) return
    await checkSet(rules, set.files, this.#reasons, signal)
    this.#passed = set.hashes
  }

  /** Rejects if the rules cannot render, write or check these configs. It changes no file. */
  async tryOut(rules: FileRules, configs: FedConfigs, signal: AbortSignal): Promise<void> {
    const { files } = await this.render(rules, configs, 'dry-run')
    await tryDrafts(rules, files)
    await checkSet(rules, files, this.#reasons, signal)
  }

  /** The stored set. It is rendered anew if it does not fit these rules, or is not of the last good values `good`. */
  async lastGood(rules: FileRules, good: FedConfigs | undefined, failed?: FileSet): Promise<FileSet | undefined> {
    const stored = this.#stored.set?.place === rules.place ? this.#stored.set : undefined
    const configs = good ?? stored?.configs
    if (!configs) return undefined
    const source = sourceOf(rules, configs)
    // A program that takes a new list by a restart must start with it.
    if (source === failed?.source || (source === stored?.source && rules.onChange !== 'restart')) return stored
    const set = await this.render(rules, configs, 'dry-run').catch(() => undefined)
    return set && (await this.#passes(rules, set)) ? set : stored
  }

  #passes(rules: FileRules, set: FileSet): Promise<boolean> {
    return this.check(rules, set, new AbortController().signal).then(
      () => true,
      () => false,
    )
  }
}

/**
 * Runs the role's `check` on a set of files, and rejects with E_REJECTED if it refuses one. A single file is a draft beside the real one. Several files are
 * checked on a stage (stage.ts), also the unchanged ones, because they may include the others.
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
