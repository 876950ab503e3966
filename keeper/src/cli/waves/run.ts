/** Brings one change to several sites, wave by wave. See README.md. */

import { setMaxListeners } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { briefList } from '../../base/brief-list.js'
import { asKeeperError, ExitCode, KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { oneLine } from '../../base/one-line.js'
import { spokenDuration } from '../../base/times.js'
import { namesOf } from '../client/undoing.js'
import { parseWait, type Wait, type WaitOptions } from '../client/waiting.js'
import type { WaveOptions } from '../input/waves.js'
import { counted } from '../output/counted.js'
import { type ChangeSet, canGoBack } from '../sites/history.js'
import { remediesOf } from '../sites/merging.js'
import { exitCodeAtSite, type Several, worstOf } from '../sites/several.js'
import { noWaitError, type WavePlan, wavePlanOf } from '../sites/wave-plan.js'
import type { Change, Checked } from './change.js'
import { type Check, checkEverywhere } from './check.js'
import { type Decision, decide, hasEnded } from './decision.js'
import { forerunnerAt, unprovenAt } from './forerunner.js'
import { printReverted, Report } from './report.js'
import { type Revertible, revertEverywhere } from './revert.js'
import { asStop, failureIn, Stop, WaveSite } from './site.js'
import { takeBack } from './take-back.js'

export interface RunOptions extends WaitOptions, WaveOptions {
  readonly dryRun?: boolean
  readonly onlyRevert?: boolean
}

interface Plan extends WavePlan {
  readonly wait: Wait
  readonly keep: boolean
}

function planOf({ choice, output }: Several, options: RunOptions): Plan {
  const wait = parseWait({ wait: '100%', ...options }, output)
  if (!wait) throw noWaitError()
  return { ...wavePlanOf(choice, options), wait, keep: options.keep ?? false }
}

/** Returns the exit code. */
export async function runWaves(several: Several, change: Revertible, options: RunOptions): Promise<number> {
  const plan = planOf(several, options)
  several.output.progress(`checking at ${counted(plan.waves.flat().length, 'site')}`)
  const doubted = new Map<string, readonly ChangeSet[]>()
  const checkAll = (): Promise<Check> => checkEverywhere(several, plan.waves.flat(), change, !plan.keep, doubted)
  const first = await checkAll()
  const back = await revertEverywhere(several.output, change, first, plan.watchMs)
  const isReverted = back.sites.length > 0
  if (isReverted || options.onlyRevert) printReverted(several.output, back.sites, options.dryRun)
  // A site that refuses the other files is no failure of the way back, but a silent one is.
  if (options.onlyRevert)
    return worstOf([back.code, first.seen.length < plan.waves.flat().length ? first.print() : ExitCode.done])
  const check = back.isTried && !options.dryRun ? await checkAll() : first
  const decision = decide(change, check.seen, { ...plan, keep: plan.keep || options.dryRun === true })
  const run = new Run(several, change, plan, check, decision.id)
  if (decision.to === 'take-back') return run.endTakeBack(decision)
  const code = check.print()
  if (code !== ExitCode.done) return run.refuse(code)
  if (decision.to === 'give-way' && !(isReverted && options.dryRun)) return run.giveWay(decision)
  // A doubt about an earlier change must not stop all teams, so the run begins again without it.
  const without = async ({ site, doubted: sets, message }: Stop): Promise<number | undefined> => {
    const known = doubted.get(site.name) ?? []
    if (sets.every((set) => set.secret || known.some(({ id }) => id === set.id))) return undefined
    doubted.set(site.name, [...known, ...sets])
    const rest = await checkAll()
    if (rest.errors.size > 0 || rest.seen.every(({ checked }) => checked?.isLive)) return undefined
    site.context.output.error(message)
    return new Run(several, change, plan, rest, decision.id).go(isReverted, without)
  }
  return options.dryRun ? run.show() : run.go(isReverted, without)
}

class Run {
  readonly #several: Several
  readonly #change: Change
  readonly #plan: Plan
  readonly #check: Check
  readonly #id: string
  readonly #report: Report
  /** In the order of the waves. */
  readonly #sites: readonly WaveSite[]
  /** The sites that had the change when this run found it done. They keep it, whatever happens at the others. */
  readonly #final: readonly WaveSite[]

  constructor(several: Several, change: Change, plan: Plan, check: Check, id: string) {
    this.#several = several
    this.#change = change
    this.#plan = plan
    this.#check = check
    this.#id = id
    this.#report = new Report(
      several.output,
      plan.waves.flat().map(({ name }) => name),
    )
    this.#sites = check.seen.map(({ site, context, history, checked }) => {
      const wave = 1 + plan.waves.findIndex((some) => some.includes(context.site))
      const output = { ...several.output, ...this.#report.outputOf(site, wave), siteOption: context.output.siteOption }
      const hasFiles = checked?.isLive === true && !checked.waiting?.length
      return new WaveSite({ ...context, output }, wave, id, history, hasFiles)
    })
    for (const site of this.#sites) site.allSites = ` --site ${several.nameOf(this.#sites.map(({ name }) => name))}`
    this.#final = hasEnded(this.#sites) ? this.#sites.filter(({ standing }) => standing.set) : []
  }

  /** A change that was done before goes back only at the sites that this run brings it to. */
  get #undoCommand(): string {
    const late = this.#sites.filter((site) => !this.#final.includes(site) && !site.hadIt).map(({ name }) => name)
    const sites = this.#final.length > 0 && late.length > 0 ? this.#several.nameOf(late) : this.#several.nameOf()
    return `keeper undo ${this.#id} --site ${sites}`
  }

  refuse(code: number): number {
    const { errors } = this.#check
    const failed = [...errors.keys()].sort()
    // Bad files and holds need a repair. A site that cannot take part may be left out.
    const needsRepair = [...errors.values()].some(
      ({ kind }) => kind.exit === ExitCode.invalidConfig || kind.exit === ExitCode.conflict,
    )
    const maySkip = !needsRepair && failed.length < this.#plan.waves.flat().length
    const skip = maySkip ? ` · --skip ${failed.join()} goes on without ${failed.length > 1 ? 'them' : 'it'}` : ''
    this.#report.end('refused', '', this.#sites, [`the check failed, and nothing was changed${skip}`])
    return code
  }

  giveWay({ site, standing: { stage, set, parked } }: Extract<Decision, { to: 'give-way' }>): never {
    const { author = '', reason = '' } = set ?? parked ?? {}
    const what = `${this.#id} of ${this.#change.subject} by ${author}${reason && ` (${oneLine(reason)})`}`
    const stages: Partial<Record<typeof stage, string>> = { parked: 'is parked', 'rolling-out': 'rolls out' }
    const state = stages[stage] ?? `came less than ${spokenDuration(this.#plan.watchMs)} ago`
    const message = `another change is on its way: ${what} ${state} at ${site}. Let it end, or take it back with \`${this.#undoCommand}\`; nothing was changed`
    throw new KeeperError('E_CONFLICT', message, { changeSet: this.#id, site })
  }

  /** Ends the take-back of an earlier run. */
  endTakeBack({ site, standing }: Extract<Decision, { to: 'take-back' }>): Promise<number> {
    const failed = this.#sites.find(({ name }) => name === site) as WaveSite
    return this.#stop(new Stop(failed, 'failure', ExitCode.rejected, failureIn(standing) ?? ''))
  }

  #begin(): void {
    const report = this.#report
    const names = [...new Set(this.#sites.flatMap((site) => this.#checked(site).names))]
    const skipped = this.#plan.skipped.length > 0 ? ` · skipped: ${this.#plan.skipped.join(', ')}` : ''
    const what = names.length > 0 ? ` · ${this.#id} changes ${briefList(names)}` : ''
    report.say(`checked at ${counted(this.#sites.length, 'site')}${what}${skipped}`)
    report.leaveOut(this.#check.seen)
  }

  /** `without` may carry the change on without what a Stop doubts. It resolves with its exit code if it has. */
  async go(isReverted: boolean, without: (stop: Stop) => Promise<number | undefined>): Promise<number> {
    const report = this.#report
    this.#begin()
    // One approval covers all sites, so the approver must see what it lets through at each.
    for (const site of this.#sites)
      for (const guard of this.#checked(site).guards) report.say(`  ${site.name} will park it: ${guard}`)
    const interrupted = new Promise<never>((_, reject) => {
      const { signal } = this.#several
      if (signal.aborted) reject(signal.reason)
      signal.addEventListener('abort', () => reject(signal.reason))
    })
    try {
      for (const wave of new Set(this.#sites.map((site) => site.wave)))
        await Promise.race([interrupted, this.#wave(wave)])
    } catch (thrown) {
      if (this.#several.signal.aborted) return this.#interrupted()
      if (!(thrown instanceof Stop)) throw thrown
      return (await without(thrown)) ?? this.#stop(thrown)
    }
    await Promise.all(this.#sites.map((site) => this.#recordEnd(site)))
    const isChanged = this.#sites.some(({ standing }) => standing.set)
    const wayBack = `to take it back: ${this.#undoCommand}`
    if (report.waiting.length > 0) {
      const rest = isChanged ? `the rest is done · ${wayBack}` : 'nothing else to change'
      report.end(isChanged ? 'partial' : 'refused', this.#id, this.#sites, [`${report.waitingText} · ${rest}`])
      return ExitCode.conflict
    }
    const isAll = !isReverted && !report.leavesOut
    report.end('done', this.#id, this.#sites, [
      isChanged ? `done · ${wayBack}` : `nothing ${isAll ? '' : 'else '}to change`,
    ])
    return ExitCode.done
  }

  async #recordEnd(site: WaveSite): Promise<void> {
    const { client, namespace, output } = site.context
    if (!site.standing.set || site.standing.set.waveEnded) return
    await site
      .patiently(() => client.call('changes', 'EndWave', { namespace, changeSet: this.#id }))
      .catch((thrown) => {
        const { message } = asKeeperError(thrown)
        output.error(`has not recorded that the change is done: ${message} · the same command does that`)
      })
  }

  /** For a dry run. */
  show(): number {
    this.#begin()
    for (const site of this.#sites) {
      const { isLive, names, guards } = this.#checked(site)
      const parks = guards.map((guard) => `  would be parked: ${guard}`)
      this.#report.row(site, 'checked', isLive ? 'nothing to change' : `would change ${briefList(names)}`, parks)
    }
    this.#report.end('checked', this.#id, this.#sites)
    return this.#report.waiting.length > 0 ? ExitCode.conflict : ExitCode.done
  }

  #seen({ name }: WaveSite): Check['seen'][number] {
    return this.#check.seen.find(({ site }) => site === name) as Check['seen'][number]
  }

  /** A run goes only if every site has passed the check. */
  #checked(site: WaveSite): Checked {
    return this.#seen(site).checked as Checked
  }

  /** Rejects with a Stop. */
  async #wave(wave: number): Promise<void> {
    const sites = this.#sites.filter((site) => site.wave === wave)
    const later = this.#sites.filter((site) => site.wave > wave)
    const lacks = (site: WaveSite): boolean => !this.#checked(site).isLive
    // An earlier run began a later wave only after this one was good.
    const isPassed =
      (sites.every(({ standing }) => standing.set?.waveEnded) ||
        later.some(({ standing }) => standing.stage !== 'absent')) &&
      sites.every((site) => !lacks(site) && site.standing.set)
    // A site that has the files gets them too, because they may end a hold there.
    await this.#publish(sites)
    const passage = {
      id: this.#id,
      subject: this.#change.subject,
      watchMs: this.#plan.watchMs,
      later: later.map((site) => ({ history: site.history, names: this.#checked(site).names })),
    }
    for (const site of isPassed ? [] : sites) {
      site.forerunner = forerunnerAt(this.#seen(site), this.#checked(site).names, passage)
      site.unproven = unprovenAt(this.#seen(site).history, passage)
    }
    // Nobody has watched since an earlier run died or halted, so its watch begins again.
    const watched = await this.#waitAndWatch(sites, isPassed ? 0 : this.#plan.watchMs)
    // A site's own change set comes first, because it may be the cure.
    await atEach(sites, (site) => site.judgeForerunner(this.#plan.wait))
    const goodFor = isPassed
      ? 'in an earlier run'
      : this.#plan.watchMs > 0 && `for ${spokenDuration(this.#plan.watchMs)}`
    for (const site of sites) {
      const [result = 'no config uses it', ...details] = site.report
      const time = watched.has(site) && goodFor ? ` · good ${goodFor}` : ''
      this.#report.row(site, 'good', site.standing.set ? `${result}${time}` : this.#report.idleText, details)
    }
  }

  async #publish(sites: readonly WaveSite[]): Promise<void> {
    // Of two operators who begin at the same time, the first site lets only one go on.
    for (const some of [sites.slice(0, 1), sites.slice(1)]) {
      this.#several.signal.throwIfAborted()
      // A take-back must not overtake a publish, so all of them end first.
      const steps = some.map((site) => atEach([site], () => site.publish(this.#checked(site), !this.#plan.keep)))
      const stops = (await Promise.allSettled(steps)).flatMap((one): Stop[] =>
        one.status === 'rejected' ? [one.reason] : [],
      )
      if (stops[0]) throw stops.find(({ kind }) => kind === 'failure') ?? stops[0]
    }
  }

  /**
   * Returns the watched sites, each with the length of its watch. Meanwhile it looks at every site that has the
   * change, because an earlier wave may turn bad late.
   */
  async #waitAndWatch(sites: readonly WaveSite[], waveWatchMs: number): Promise<Map<WaveSite, number>> {
    const ended = new AbortController()
    const signal = AbortSignal.any([ended.signal, this.#several.signal])
    setMaxListeners(0, signal)
    const having = this.#sites.filter(
      (site) => sites.includes(site) || site.forerunner || site.standing.stage !== 'absent',
    )
    const watched = new Map<WaveSite, number>()
    const waitAndWatch = async (): Promise<void> => {
      await atEach(sites, async (site) => {
        const forMs = await site.wait(this.#checked(site), this.#plan.wait, waveWatchMs, signal)
        if (forMs !== undefined) watched.set(site, forMs)
      })
      const watchMs = Math.max(0, ...watched.values())
      if (watchMs === 0) return
      const names = sites.flatMap((site) => (watched.has(site) ? site.name : [])).join(', ')
      const until = new Date(Date.now() + watchMs).toISOString()
      this.#several.output.error(
        `wave ${sites[0]?.wave}  watching ${names} for ${spokenDuration(watchMs)}, until ${until}`,
      )
      await sleep(watchMs, undefined, { signal })
      await atEach(having, (site) => site.until('good', signal))
    }
    try {
      await Promise.race([waitAndWatch(), atEach(having, (site) => site.monitor(signal))])
    } finally {
      ended.abort()
    }
    // Silence during the last seconds of the watch is no evidence.
    await atEach(having, (site) => site.look())
    return watched
  }

  async #stop({ site, kind, exitCode, message, cause }: Stop): Promise<number> {
    const isFailure = kind === 'failure'
    this.#report.row(
      site,
      isFailure ? 'failed' : 'stopped',
      message,
      site.report.map((line) => `  ${line.trimStart()}`),
    )
    if (cause instanceof KeeperError) this.#several.output.error(remediesOf([cause]))
    const why = [message, ...site.report.slice(0, 1)].map(oneLine).join(' · ').replace(/ {2,}/g, ' ')
    if (isFailure && !this.#plan.keep) return this.#takeBack(`failed at ${site.name}: ${why}`)
    // After a failure or another operator's change, the files need an update first.
    const again = exitCode === ExitCode.rejected || exitCode === ExitCode.conflict ? [] : ['the same command continues']
    const advice = [...again, ...this.#waysBack(site)].join(' · ')
    this.#report.end(isFailure ? 'failed' : 'stopped', this.#id, this.#sites, advice ? [advice] : [])
    return exitCode
  }

  #waysBack(site: WaveSite): string[] {
    const earlier = site.withdrawn || site.isSilent ? [] : site.earlierOnTrial
    if (earlier.length > 0) {
      const names = new Set(earlier.flatMap(namesOf))
      const own = site.standing.set
      // A config's changes go back newest first.
      const sets = own && namesOf(own).some((name) => names.has(name)) ? [own, ...earlier] : earlier
      return [
        `to take that back: ${sets.map(({ revision }) => `keeper undo r${revision} --site ${site.name}`).join(' && ')}`,
      ]
    }
    const stays = this.#sites.some(({ standing, isSilent }) => isSilent || canGoBack(standing))
    return [
      ...(site.hadIt && !site.withdrawn ? [`to find that change and its undo: keeper status --site ${site.name}`] : []),
      ...(stays ? [`to take it back: ${this.#undoCommand}`] : []),
    ]
  }

  async #takeBack(why: string): Promise<number> {
    const by = { author: this.#change.author, reason: why.slice(0, limits.eventTextChars) }
    const having = this.#sites.filter(
      (site) => !this.#final.includes(site) && (site.isBegun || site.standing.stage !== 'absent'),
    )
    // Sites that have not answered the check may have the change too.
    const codes = [...this.#check.errors].flatMap(([name, error]) =>
      this.#sites.some((site) => site.name === name) ? [] : exitCodeAtSite(error),
    )
    const undo = (site: WaveSite): Promise<void> =>
      takeBack(site, by).catch((thrown) => {
        const { message, exitCode } = asStop(site, thrown)
        this.#report.row(site, 'stopped', `its take-back has not ended: ${message}`)
        codes.push(exitCode)
      })
    await Promise.all(having.map(undo))
    const stragglers = having.filter((site) => site.hasStragglers).map(({ name }) => name)
    const advice = [
      stragglers.length > 0 &&
        `but not every process has the values from before: keeper ledger --site ${stragglers.join()}`,
      this.#final.length > 0 && `it was done before, and so stays at ${this.#final.map(({ name }) => name).join(', ')}`,
      codes.length > 0 && `the same command ends the take-back, and so does ${this.#undoCommand}`,
    ].filter((line) => line !== false)
    this.#report.end('failed', this.#id, this.#sites, advice)
    return worstOf([ExitCode.rejected, ...codes])
  }

  #interrupted(): number {
    const advice = `interrupted · the same command continues · to take it back: ${this.#undoCommand}`
    // A publish may be on its way.
    for (const site of this.#sites)
      site.isSilent ||= site.isBegun && site.standing.stage === 'absent' && !this.#checked(site).isLive
    this.#report.end('stopped', this.#id, this.#sites, [advice])
    return ExitCode.failed
  }
}

/** Takes a step at these sites at once. Rejects with the first Stop. */
async function atEach(sites: readonly WaveSite[], step: (site: WaveSite) => Promise<unknown>): Promise<void> {
  await Promise.all(sites.map((site) => step(site).catch((thrown) => Promise.reject(asStop(site, thrown)))))
}
