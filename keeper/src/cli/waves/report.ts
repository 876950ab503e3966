/** Prints the waves, and chooses their exit code. Results go to standard output, and progress to standard error. */

import { briefList } from '../../base/brief-list.js'
import { spokenDuration } from '../../base/duration-text.js'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import { canGoBack } from '../../client/sites/history.js'
import type { Checked } from '../../client/waves/change.js'
import type { Check } from '../../client/waves/check.js'
import type { WavesDecision } from '../../client/waves/decision.js'
import type { Reverted } from '../../client/waves/revert.js'
import { resultOf, type Stop, type WaveSite, type WaveSiteEvent } from '../../client/waves/site.js'
import type { RunPlan, RunState, WaveEvent, WaveOutcome } from '../../client/waves/types.js'
import { summary } from '../../model/wait-summary.js'
import { counted } from '../output/counted.js'
import { eventPrinter } from '../output/events.js'
import { NOTHING_REVERTED } from '../output/files-state.js'
import { evidenceLines, rolloutGoesOn } from '../output/rollout-view.js'
import { asideLines, awaitedText, lackLines, resultLines, shareAdvice } from '../output/wait-view.js'
import { Merger, remediesOf } from '../sites/merging.js'
import { failureText, Recording } from '../sites/recording.js'
import { exitCodeAtSite, type Several, worstOf } from '../sites/several.js'
import { exitCodeOfWait } from '../waiting/change.js'
import { WaveLines } from './lines.js'

const exitCodeOf = (why: Stop['why']): number =>
  why instanceof KeeperError ? exitCodeAtSite(why) : why === 'conflict' ? ExitCode.conflict : exitCodeOfWait[why]

const stopText = ({ why, message, view }: Stop): string =>
  why instanceof KeeperError ? failureText(why) : `${message}${view ? shareAdvice(view) : ''}`

/** Only for a run whose sites have all passed the check. */
const checkedAt = ({ check }: RunState, { name }: WaveSite): Checked =>
  check.seen.find(({ site }) => site === name)?.checked as Checked

export class WaveReport {
  readonly #several: Several
  readonly #plan: RunPlan
  readonly #subject: string
  readonly #lines: WaveLines
  #isReverted = false
  #isStopped = false

  constructor(several: Several, plan: RunPlan, subject: string) {
    this.#several = several
    this.#plan = plan
    this.#subject = subject
    this.#lines = new WaveLines(
      several.output,
      plan.waves.flat().map(({ name }) => name),
    )
  }

  show(event: WaveEvent): void {
    if (event.kind === 'reverted') this.#reverted(event)
    else if (event.kind === 'checked') this.#printCheck(event.check)
    else if (event.kind === 'at-site') this.#atSite(event.site, event.event)
    else if (event.kind === 'began') {
      this.#begin(event.run)
      // One approval covers all sites, so the approver must see what it lets through at each.
      for (const site of event.run.sites)
        for (const guard of checkedAt(event.run, site).guards) this.#lines.say(`  ${site.name} will park it: ${guard}`)
    } else if (event.kind === 'passed') {
      const { site } = event
      const { watchMs } = this.#plan
      const isWatched = typeof site.answer === 'object' && site.answer.verdict.cause !== 'untried'
      const goodFor = site.isResumed ? 'since an earlier run' : watchMs > 0 && `for ${spokenDuration(watchMs)}`
      const [result = 'no config uses it', ...details] = this.#answerLines(site)
      const time = isWatched && goodFor ? ` · good ${goodFor}` : ''
      this.#lines.row(site, 'good', site.standing.set ? `${result}${time}` : this.#lines.idleText, details)
    } else this.#stopped(event.kind, event.stop)
  }

  /** Returns the exit code. Throws E_CONFLICT if another change is on its way. */
  end(outcome: WaveOutcome): number {
    switch (outcome.state) {
      case 'only-reverted': {
        // With `--only-revert`, a site that refuses the other files is no failure. A site that does not answer is one.
        const { check, errors } = outcome
        const isAnswered = check.seen.length === this.#plan.taken.length
        if (!isAnswered) this.#printCheck(check)
        return worstOf([...errors, ...(isAnswered ? [] : check.errors.values())].map(exitCodeAtSite))
      }
      case 'refused':
        return this.#refuse(outcome.run)
      case 'gave-way':
        return this.#giveWay(outcome.run, outcome.decision)
      case 'checked':
        return this.#dryRun(outcome.run)
      case 'done':
        return this.#done(outcome.run)
      case 'stopped':
        return this.#halt(outcome.run, outcome.stop)
      case 'taken-back':
        return this.#takenBack(outcome.run, outcome.open.map(exitCodeOf))
      case 'interrupted': {
        const { run } = outcome
        this.#lines.end('stopped', run.id, run.sites, [
          `interrupted · the same command continues · to take it back: ${this.#undoCommand(run)}`,
        ])
        return ExitCode.failed
      }
    }
  }

  #reverted({ sites, errors }: Reverted): void {
    const { output } = this.#several
    for (const [site, error] of errors) output.error(`${site}  takes nothing back: ${failureText(error)}`)
    this.#isReverted = sites.length > 0
    if (!this.#isReverted && !this.#plan.onlyRevert) return
    if (output.json) output.value({ reverted: sites })
    else if (sites.length === 0) output.line(NOTHING_REVERTED)
    else
      output.line(
        `the files revert a change on its way · ${this.#plan.dryRun ? 'would be ' : ''}taken back at ${sites.join(', ')}`,
      )
  }

  #printCheck({ events, errors }: Check): void {
    const several = this.#several
    const recordings = Array.from(events, ([site, all]) => {
      const recording = new Recording(site, several.output)
      all.forEach(eventPrinter(recording.output))
      const error = errors.get(site)
      if (error) recording.fail(error)
      return recording
    })
    new Merger(several.output, { heading: 'CHECK' }, [...events.keys()], (some) => several.nameOf(some)).print(
      recordings,
    )
  }

  #atSite(site: WaveSite, event: WaveSiteEvent): void {
    const output = this.#lines.outputOf(site)
    if (event.kind === 'judging') output.progress(`${summary(event.view)}${awaitedText(event.view)}`)
    else if (event.kind === 'watching') {
      const until = new Date(Date.now() + event.leftMs).toISOString()
      this.#several.output.error(
        `wave ${site.wave}  watching ${site.name} for ${spokenDuration(event.leftMs)}, until ${until}`,
      )
    } else if (event.kind === 'parked') {
      const guards = event.parked.guards.map(({ message }) => message).join('; ')
      const all = this.#several.nameOf(this.#plan.waves.flat().map(({ name }) => name))
      output.error(
        `parked: ${guards} · keeper approve ${site.id} --site ${all} · keeper reject ${site.id}${output.siteOption}`,
      )
    } else if (event.kind === 'stragglers') {
      const details = event.view ? [summary(event.view), ...lackLines(output, event.view)] : []
      output.error(['it is undone, but not every process is well with the values from before', ...details])
    } else if (event.kind === 'end-unrecorded')
      output.error(`has not recorded that the change is done: ${event.error.message} · the same command does that`)
    // Even with `--output json`, the steps of the change's own rollout are printed.
    else eventPrinter({ ...output, json: output.json && this.#isStopped })(event)
  }

  /** A site's last answer: the result, and then the details. */
  #answerLines(site: WaveSite): string[] {
    const { answer } = site
    if (typeof answer !== 'object') return answer ? ['has it already'] : []
    const output = this.#lines.outputOf(site)
    return [
      resultOf(answer),
      ...(answer.isEarly ? [`  ${rolloutGoesOn(output)}`] : []),
      ...evidenceLines(answer.view.verdict),
      ...resultLines(answer.view).slice(1),
      ...lackLines(output, answer.view),
      ...asideLines(answer.view),
    ]
  }

  #stopped(kind: 'left-out' | 'stopped' | 'take-back-stopped', stop: Stop): void {
    const { site, why } = stop
    if (kind === 'left-out') this.#lines.outputOf(site).error(stopText(stop))
    else if (kind === 'take-back-stopped')
      this.#lines.row(site, 'stopped', `its take-back has not ended: ${stopText(stop)}`)
    else {
      this.#isStopped = true
      const details = this.#answerLines(site).map((line) => `  ${line.trimStart()}`)
      this.#lines.row(site, stop.kind === 'failure' ? 'failed' : 'stopped', stopText(stop), details, stop.isVerdict)
      if (why instanceof KeeperError) this.#several.output.error(remediesOf([why]))
    }
  }

  /** A change that was done before goes back only at the sites that this run brings it to. */
  #undoCommand({ id, sites, final }: RunState): string {
    const late = sites.filter((site) => !final.includes(site) && !site.hadIt).map(({ name }) => name)
    return `keeper undo ${id} --site ${final.length > 0 && late.length > 0 ? this.#several.nameOf(late) : this.#several.nameOf()}`
  }

  #refuse(run: RunState): number {
    const { errors } = run.check
    const failed = [...errors.keys()].sort()
    // Bad files and holds need a repair. A site that cannot take part may be left out.
    const needsRepair = [...errors.values()].some(
      ({ kind }) => kind.exit === ExitCode.invalidConfig || kind.exit === ExitCode.conflict,
    )
    const maySkip = !needsRepair && failed.length < this.#plan.waves.flat().length
    const skip = maySkip ? ` · --skip ${failed.join()} goes on without ${failed.length > 1 ? 'them' : 'it'}` : ''
    this.#lines.end('refused', '', run.sites, [`the check failed, and nothing was changed${skip}`])
    return worstOf([...errors.values()].map(exitCodeAtSite))
  }

  #giveWay(
    run: RunState,
    { site, standing: { stage, set, parked } }: Extract<WavesDecision, { to: 'give-way' }>,
  ): never {
    const { author = '', reason = '' } = set ?? parked ?? {}
    const what = `${run.id} of ${this.#subject} by ${author}${reason && ` (${oneLine(reason)})`}`
    const stages: Partial<Record<typeof stage, string>> = { parked: 'is parked', 'rolling-out': 'rolls out' }
    const state = stages[stage] ?? `came less than ${spokenDuration(this.#plan.watchMs)} ago`
    const message = `another change is on its way: ${what} ${state} at ${site}. Let it end, or take it back with \`${this.#undoCommand(run)}\`; nothing was changed`
    throw new KeeperError('E_CONFLICT', message, { changeSet: run.id, site })
  }

  #begin(run: RunState): void {
    const names = [...new Set(run.sites.flatMap((site) => checkedAt(run, site).names))]
    const skipped = this.#plan.skipped.length > 0 ? ` · skipped: ${this.#plan.skipped.join(', ')}` : ''
    const what = names.length > 0 ? ` · ${run.id} changes ${briefList(names)}` : ''
    this.#lines.say(`checked at ${counted(run.sites.length, 'site')}${what}${skipped}`)
    this.#lines.leaveOut(run.check.seen)
  }

  #dryRun(run: RunState): number {
    this.#begin(run)
    for (const site of run.sites) {
      const { isLive, names, guards } = checkedAt(run, site)
      const parks = guards.map((guard) => `  would be parked: ${guard}`)
      this.#lines.row(site, 'checked', isLive ? 'nothing to change' : `would change ${briefList(names)}`, parks)
    }
    this.#lines.end('checked', run.id, run.sites)
    return this.#lines.waiting.length > 0 ? ExitCode.conflict : ExitCode.done
  }

  #done(run: RunState): number {
    const lines = this.#lines
    const isChanged = run.sites.some(({ standing }) => standing.set)
    const wayBack = `to take it back: ${this.#undoCommand(run)}`
    if (lines.waiting.length > 0) {
      const rest = isChanged ? `the rest is done · ${wayBack}` : 'nothing else to change'
      lines.end(isChanged ? 'partial' : 'refused', run.id, run.sites, [`${lines.waitingText} · ${rest}`])
      return ExitCode.conflict
    }
    const isAll = !this.#isReverted && !lines.leavesOut
    lines.end('done', run.id, run.sites, [isChanged ? `done · ${wayBack}` : `nothing ${isAll ? '' : 'else '}to change`])
    return ExitCode.done
  }

  #halt(run: RunState, { kind, why }: Stop): number {
    const code = exitCodeOf(why)
    // After a failure or another operator's change, the files need an update first.
    const again = code === ExitCode.rejected || code === ExitCode.conflict ? [] : ['the same command continues']
    const stays = run.sites.some(({ standing, isSilent }) => isSilent || canGoBack(standing))
    const advice = [...again, ...(stays ? [`to take it back: ${this.#undoCommand(run)}`] : [])].join(' · ')
    this.#lines.end(kind === 'failure' ? 'failed' : 'stopped', run.id, run.sites, advice ? [advice] : [])
    return code
  }

  /** `codes` are those of the sites at which the take-back has not ended. */
  #takenBack(run: RunState, codes: readonly number[]): number {
    const stragglers = run.sites.filter((site) => site.hasStragglers).map(({ name }) => name)
    const advice = [
      stragglers.length > 0 &&
        `but not every process has the values from before: keeper ledger --site ${stragglers.join()}`,
      run.final.length > 0 && `it was done before, and so stays at ${run.final.map(({ name }) => name).join(', ')}`,
      codes.length > 0 && `the same command ends the take-back, and so does ${this.#undoCommand(run)}`,
    ].filter((line) => line !== false)
    this.#lines.end('failed', run.id, run.sites, advice)
    return worstOf([ExitCode.rejected, ...codes])
  }
}
