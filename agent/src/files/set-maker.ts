/** Renders and checks sets of files, and finds one that works in place of a set that has failed. */

import type { FedConfigs } from '@keeper/sdk'
import type { CheckReasons } from '../secrets/check-reasons.js'
import type { FileRules, Purpose } from './file-rules.js'
import { type FileSet, type Hashes, hashesOf, hashOf, hasTexts } from './file-set.js'
import type { ProvenFiles } from './proven.js'
import { checkSet, tryDrafts } from './set-check.js'

const sourceOf = ({ settings, place }: FileRules, configs: FedConfigs): string =>
  hashOf(
    JSON.stringify([
      settings,
      place,
      ...Object.entries(configs).map(([name, { hash, syntax }]) => [name, hash, syntax]),
    ]),
  )

/** What a program can go back to, newest first. The proven set follows. */
export interface WaysBack {
  /** The set that it has taken last. */
  readonly working: FileSet | undefined
  /** Its last good values. */
  readonly good: FedConfigs | undefined
}

export class SetMaker {
  readonly #reasons: CheckReasons
  readonly #proven: ProvenFiles
  readonly #known: () => readonly (Hashes | undefined)[]
  #passed: Hashes | undefined
  #hasRendered = false

  /** `known` gives the files that need no check, because the program has had them. */
  constructor(reasons: CheckReasons, proven: ProvenFiles, known: () => readonly (Hashes | undefined)[]) {
    this.#reasons = reasons
    this.#proven = proven
    this.#known = known
  }

  async render(rules: FileRules, configs: FedConfigs, purpose: Purpose): Promise<FileSet> {
    // All configs pass here before they are written, so `check` and `verify` find their secrets known.
    this.#reasons.learn(configs)
    const files = await rules.render(configs, purpose)
    if (!this.#hasRendered)
      for (const one of files) if (one.isSecret) this.#reasons.learnReplaced(one, await rules.read(one.file))
    this.#hasRendered = true
    return { files, hashes: hashesOf(files), configs, source: sourceOf(rules, configs), place: rules.place }
  }

  /** Checks a set, unless it has passed or the program has had it. */
  async check(rules: FileRules, set: FileSet, signal: AbortSignal): Promise<void> {
    const known = [this.#passed, this.#proven.set?.hashes, ...this.#known()]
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

  /** The newest set that has not failed. A job has none, because a failed run must not be repeated with older files. */
  async fallback(rules: FileRules, { working, good }: WaysBack, failed?: FileSet): Promise<FileSet | undefined> {
    if (this.#proven.isJob) return undefined
    const proven = this.#proven.set?.place === rules.place ? this.#proven.set : undefined
    const works = (set: FileSet): boolean => this.#proven.mayStart(set) && set !== failed
    if (working && works(working)) return working
    // `good` may be newer than the proven set, after a change without evidence.
    // A program that takes a new list by a restart must start with it.
    for (const configs of [good, proven?.configs]) {
      if (!configs || sourceOf(rules, configs) === failed?.source) continue
      if (sourceOf(rules, configs) === proven?.source && rules.onChange !== 'restart') break
      const set = await this.render(rules, configs, 'dry-run').catch(() => undefined)
      if (set && works(set) && (await this.#passes(rules, set))) return set
    }
    return proven
  }

  #passes(rules: FileRules, set: FileSet): Promise<boolean> {
    return this.check(rules, set, new AbortController().signal).then(
      () => true,
      () => false,
    )
  }
}
