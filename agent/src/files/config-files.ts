/** Delivers configs as files to a program without the SDK, and reports the outcome. `keeper exec` uses it too. */

import { createHash } from 'node:crypto'
import { EventEmitter, once } from 'node:events'
import { basename } from 'node:path'
import type { ConfigReader, FedConfigs, Taken } from '@keeper/sdk'
import { limits } from '../limits.js'
import type { OnChange } from '../protocol.js'
import { CheckReasons } from '../secrets/check-reasons.js'
import { type Check, runCheck } from './check.js'
import { type ReloadWatch, Workers } from './reload.js'
import { whyUnverified } from './verify.js'

export interface Rendering {
  readonly file: string
  readonly text: string
  /** If true, only the file's user and group may read it. */
  readonly isSecret?: boolean
}

/** File → the SHA-256 of its text. */
export type Hashes = Readonly<Record<string, string>>

/** The file versions of a running program. Agents store this in their state file. */
export interface ProgramFiles {
  /** The files that the program started with. */
  readonly started: Hashes
  /** The files that the program was last notified of, by its start or a signal, or that it rereads itself. */
  readonly told: Hashes
  /** The files that the program has been seen to run after a reload. Before the first, they are `started`. */
  readonly confirmed?: Hashes
}

/** The program never gets the files of a `dry-run`. */
export type Purpose = 'delivery' | 'dry-run'

/** How configs are rendered into files, and how the program picks up a change. */
export interface FileRules {
  readonly onChange: OnChange | undefined
  readonly check: Check | undefined
  readonly verify: Check | undefined
  render(configs: FedConfigs, purpose: Purpose): Promise<Rendering[]>
  write(files: readonly Rendering[]): Promise<void>
  /** Writes the text beside its file, and removes it after `use`. */
  withDraft<Result>(file: Rendering, use: (draft: string) => Promise<Result>): Promise<Result>
  /** Called after a change that needs no signal. Rejects if the new file makes the program exit. */
  settle?(revision: number): Promise<void>
  /** The reload signal and its receiver. It is undefined while the program stops, which a reload could undo. */
  reloader(): { readonly pid: number; readonly name: string; send(): void } | undefined
  /** Rejects when the program is not healthy after the signal. */
  confirm(revision: number, signal: AbortSignal): Promise<void>
}

export interface ConfigFilesOptions {
  /** Set when the program is already running. */
  readonly running?: ProgramFiles | undefined
  /** Files that need no check, because this program had them before. */
  readonly passed?: Hashes | undefined
  /** True if the program may have to wait for a slot. */
  readonly mayStandBy: boolean
  /** Called when the files are written, so that the program may start. */
  ready(files: Hashes): void
  /** Called when `told` changes, so that the caller can store it. */
  remember?(files: ProgramFiles): void
  /** Called with the reason why the program needs a restart, or with undefined. */
  restartFor?(reason: string | undefined): void
}

type ApplyContext = Parameters<ConfigReader['apply']>[1]

export const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex')

const hashesOf = (files: readonly Rendering[]): Hashes =>
  Object.fromEntries(files.map(({ file, text }) => [file, hashOf(text)]))

const differing = (hashes: Hashes, from: Hashes): string[] =>
  Object.keys(hashes).filter((file) => hashes[file] !== from[file])

export class ConfigFiles {
  readonly #options: ConfigFilesOptions
  readonly #events = new EventEmitter()
  readonly #reasons = new CheckReasons()
  #running: ProgramFiles | undefined
  #isUp = false
  #workers = new Workers()
  /** The watch of the last reload signal. It is set until that signal is confirmed. */
  #reload: ReloadWatch | undefined
  /** The configs that the program took last. An update of their lists passes the same object. */
  #taken: FedConfigs | undefined
  #hasStoodBy = false
  /** Why the program ended. */
  #failure: unknown
  #written: Hashes = {}
  #passed: Hashes = {}
  #queue: Promise<unknown> = Promise.resolve()

  constructor(options: ConfigFilesOptions) {
    this.#options = options
    this.#running = options.running
  }

  readerFor(rules: FileRules): ConfigReader {
    const check = (configs: FedConfigs, signal: AbortSignal): Promise<void> =>
      this.#serialized(async () =>
        this.#check(rules, this.#unchecked(await rules.render(configs, 'dry-run')), configs, signal),
      )
    return { ...(rules.check && { check }), apply: (configs, context) => this.#apply(rules, configs, context) }
  }

  /** A dry run of new rules: rejects if they cannot render, write or check these configs. It changes no file. */
  tryOut(rules: FileRules, configs: FedConfigs, signal: AbortSignal): Promise<void> {
    return this.#serialized(async () => {
      const files = await rules.render(configs, 'dry-run')
      for (const file of files) await rules.withDraft(file, async () => {})
      await this.#check(rules, files, configs, signal)
    })
  }

  /** Records that the program starts with the current files, after any write in progress. */
  starting(): Promise<ProgramFiles> {
    return this.#serialized(async () => {
      this.#running = { started: this.#written, told: this.#written }
      this.#failure = undefined
      this.#events.emit('change')
      return this.#running
    })
  }

  /** Records that the program is up. A reload signal waits for this. */
  up(): void {
    this.#isUp = true
    this.#events.emit('change')
  }

  /** Records that the program has ended. With `failure`, a pending change fails. */
  ended(failure?: unknown): void {
    this.#running = undefined
    this.#isUp = false
    this.#reload = undefined
    this.#workers = new Workers()
    this.#failure = failure
    this.#events.emit('change')
  }

  /** Resolves when no write and no check is in progress. */
  idle(): Promise<void> {
    return this.#serialized(async () => {})
  }

  /** Writes the files, waits for the program, and notifies it as `onChange` says. Resolves with how far it got. */
  async #apply(rules: FileRules, configs: FedConfigs, context: ApplyContext): Promise<Taken> {
    const { revision, signal } = context
    const { onChange } = rules
    const hashes = await this.#serialized(() => this.#writeFiles(rules, configs, signal))
    this.#options.ready(hashes)
    await this.#awaitStart(signal)
    const changed = this.#running ? differing(hashes, this.#running.told) : []
    const needsRestart = onChange === 'restart' && changed.length > 0
    const names = changed.map((file) => basename(file)).join(', ')
    this.#options.restartFor?.(needsRestart ? `r${revision} changes ${names}` : undefined)
    // This never resolves, because the session of the restarted process sends the ack.
    if (needsRestart) await this.#until(() => false, signal)
    if (changed.length > 0 && onChange !== 'signal') {
      if (onChange === 'reread') this.#markNotified(hashes)
      await rules.settle?.(revision)
      if (!rules.verify) return 'written'
    }
    await this.#awaitUp(signal)
    // Either the program has the current files, or it is not running and will read them when it starts.
    if (!this.#running || onChange === 'restart') return 'applied'
    if (onChange === 'signal' && differing(hashes, this.#running.told).length > 0)
      await this.#signal(rules, hashes, configs === this.#taken, signal)
    await this.#seekEvidence(rules, hashes, context)
    this.#taken = configs
    if (this.#isConfirmed(hashes)) return 'applied'
    return onChange === 'signal' ? 'signalled' : 'written'
  }

  async #signal(rules: FileRules, hashes: Hashes, isListUpdate: boolean, signal: AbortSignal): Promise<void> {
    // The new worker of a reload that is still in progress would pass for evidence of this one.
    if (this.#reload) await this.#reload.outcome(signal, limits.reloadOverlapMs)
    signal.throwIfAborted()
    const reloader = rules.reloader()
    if (!reloader) return
    this.#reload = this.#workers.watch(reloader.pid, reloader.name, isListUpdate)
    reloader.send()
    this.#markNotified(hashes)
  }

  /** Marks the files as confirmed if `verify` or a new worker shows that the program runs them. Rejects if it does not. */
  async #seekEvidence(rules: FileRules, hashes: Hashes, context: ApplyContext): Promise<void> {
    const { revision, signal } = context
    const [reload, { verify }] = [this.#reload, rules]
    if (!reload && (!verify || this.#isConfirmed(hashes))) return
    if (reload) await rules.confirm(revision, signal)
    const unverified = verify && (await whyUnverified(verify, Object.keys(hashes), this.#reasons, signal))
    const needsWorker = reload && !unverified && (!verify || reload.expectsWorkers)
    const outcome = needsWorker ? await reload.outcome(signal) : undefined
    signal.throwIfAborted()
    this.#reload = undefined
    const refusal = outcome?.state === 'refused' ? outcome.why : unverified
    if (refusal) {
      // Forgets the notification, so that the next attempt signals again, also in the next agent.
      if (reload) this.#markNotified({})
      throw new Error(refusal)
    }
    if (verify || outcome?.state === 'seen') this.#remember({ confirmed: hashes })
  }

  #isConfirmed(hashes: Hashes): boolean {
    const running = this.#running
    return !running || differing(hashes, running.confirmed ?? running.started).length === 0
  }

  /** Renders, checks and writes the files. With `onChange: restart` the old files stay until the restart. */
  async #writeFiles(rules: FileRules, configs: FedConfigs, signal: AbortSignal): Promise<Hashes> {
    signal.throwIfAborted()
    const files = await rules.render(configs, 'delivery')
    const hashes = hashesOf(files)
    await this.#check(rules, this.#unchecked(files), configs, signal)
    signal.throwIfAborted()
    const running = this.#running
    const changed = running ? differing(hashes, running.told) : []
    if (rules.onChange === 'restart' && changed.length > 0) return hashes
    // A starting program may read this text, so it needs the signal even if the next change brings the old text back.
    if (rules.onChange === 'signal' && running && changed.length > 0)
      // No file has the hash '', so these files count as changed until the signal is sent.
      this.#markNotified({ ...running.told, ...Object.fromEntries(changed.map((file) => [file, ''])) })
    await rules.write(files.filter(({ file }) => hashes[file] !== this.#written[file]))
    this.#written = hashes
    return hashes
  }

  /** The files that need a check: those whose text has neither passed one nor been given to the program before. */
  #unchecked(files: readonly Rendering[]): Rendering[] {
    const known = [this.#passed, this.#written, this.#running?.told, this.#options.passed]
    return files.filter(({ file, text }) => !known.map((hashes) => hashes?.[file]).includes(hashOf(text)))
  }

  async #check(rules: FileRules, files: readonly Rendering[], configs: FedConfigs, signal: AbortSignal): Promise<void> {
    const { check } = rules
    // All configs pass here before they are written, so `verify` finds their secrets known, too.
    this.#reasons.learn(configs)
    if (!check) return
    for (const one of files) {
      const refusal = await rules.withDraft(one, async (draft) => {
        const found = await runCheck(check, draft, signal)
        return found && { ...found, output: found.output.map((part) => part.split(draft).join(one.file)) }
      })
      if (refusal) {
        const reason = `check of ${basename(one.file)}: ${this.#reasons.of(refusal)}`
        throw Object.assign(new Error(reason), { code: 'E_REJECTED' })
      }
      this.#passed = { ...this.#passed, [one.file]: hashOf(one.text) }
    }
  }

  /** Waits until the program starts. If it gets no slot within a short time, it is a standby, and the wait ends. */
  async #awaitStart(signal: AbortSignal): Promise<void> {
    const standBy = (): void => {
      this.#hasStoodBy = true
      this.#events.emit('change')
    }
    const timer = this.#options.mayStandBy ? setTimeout(standBy, limits.standbyMs) : undefined
    await this.#until(() => this.#running !== undefined || this.#hasStoodBy, signal).finally(() => clearTimeout(timer))
  }

  /** A program that ends before it is up may lose its slot, and a standby never comes up. */
  async #awaitUp(signal: AbortSignal): Promise<void> {
    while (this.#running && !this.#isUp) {
      await this.#until(() => this.#isUp || !this.#running, signal)
      if (!this.#running) this.#hasStoodBy = false
      await this.#awaitStart(signal)
    }
  }

  #markNotified(told: Hashes): void {
    this.#remember({ told })
  }

  #remember(change: Partial<ProgramFiles>): void {
    if (!this.#running) return
    this.#running = { ...this.#running, ...change }
    this.#options.remember?.(this.#running)
  }

  /** Waits until `isDone`. Rejects if `signal` aborts or the program has ended with a failure. */
  async #until(isDone: () => boolean, signal: AbortSignal): Promise<void> {
    for (; ; await once(this.#events, 'change', { signal })) {
      signal.throwIfAborted()
      if (this.#failure) throw this.#failure
      if (isDone()) return
    }
  }

  /** Runs `work` after all earlier work has finished. */
  #serialized<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(work)
    this.#queue = result.catch(() => {})
    return result
  }
}
