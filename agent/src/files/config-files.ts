/**
 * Delivers configs as a set of files, and reports the outcome. The previous set is restored only if the program refuses the new one, or if the new one cannot
 * be written. A crash or a failed probe changes no file. Agents and `keeper exec` share it.
 */

import { basename } from 'node:path'
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import type { ConfigReader, FedConfigs, Taken } from '@keeper/sdk'
import { reasonOf } from '../errors.js'
import { limits } from '../limits.js'
import { NotUp } from '../proxy/probe.js'
import { CheckReasons } from '../secrets/check-reasons.js'
import type { FileRules } from './file-rules.js'
import { Recoverable } from './file-rules.js'
import { type FileSet, type Hashes, hasTexts, revisionOf } from './file-set.js'
import { whyHaproxyCannotBind } from './haproxy-binds.js'
import { LastGoodFiles, type LastGoodOptions } from './last-good-files.js'
import { type ProgramFiles, Reader, type ReaderOptions, ReloadRefused } from './reader.js'
import { SetMaker, tryDrafts } from './set-maker.js'

export interface ConfigFilesOptions extends ReaderOptions, LastGoodOptions {
  /** Files that need no check, because this program had them before. */
  readonly passed?: Hashes | undefined
  /** A job does not run at all if its files cannot be rendered or written. */
  readonly isJob?: boolean
  /** The secrets that the keepers have named for the process, with former values. */
  readonly secrets?: () => readonly string[]
  /** False once the process has ended, or has been told to stop. */
  isAlive(): boolean
  /** Called when a whole set is written, so that the program may start. */
  ready(files: Hashes): void
  /** Called with the reason why the program needs a restart, or with undefined. */
  restartFor?(reason: string | undefined): void
}

type DeliveryContext = Parameters<ConfigReader['apply']>[1]

export class ConfigFiles {
  readonly #options: ConfigFilesOptions
  readonly #reasons: CheckReasons
  readonly #reader: Reader
  readonly #lastGood: LastGoodFiles
  readonly #sets: SetMaker
  /** The rules of the last delivery, and the values that the program had taken before it. */
  #last: { readonly rules: FileRules; readonly good: FedConfigs | undefined } | undefined
  /** Undefined before the first write, and after one that has failed. */
  #onDisk: FileSet | undefined
  /** The newest set that the program has got and not refused, or that it gets in place of a refused one. */
  #working: FileSet | undefined
  /** The set of the current start, until the program is up. */
  #starting: FileSet | undefined
  #queue: Promise<unknown>

  constructor(options: ConfigFilesOptions) {
    this.#options = options
    this.#reasons = new CheckReasons(options.secrets)
    this.#reader = new Reader(options)
    this.#lastGood = new LastGoodFiles(options)
    const known = (): (Hashes | undefined)[] => [options.passed, this.#onDisk?.hashes, this.#reader.files?.told]
    this.#sets = new SetMaker(this.#reasons, this.#lastGood, known)
    // A command may quote the files that the program still runs.
    this.#queue = this.#lastGood.loaded.then(() => this.#reasons.learn(this.#lastGood.set?.configs ?? {}))
  }

  readerFor(rules: FileRules): ConfigReader {
    const check = (configs: FedConfigs, signal: AbortSignal): Promise<void> =>
      this.#serialized(async () => this.#sets.check(rules, await this.#sets.render(rules, configs, 'dry-run'), signal))
    return {
      ...(rules.check && { check }),
      apply: (configs, context) => this.#apply(rules, configs, context),
      runs: () => this.#working?.configs,
      unread: () => this.#unreadConfigs(),
      isRunning: this.#reader.files !== undefined,
    }
  }

  /** A dry run of new rules: rejects if they cannot render, write or check these configs. It changes no file. */
  tryOut(rules: FileRules, configs: FedConfigs, signal: AbortSignal): Promise<void> {
    return this.#serialized(() => this.#sets.tryOut(rules, configs, signal))
  }

  /** Records that the program starts, after any write in progress. Rejects if the disk has no whole set. */
  starting(): Promise<ProgramFiles> {
    return this.#serialized(async () => {
      // The last process may have ended while it was offered a refused set again.
      if (!this.#onDisk || this.#lastGood.refusalOf(this.#onDisk)) await this.#goBack(this.#onDisk)
      const set = this.#onDisk
      if (!set) throw new Error('its files are written only in part')
      this.#starting = set
      this.#working = set
      return this.#reader.starting(set.hashes)
    })
  }

  /** Records that the program is up, which makes the set of its start the last good one. */
  up(): void {
    if (this.#starting) this.#lastGood.keep(this.#starting)
    this.#starting = undefined
    this.#reader.up()
  }

  /** Allows reload signals for a program that is not up, because new files may fix it. */
  unhealthy(): void {
    this.#reader.up()
  }

  /** Records a successful exit, which counts as applying the values. */
  async completed(): Promise<void> {
    this.#reader.up()
    // Lets the pending delivery end.
    await nextTurn()
    await this.idle()
  }

  /** Records that the program has ended. With `failure`, a pending change fails. */
  ended(failure?: unknown): void {
    this.#starting = undefined
    this.#reader.ended(failure)
  }

  /** Resolves when no write and no check is in progress. */
  idle(): Promise<void> {
    return this.#serialized(() => this.#lastGood.saved)
  }

  async #apply(rules: FileRules, configs: FedConfigs, context: DeliveryContext): Promise<Taken> {
    const { signal } = context
    this.#last = { rules, good: context.good ?? this.#last?.good }
    const set = await this.#serialized(() => this.#prepare(rules, configs, signal))
    try {
      const taken = await this.#notify(rules, set, context)
      signal.throwIfAborted()
      // Only the process that got the signal can end a refusal.
      if (!this.#hasProcessWith(set)) await this.#requireUnrefused(set)
      await this.#recordTaken(set, taken)
      return taken
    } catch (error) {
      signal.throwIfAborted()
      await this.#recordFailure(rules, set, error, signal)
      throw error
    }
  }

  /** Renders, checks and writes a set. If it rejects, the disk has the set that the program runs instead, if any. */
  async #prepare(rules: FileRules, configs: FedConfigs, signal: AbortSignal): Promise<FileSet> {
    let set: FileSet | undefined
    try {
      signal.throwIfAborted()
      set = await this.#sets.render(rules, configs, 'delivery')
      if (!this.#reader.isUp) await this.#requireUnrefused(set)
      await this.#sets.check(rules, set, signal)
      await this.#checkBinds(rules, set)
      await this.#place(rules, set, signal)
      return set
    } catch (error) {
      signal.throwIfAborted()
      await this.#goBack(set)
      await this.#lastGood.saved
      throw error
    }
  }

  /** Rejects with the earlier reason if a reload has refused `set`, and the program has run another. */
  async #requireUnrefused(set: FileSet): Promise<void> {
    const reason = this.#lastGood.refusalOf(set)
    if (reason && (await this.#fallback(set))) throw new Error(reason)
  }

  #hasProcessWith(set: FileSet): boolean {
    return this.#options.isAlive() && this.#onDisk === set
  }

  /** Puts the old files back if the program has refused `set`. After any other failure it keeps `set`. */
  async #recordFailure(rules: FileRules, set: FileSet, error: unknown, signal: AbortSignal): Promise<void> {
    const isRefused = error instanceof ReloadRefused && this.#hasProcessWith(set)
    if (isRefused) this.#lastGood.refuse(set, error.message)
    else if (error instanceof NotUp || !this.#lastGood.refusalOf(set)) {
      if (this.#onDisk === set) this.#working = set
      return
    }
    await this.#serialized(async () => (signal.aborted ? undefined : this.#goBack(set)))
    // The program may have loaded a part of the refused set, or an earlier set whose outcome is unknown.
    const back = this.#working
    if (isRefused && rules.onChange === 'signal' && back && back === this.#onDisk)
      await this.#reader.signal(rules, back.hashes, signal)
    await this.#lastGood.saved
  }

  /** Refuses a set that HAProxy cannot bind, because HAProxy would drop requests while it tries. */
  async #checkBinds(rules: FileRules, set: FileSet): Promise<void> {
    const running = this.#working ?? this.#lastGood.set
    const reloader = rules.onChange === 'signal' && this.#reader.lacking(set.hashes).length > 0 && rules.reloader()
    if (!running || !reloader || set.source === running.source) return
    const reason = await whyHaproxyCannotBind(reloader.pid, running.files, set.files)
    if (!reason) return
    this.#lastGood.refuse(set, reason)
    throw new Error(reason)
  }

  /** Puts a set on disk. With `onChange: restart` the old files stay until the restart. */
  async #place(rules: FileRules, set: FileSet, signal: AbortSignal): Promise<void> {
    const reader = this.#reader
    const tryAgain = (error: unknown): never => {
      if (!reader.files && !this.#lastGood.set) throw error
      throw new Recoverable(reasonOf(error), (signal) => sleep(limits.listRetryMs, undefined, { signal }))
    }
    // The files must be writable before a restart. Otherwise each restart would lead to another.
    if (rules.onChange === 'restart' && reader.lacking(set.hashes).length > 0)
      return await tryDrafts(rules, set.files).catch(tryAgain)
    if (set.files.length > 1 && reader.lacking(set.hashes).length > 0) await reader.awaitEndOfReading(signal)
    signal.throwIfAborted()
    // A starting program may read this text, so it needs the signal even if the next change brings the old text back.
    // No file has the hash '', so these files count as changed until the signal is sent.
    const unknown = reader.lacking(set.hashes).map((file) => [file, ''])
    if (rules.onChange === 'signal' && unknown.length > 0)
      reader.markNotified({ ...reader.files?.told, ...Object.fromEntries(unknown) })
    await this.#write(rules, set).catch(tryAgain)
  }

  async #write(rules: FileRules, set: FileSet): Promise<void> {
    const before = new Map(this.#onDisk?.files.map(({ file, text }) => [file, text]))
    const changed = set.files.filter(({ file, text }) => text !== before.get(file))
    this.#onDisk = undefined
    await rules.write(changed).catch(async (error: unknown) => {
      // A full disk must not stop a program whose files are there.
      for (const { file, text } of changed) if ((await rules.read(file)) !== text) throw error
    })
    this.#onDisk = set
  }

  /** Waits for the program, and notifies it as `onChange` says. Resolves with how far it got. */
  async #notify(rules: FileRules, set: FileSet, context: DeliveryContext): Promise<Taken> {
    const { revision, signal } = context
    const { onChange } = rules
    const { hashes } = set
    const reader = this.#reader
    this.#options.ready(hashes)
    await reader.awaitStart(signal)
    const changed = reader.lacking(hashes)
    const needsRestart = onChange === 'restart' && changed.length > 0
    const names = changed.map((file) => basename(file)).join(', ')
    this.#options.restartFor?.(needsRestart ? `r${revision} changes ${names}` : undefined)
    if (needsRestart) await reader.awaitRestart(signal)
    if (changed.length > 0 && !onChange && !rules.verify) return 'unread'
    if (changed.length > 0 && onChange !== 'signal') {
      if (onChange === 'reread') reader.markNotified(hashes)
      await rules.settle?.(revision)
      if (!rules.verify) return 'written'
    }
    await reader.awaitUp(signal)
    // It will read the files when it starts. If it has never run, no others are better.
    if (!reader.files) return this.#lastGood.set ? 'standby' : 'applied'
    if (onChange === 'restart') return 'applied'
    if (onChange === 'signal' && reader.lacking(hashes).length > 0 && !(await reader.signal(rules, hashes, signal))) {
      await reader.awaitEnd(hashes, signal)
      return await this.#notify(rules, set, context)
    }
    await reader.seekEvidence(rules, hashes, this.#reasons, context)
    if (reader.runs(hashes)) return 'applied'
    return onChange === 'signal' ? 'signalled' : 'written'
  }

  #unreadConfigs(): string[] {
    const { files = [], hashes = {} } = this.#working ?? {}
    const unread = this.#reader.lacking(hashes)
    return files.flatMap(({ file, config }) => (config && unread.includes(file) ? [config] : []))
  }

  async #recordTaken(set: FileSet, taken: Taken): Promise<void> {
    this.#working = set
    if (taken !== 'unread' && this.#reader.files && !this.#starting && this.#options.isAlive()) this.#lastGood.keep(set)
    await this.#lastGood.saved
  }

  /** Puts the set that the program ran before on disk, in place of `failed`. Without one, the disk stays as it is. */
  async #goBack(failed?: FileSet): Promise<void> {
    const rules = this.#last?.rules
    const set = await this.#fallback(failed)
    this.#working = set
    if (!rules || !set) return
    // A process that has not been given `failed` keeps its files.
    if (this.#reader.files && this.#options.isAlive() && rules.onChange === 'restart') return
    const isThere = hasTexts(this.#onDisk?.hashes, set)
    try {
      await this.#write(rules, set)
    } catch (error) {
      return this.#options.tell(reasonOf(error))
    }
    if (!isThere) this.#options.tell(`its files are those of r${revisionOf(set.configs)}, which it has run before`)
    this.#options.ready(set.hashes)
  }

  async #fallback(failed: FileSet | undefined): Promise<FileSet | undefined> {
    const last = this.#last
    if (!last || this.#options.isJob) return undefined
    const working = this.#working
    if (working && !(failed && hasTexts(working.hashes, failed))) return working
    return await this.#sets.lastGood(last.rules, last.good, failed)
  }

  /** Runs `work` after all earlier work has finished. */
  #serialized<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(work)
    this.#queue = result.catch(() => {})
    return result
  }
}
