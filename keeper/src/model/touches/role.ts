/**
 * Says how a change set touches the processes of a role that has a file. The rules follow the scheduler
 * (features/deploy/updates.ts), the agent (config-files.ts, new-keys.ts) and the lifecycle (features/control).
 */

import { isDeepStrictEqual } from 'node:util'
import type { Program } from '@keeper/agent'
import { keysWithin } from '@keeper/proto/wire'
import { matches } from '../audience.js'
import type { Placed } from '../placements.js'
import { isAgentsSession, type Process } from '../process.js'
import { type DeploySpec, isAllStartOnly, isProxied, programOf } from '../role.js'
import { labelsOfPath } from '../selector.js'
import { stronger, type Touch } from './kinds.js'
import { type RoleSpecs, type Subject, subjectOf, type TouchView, wantedBy } from './subjects.js'
import { fileTouchOf, type Values } from './values.js'

/** The rules for one role and one change set. It reads placements only when a rule needs them. */
export class RoleTouches {
  readonly #view: TouchView
  readonly #values: Values
  readonly #specs: RoleSpecs
  readonly #wantedBefore: ReadonlySet<string>
  readonly #wantedAfter: ReadonlySet<string>
  readonly #live: readonly Subject[]
  #placed: ReadonlyMap<string, Placed> | undefined
  #unhealthy: ReadonlySet<string> | undefined
  #hasSdk: boolean | undefined

  /** `live` has the role's sessions and readers. */
  constructor(view: TouchView, values: Values, specs: RoleSpecs, live: readonly Subject[]) {
    this.#view = view
    this.#values = values
    this.#specs = specs
    this.#live = live
    this.#wantedBefore = new Set(wantedBy(specs.role, specs.before))
    this.#wantedAfter = new Set(wantedBy(specs.role, specs.after))
  }

  /** The instances that are wanted or placed, but not live. Each has the labels of its host. */
  absent(): Subject[] {
    const { before, after } = this.#specs
    // Processes run on when their role loses its `deploy`. A new `deploy` takes them over.
    const left = !before.deploy && after.deploy ? this.#placements().keys() : []
    const paths = new Set([...this.#wantedBefore, ...this.#wantedAfter, ...left])
    for (const { path } of this.#live) paths.delete(path)
    return Array.from(paths, (path) => subjectOf(this.#placements().get(path)?.labels ?? labelsOfPath(path), false))
  }

  /** What the change of the role's file does to a process. */
  byFile(subject: Subject): Touch | undefined {
    return stronger(this.#byDeploy(subject), this.#byLifecycle(subject))
  }

  /** What another value of a config does to a process. `plain` is the touch of a process that reads the config itself. */
  byValue(subject: Subject, name: string, plain: Touch): Touch | undefined {
    const { path, hasSession, labels } = subject
    const deploy = this.#specs.after.deploy
    if (!deploy || !this.#wantedBefore.has(path)) return hasSession ? plain : undefined
    const { program, schedule } = deploy
    if (program.render && this.#getsFiles(subject)) {
      const values = this.#values
      const before = (one: string): string => values.before(one, labels)
      const after = (one: string): string => (one === name ? values.after(one, labels) : before(one))
      if (plain === 'removal') return Object.keys(program.render).some(isOf(name)) ? plain : undefined
      return values.changeFiles([program, before], [program, after]) ? this.#byRendering(subject, deploy) : undefined
    }
    if (hasSession) return this.#readsItself(subject) ? plain : undefined
    if (schedule) return this.#view.hasJoined(path) ? 'next-run' : undefined
    if (!this.#mayRead(subject)) return undefined
    return this.#isRunning(subject) ? plain : 'next-run'
  }

  /** What another order or spelling of the same value does to a process. */
  byRespelling(subject: Subject, name: string): Touch | undefined {
    const deploy = this.#wantedBefore.has(subject.path) ? this.#specs.after.deploy : undefined
    if (!deploy) return subject.hasSession && this.#values.isRespelled(name, subject) ? 'value' : undefined
    const isRespelled = ([what, file]: [string, string]): boolean =>
      isOf(name)(what) && this.#values.isRespelled(name, subject, file)
    return Object.entries(deploy.program.render ?? {}).some(isRespelled)
      ? this.#byRendering(subject, deploy)
      : undefined
  }

  /** The changed start-only keys of a config that a process reads, and what they do to it. */
  byStartOnly(subject: Subject, name: string): { readonly how: Touch; readonly keys: readonly string[] } {
    const { after } = this.#specs
    const deploy = this.#wantedBefore.has(subject.path) ? after.deploy : undefined
    const files = deploy?.program.render && this.#getsFiles(subject) ? Object.keys(deploy.program.render) : undefined
    const isAll = [this.#specs.before, after].some((spec) => isAllStartOnly(spec, files !== undefined))
    const parts = files?.filter(isOf(name)).map((what) => what.slice(name.length + 1))
    const changed = this.#values.startOnlyKeys(name, subject.labels, isAll)
    const keys = parts ? keysWithin(changed, parts) : changed
    if (!deploy) return { how: 'needs-restart', keys }
    return { how: deploy.schedule || !this.#isRunning(subject) ? 'next-run' : 'restart', keys }
  }

  /** What a new value of a secret in `deploy.env` does to a process. */
  byEnvSecret(subject: Subject): Touch | undefined {
    if (!this.#wantedBefore.has(subject.path)) return undefined
    const isIdle = this.#specs.after.deploy?.schedule || !this.#isRunning(subject) || this.#lacksProgram(subject)
    return isIdle ? 'next-run' : 'restart'
  }

  /** False for a program that has joined by itself. Its agent renders files only for its start. */
  #getsFiles(subject: Subject): boolean {
    const isNew = !isProxied(this.#specs.before.deploy?.program)
    return isNew || !subject.hasSession || !this.#readsItself(subject)
  }

  #byDeploy(subject: Subject): Touch | undefined {
    const { path } = subject
    const before = this.#specs.before.deploy
    const after = this.#specs.after.deploy
    if (!before && !after) return undefined
    const placed = this.#placements().get(path)
    if (!after) return placed && (this.#specs.stopsRole ? 'stop' : 'undeploy')
    // An instance beyond the old count is leaving already.
    const stays = before ? this.#wantedBefore.has(path) : placed !== undefined
    if (!this.#wantedAfter.has(path)) return stays && placed ? 'stop' : undefined
    if (!stays) return after.schedule ? 'next-run' : 'start'
    const wasJob = before ? before.schedule !== undefined : placed?.isJob
    if (wasJob && !after.schedule) return 'start'
    if (!wasJob && after.schedule && this.#isRunning(subject)) return 'stop'
    // During a rollout, an instance that it has not reached still has the program that an undo brings back.
    const isNewKeys =
      !isDeepStrictEqual(before?.program, after.program) && !isDeepStrictEqual(placed?.program, after.program)
    const isNewHosts = before !== undefined && !isDeepStrictEqual(before.hosts, after.hosts)
    if (!placed || after.schedule || !this.#isRunning(subject))
      return isNewKeys || isNewHosts || !isDeepStrictEqual(before?.schedule, after.schedule) ? 'next-run' : undefined
    if (isNewHosts && mustMove(placed, after)) return 'move'
    if (!isNewKeys) return undefined
    const isNewProgram = [before?.program, placed.program].every((one) => programOf(one) !== programOf(after.program))
    if (!isNewProgram) return this.#byKeys(subject, before?.program ?? placed.program, after)
    return this.#lacksProgram(subject) ? 'next-run' : 'restart'
  }

  /** True for a standby whose program its agent starts only in a slot. */
  #lacksProgram(subject: Subject): boolean {
    const isStandby =
      this.#specs.after.slots !== undefined && this.#view.process(subject.path).life?.state === 'standby'
    return isStandby && !this.#readsItself(subject)
  }

  /** What keys of `deploy` that are no part of the program do to a running process. */
  #byKeys(subject: Subject, old: Program, deploy: DeploySpec): Touch {
    const { program } = deploy
    const waitsForStart =
      (isProxied(old) && !isProxied(program)) ||
      (!isProxied(old) && isProxied(program) && this.#specs.after.slots !== undefined) ||
      (program.artefact !== undefined && !old.render && program.render !== undefined)
    if (waitsForStart) return 'next-run'
    const { path, labels } = subject
    const values = this.#values
    // Without `onChange` and `signal`, a program knows only the files that it started with.
    const isBehind = old.render && !old.onChange && !old.signal && fileTouchOf(program) !== 'file'
    const startedMs = isBehind ? startOf(this.#view.process(path)) : undefined
    const current = (name: string): string => values.before(name, labels)
    const known = startedMs === undefined ? current : (name: string): string => values.at(startedMs, name, labels)
    const next = (name: string): string => values.after(name, labels)
    return values.changeFiles([old, known], [program, next]) ? this.#byRendering(subject, deploy) : 'settings'
  }

  /** What a changed file does to a process. */
  #byRendering(subject: Subject, { program, schedule }: DeploySpec): Touch {
    const touch = fileTouchOf(program)
    if (schedule) return subject.hasSession && touch !== 'restart' ? touch : 'next-run'
    if (!this.#isRunning(subject)) return 'next-run'
    // The program of a standby does not run.
    const hasSlots = this.#specs.before.slots !== undefined
    return hasSlots && this.#view.process(subject.path).life?.state === 'standby' ? 'file' : touch
  }

  /** What the slots and the timeouts do to a process. The keepers send them over its session. */
  #byLifecycle({ path, hasSession }: Subject): Touch | undefined {
    const { before, after } = this.#specs
    if (!hasSession) return undefined
    const isSame = (['startMs', 'drainMs', 'stopMs', 'whenCutOff'] as const).every((key) => before[key] === after[key])
    const settings = isSame ? undefined : 'settings'
    if (before.slots === after.slots) return settings
    const { life, stopped } = this.#view.process(path)
    if (life?.state === 'starting' || life?.state === 'active') return 'reslot'
    if (life?.state !== 'standby' || stopped) return settings
    if (after.slots === undefined) return life.needsSlot ? settings : 'start'
    // The leader decides later which standbys get the added slots.
    return after.slots > (before.slots ?? 0) ? 'settings' : settings
  }

  /** False for an instance without a host, and for one that an operator stopped. */
  #isRunning({ path, hasSession }: Subject): boolean {
    if (hasSession) return true
    return Boolean(this.#placements().get(path)?.labels.host) && !this.#view.process(path).stopped
  }

  /** False if the session is the agent's, which reads only the configs that it renders. */
  #readsItself({ path }: Subject): boolean {
    const identity = this.#view.process(path).live?.identity
    return !identity || !isAgentsSession(identity)
  }

  /** True if an instance without a session may read configs: its role uses the SDK, or it may be failing on a config. */
  #mayRead({ path, labels }: Subject): boolean {
    if (!this.#placements().has(path)) return false
    this.#hasSdk ??= this.#live.some((one) => one.hasSession && this.#readsItself(one))
    if (this.#hasSdk) return true
    this.#unhealthy ??= this.#view.unhealthy(this.#specs.role)
    return this.#unhealthy.has(labels.instance ?? '')
  }

  #placements(): ReadonlyMap<string, Placed> {
    this.#placed ??= new Map(this.#view.placed(this.#specs.role).map((one) => [one.path, one]))
    return this.#placed
  }
}

/** When the agent wrote a program's first files. It opens the session just before, and again after its own restart. */
const startOf = ({ live, run }: Process): number | undefined =>
  run && Math.min(run.sinceWallMs, live?.startedWallMs ?? run.sinceWallMs)

/** Returns a test of whether a key of `render` names the config. */
const isOf =
  (name: string) =>
  (what: string): boolean =>
    what === name || what.startsWith(`${name}#`)

/** An instance with data stays on its host. */
function mustMove({ hostLabels, program }: Placed, { hosts }: DeploySpec): boolean {
  const wanted = Object.fromEntries(Object.entries(hosts).map(([label, value]) => [label, String(value)]))
  return !program.data && !matches(wanted, hostLabels)
}
