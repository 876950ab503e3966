/**
 * Delivers configs as a set of files, and reports the outcome. After a failure it puts back a set that works, and the
 * next start uses that one. Agents and `keeper exec` share it.
 */

import { basename } from 'node:path'
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import type { ConfigReader, FedConfigs, Taken } from '@keeper/sdk'
import { reasonOf } from '../errors.js'
import { limits } from '../limits.js'
import { endsProgram, NotUp } from '../proxy/probe.js'
import { CheckReasons } from '../secrets/check-reasons.js'
import type { FileRules } from './file-rules.js'
import { type FileSet, type Hashes, hasTexts, revisionOf } from './file-set.js'
import { whyHaproxyCannotBind } from './haproxy-binds.js'
import { type Failure, type Proof, ProvenFiles, type ProvenOptions } from './proven.js'
import { type ProgramFiles, Reader, type ReaderOptions } from './reader.js'
import { Recoverable } from './recoverable.js'
import { tryDrafts } from './set-check.js'
import { SetMaker } from './set-maker.js'

export interface ConfigFilesOptions extends ReaderOptions, ProvenOptions {
  /** Files that need no check, because this program had them before. */
  readonly passed?: Hashes | undefined
  /** True if nobody has asked for this start. */
  readonly followsCrash?: boolean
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

/** A set that the program has been given, and has neither taken nor refused. */
interface Trial {
  readonly set: FileSet
  readonly by: Proof
}

export class ConfigFiles {
  readonly #options: ConfigFilesOptions
  readonly #reasons: CheckReasons
  readonly #reader: Reader
  readonly #proven: ProvenFiles
  readonly #sets: SetMaker
  /** The rules of the last delivery, and the values that the program had taken before it. */
  #last: { readonly rules: FileRules; readonly good: FedConfigs | undefined } | undefined
  /** Undefined before the first write, and after one that has failed. */
  #onDisk: FileSet | undefined
  /** The set that the program has taken last, or gets in place of one that has failed. */
  #working: FileSet | undefined
  #trial: Trial | undefined
  /** The source of the refused set that may have its second attempt. */
  #mayRetry: string | undefined
  #queue: Promise<unknown>

  constructor(options: ConfigFilesOptions) {
    this.#options = options
    this.#reasons = new CheckReasons(options.secrets)
    this.#reader = new Reader(options)
    this.#proven = new ProvenFiles(options)
    const known = (): (Hashes | undefined)[] => [options.passed, this.#onDisk?.hashes, this.#reader.files?.told]
    this.#sets = new SetMaker(this.#reasons, this.#proven, known)
    // A command may quote the files that the program still runs.
    this.#queue = this.#proven.loaded.then(() => this.#reasons.learn(this.#proven.set?.configs ?? {}))
  }

  readerFor(rules: FileRules): ConfigReader {
    const check = (configs: FedConfigs, signal: AbortSignal): Promise<void> =>
      this.#serialized(async () => this.#sets.check(rules, await this.#sets.render(rules, configs, 'dry-run'), signal))
    return {
      ...(rules.check && { check }),
      apply: (configs, context) => this.#apply(rules, configs, context),
      runs: () => this.#working?.configs,
    }
  }

  /** A dry run of new rules: rejects if they cannot render, write or check these configs. It changes no file. */
  tryOut(rules: FileRules, configs: FedConfigs, signal: AbortSignal): Promise<void> {
    return this.#serialized(() => this.#sets.tryOut(rules, configs, signal))
  }

  /** Records that the program starts, after any write in progress. Rejects if the disk has no whole set. */
  starting(): Promise<ProgramFiles> {
    return this.#serialized(async () => {
      if (!this.#onDisk) await this.#goBack()
      const set = this.#onDisk
      if (!set) throw new Error('its files are written only in part')
      this.#trial = { set, by: 'start' }
      return this.#reader.starting(set.hashes)
    })
  }

  /** Records that the program is up, which proves the set that it has started with. */
  up(): void {
    if (this.#trial?.by === 'start') {
      this.#proven.prove(this.#trial.set, 'start')
      this.#trial = undefined
    }
    this.#reader.up()
  }

  /** Lets a program that is not up get its signal, because new files may cure it. */
  unhealthy(): void {
    this.#reader.up()
  }

  /**
   * Records an end that nobody has asked for. If the program was trying a set, it has refused it. Resolves with true
   * then, once the set for the next start is on disk.
   */
  async crashed(how: string, wasKilled: boolean): Promise<boolean> {
    if (!this.#trial) return false
    const when = this.#trial.by === 'start' ? 'before it was up' : 'after the change'
    this.#refuse(wasKilled ? 'doubtful' : 'harmed', `the program ended ${when}: ${how}`)
    this.#reader.crashed()
    await this.#serialized(() => this.#goBack())
    await this.#proven.saved
    return true
  }

  /** Records an end with success, which takes the values. After one that `mayBeJob`, the next start gets the newest. */
  async completed(mayBeJob: boolean): Promise<void> {
    if (mayBeJob) this.#proven.markAsJob()
    if (this.#trial?.by === 'start') {
      this.#trial = undefined
      this.#reader.up()
    }
    // Lets the pending delivery end.
    await nextTurn()
    await this.idle()
  }

  /** Records that the program has ended. With `failure`, a pending change fails. */
  ended(failure?: unknown): void {
    this.#trial = undefined
    this.#reader.ended(failure)
  }

  /** Resolves when no write and no check is in progress. */
  idle(): Promise<void> {
    return this.#serialized(() => this.#proven.saved)
  }

  async #apply(rules: FileRules, configs: FedConfigs, context: DeliveryContext): Promise<Taken> {
    const { signal } = context
    this.#last = { rules, good: context.good ?? this.#last?.good }
    let set: FileSet | undefined
    try {
      const written = await this.#serialized(async () => {
        signal.throwIfAborted()
        set = await this.#sets.render(rules, configs, 'delivery')
        await this.#admit(set)
        await this.#sets.check(rules, set, signal)
        await this.#checkBinds(rules, set)
        await this.#place(rules, set, signal)
        return set
      })
      const taken = await this.#notify(rules, written, context)
      await this.#recordTaken(written, taken, context)
      return taken
    } catch (error) {
      signal.throwIfAborted()
      // The end of the process is judged by `crashed`.
      const isRefused = this.#trial?.by === 'reload' && this.#trial.set === set && this.#options.isAlive()
      const failure = error instanceof NotUp ? 'harmed' : 'declined'
      if (isRefused) this.#refuse(failure, reasonOf(error))
      await this.#serialized(async () => (signal.aborted ? undefined : this.#goBack(set)))
      // The program may have taken a part of the refused set, or an earlier one whose outcome is unknown.
      const back = this.#working
      if (isRefused && failure === 'declined' && rules.onChange === 'signal' && back && back === this.#onDisk)
        await this.#reader.signal(rules, back.hashes, signal)
      await this.#proven.saved
      throw error
    }
  }

  /** Rejects with the earlier reason if the program has refused `set`, and there is another that it can run. */
  async #admit(set: FileSet): Promise<void> {
    const refusal = this.#proven.refusalOf(set)
    const running = this.#reader.files
    if (!refusal || this.#proven.mayStart(set) || hasTexts(running?.told, set)) return
    if (!(await this.#fallback(set))) return this.#proven.reopen()
    if (refusal.blame === 'firm') throw new Error(refusal.reason)
    if (running && (this.#mayRetry === set.source || this.#isListUpdate(set))) return this.#proven.retry(set)
    // Even a refused reload does harm: HAProxy closes its listeners while it tries a port.
    if (refusal.blame === 'declined' && this.#options.followsCrash) throw new Error(refusal.reason)
    throw new Recoverable(refusal.reason, async (signal) => {
      await this.#reader.awaitSteady(signal)
      this.#mayRetry = set.source
    })
  }

  /** Declines a set on behalf of a program that would drop requests while it declines it. */
  async #checkBinds(rules: FileRules, set: FileSet): Promise<void> {
    const running = this.#working ?? this.#proven.set
    const reloader = rules.onChange === 'signal' && this.#reader.lacking(set.hashes).length > 0 && rules.reloader()
    if (!running || !reloader || this.#isListUpdate(set)) return
    const reason = await whyHaproxyCannotBind(reloader.pid, running.files, set.files)
    if (!reason) return
    this.#mayRetry = undefined
    this.#proven.refuse(set, 'declined', reason, false)
    throw new Error(reason)
  }

  /** Puts a set on disk. With `onChange: restart` the old files stay until the restart. */
  async #place(rules: FileRules, set: FileSet, signal: AbortSignal): Promise<void> {
    const reader = this.#reader
    const tryAgain = (error: unknown): never => {
      if (!reader.files && !this.#proven.set) throw error
      throw new Recoverable(reasonOf(error), (signal) => sleep(limits.listRetryMs, undefined, { signal }))
    }
    // A restart for files that cannot be written would only be followed by the next.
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
    const before = this.#onDisk?.hashes ?? {}
    const changed = set.files.filter(({ file }) => set.hashes[file] !== before[file])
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
    if (changed.length > 0 && onChange !== 'signal') {
      if (onChange === 'reread') {
        this.#trial ??= { set, by: 'reload' }
        reader.markNotified(hashes)
      }
      await rules.settle?.(revision)
      if (!rules.verify) return 'written'
    }
    await reader.awaitUp(signal)
    // Either the program has the current files, or it is not running and will read them when it starts.
    if (!reader.files || onChange === 'restart') return 'applied'
    if (onChange === 'signal' && reader.lacking(hashes).length > 0) {
      const isMeantToEnd = endsProgram(rules.reloader()?.name ?? '')
      this.#trial = isMeantToEnd ? undefined : { set, by: 'reload' }
      await reader.signal(rules, hashes, signal)
    } else if (rules.verify && !reader.runs(hashes)) this.#trial = { set, by: 'reload' }
    await reader.seekEvidence(rules, hashes, this.#reasons, context)
    if (reader.runs(hashes)) return 'applied'
    return onChange === 'signal' ? 'signalled' : 'written'
  }

  /** Only evidence proves a set. One that is `written` or `signalled` has its trial at the next start. */
  async #recordTaken(set: FileSet, taken: Taken, { isNewest, signal }: DeliveryContext): Promise<void> {
    signal.throwIfAborted()
    this.#working = set
    this.#mayRetry = undefined
    if (this.#trial?.by === 'reload') this.#trial = undefined
    if (!this.#reader.files || this.#trial) return
    if (taken === 'applied' && this.#options.isAlive()) this.#proven.prove(set, 'reload')
    this.#proven.forgive(set)
    if (isNewest) this.#proven.supersedeRefusals()
    await this.#proven.saved
  }

  #isListUpdate(set: FileSet): boolean {
    return set.source === this.#working?.source
  }

  #refuse(failure: Failure, reason: string): void {
    const trial = this.#trial
    this.#trial = undefined
    this.#mayRetry = undefined
    if (!trial) return
    // The instance may have run this set on its last host, so the new host may be the cause.
    const hasMoved = !this.#proven.set && Object.values(this.#last?.good ?? {}).some((one) => one.isLastStart)
    const isListUpdate = trial.by === 'reload' && this.#isListUpdate(trial.set)
    this.#proven.refuse(trial.set, hasMoved && failure === 'harmed' ? 'doubtful' : failure, reason, isListUpdate)
  }

  /** Puts a set that works on disk, in place of `failed`. Without one, the disk stays as it is. */
  async #goBack(failed?: FileSet): Promise<void> {
    const rules = this.#last?.rules
    const set = await this.#fallback(failed)
    this.#working = set
    if (!rules || !set) return
    // A process that has not been given `failed` keeps its files.
    if (this.#reader.files && this.#options.isAlive() && (rules.onChange === 'restart' || this.#trial)) return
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
    return last && (await this.#sets.fallback(last.rules, { working: this.#working, good: last.good }, failed))
  }

  /** Runs `work` after all earlier work has finished. */
  #serialized<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(work)
    this.#queue = result.catch(() => {})
    return result
  }
}
