/** Brings one change to several sites, wave by wave. See README.md. */

import { setMaxListeners } from 'node:events'
import { asKeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { oneLine } from '../../base/one-line.js'
import type { ChangeSet } from '../sites/history.js'
import type { Sites } from '../sites/sites.js'
import type { Checked, WaveChange } from './change.js'
import { type Check, checkEverywhere } from './check.js'
import { decide, hasEnded, isKept, type WavesDecision } from './decision.js'
import { earlierAt, failedAt } from './earlier.js'
import { type Revertible, revertEverywhere } from './revert.js'
import { asStop, failureIn, resultOf, Stop, WaveSite, type WaveTerms } from './site.js'
import { takeBack } from './take-back.js'
import type { RunPlan, RunState, WaveEvent, WaveOutcome } from './types.js'

export async function runWaves(
  sites: Sites,
  change: Revertible,
  plan: RunPlan,
  notify: (event: WaveEvent) => void,
): Promise<WaveOutcome> {
  const doubted = new Map<string, readonly ChangeSet[]>()
  const checkAll = (): Promise<Check> => checkEverywhere(sites, plan.waves.flat(), change, !plan.keep, doubted)
  const first = await checkAll()
  const reverted = await revertEverywhere(change, first, plan.watchMs)
  notify({ kind: 'reverted', ...reverted })
  if (plan.onlyRevert) return { state: 'only-reverted', check: first, errors: [...reverted.errors.values()] }
  const check = reverted.isTried && !plan.dryRun ? await checkAll() : first
  const decision = decide(change, check.seen, { ...plan, keep: plan.keep || plan.dryRun })
  const runOf = (one: Check): Run => new Run(sites.signal, change, plan, one, decision.id, notify)
  const run = runOf(check)
  if (decision.to === 'take-back') return run.endTakeBack(decision)
  notify({ kind: 'checked', check })
  if (check.errors.size > 0) return { state: 'refused', run }
  if (decision.to === 'give-way' && !(reverted.sites.length > 0 && plan.dryRun))
    return { state: 'gave-way', run, decision }
  if (plan.dryRun) return { state: 'checked', run }
  // An inconclusive verdict on an earlier change must not stop all teams, so the run begins again without that change.
  const without = async (stop: Stop): Promise<WaveOutcome | undefined> => {
    const known = doubted.get(stop.site.name) ?? []
    if (stop.doubted.every((set) => set.secret || known.some(({ id }) => id === set.id))) return undefined
    doubted.set(stop.site.name, [...known, ...stop.doubted])
    const rest = await checkAll()
    if (rest.errors.size > 0 || rest.seen.every(({ checked }) => checked?.isLive)) return undefined
    notify({ kind: 'left-out', stop })
    return runOf(rest).go(without)
  }
  return run.go(without)
}

class Run implements RunState {
  readonly id: string
  readonly check: Check
  readonly sites: readonly WaveSite[]
  readonly final: readonly WaveSite[]
  readonly #signal: AbortSignal
  readonly #change: WaveChange
  readonly #plan: RunPlan
  readonly #notify: (event: WaveEvent) => void

  constructor(
    signal: AbortSignal,
    change: WaveChange,
    plan: RunPlan,
    check: Check,
    id: string,
    notify: (event: WaveEvent) => void,
  ) {
    this.#signal = signal
    this.#change = change
    this.#plan = plan
    this.#notify = notify
    this.check = check
    this.id = id
    this.sites = check.seen.map(({ context, history, checked }) => {
      const wave = 1 + plan.waves.findIndex((some) => some.includes(context.site))
      const hasFiles = checked?.isLive === true && !checked.waiting?.length
      const site: WaveSite = new WaveSite(context, wave, id, history, hasFiles, (event) =>
        notify({ kind: 'at-site', site, event }),
      )
      return site
    })
    this.final = hasEnded(this.sites) ? this.sites.filter(({ standing }) => standing.set) : []
  }

  /** Ends the take-back of an earlier run. */
  endTakeBack({ site, standing }: Extract<WavesDecision, { to: 'take-back' }>): Promise<WaveOutcome> {
    const failed = this.sites.find(({ name }) => name === site) as WaveSite
    return this.#stop(new Stop(failed, 'failure', 'bad', failureIn(standing) ?? ''))
  }

  /** After a Stop, `without` may run the waves again without the inconclusive earlier changes. It then resolves with the outcome. */
  async go(without: (stop: Stop) => Promise<WaveOutcome | undefined>): Promise<WaveOutcome> {
    this.#notify({ kind: 'began', run: this })
    const interrupted = new Promise<never>((_, reject) => {
      const signal = this.#signal
      if (signal.aborted) reject(signal.reason)
      signal.addEventListener('abort', () => reject(signal.reason))
    })
    try {
      for (const wave of new Set(this.sites.map((site) => site.wave)))
        await Promise.race([interrupted, this.#wave(wave)])
    } catch (thrown) {
      if (this.#signal.aborted) return this.#interrupted()
      if (!(thrown instanceof Stop)) throw thrown
      return (await without(thrown)) ?? this.#stop(thrown)
    }
    await Promise.all(this.sites.map((site) => this.#recordEnd(site)))
    return { state: 'done', run: this }
  }

  async #recordEnd(site: WaveSite): Promise<void> {
    const { client, namespace } = site.context
    if (!site.standing.set || site.standing.set.waveEnded) return
    await site
      .retrying(() => client.call('changes', 'EndWave', { namespace, changeSet: this.id }))
      .catch((thrown) => site.notify({ kind: 'end-unrecorded', error: asKeeperError(thrown) }))
  }

  #seen({ name }: WaveSite): Check['seen'][number] {
    return this.check.seen.find(({ site }) => site === name) as Check['seen'][number]
  }

  /** The waves begin only if every site has passed the check, so `checked` is set. */
  #checked(site: WaveSite): Checked {
    return this.#seen(site).checked as Checked
  }

  /** Rejects with a Stop. */
  async #wave(wave: number): Promise<void> {
    const sites = this.sites.filter((site) => site.wave === wave)
    const later = this.sites.filter((site) => site.wave > wave)
    const lacks = (site: WaveSite): boolean => !this.#checked(site).isLive
    // An earlier run began a later wave only after this one was good.
    const isPassed =
      (sites.every(({ standing }) => standing.set?.waveEnded) ||
        later.some(({ standing }) => standing.stage !== 'absent')) &&
      sites.every((site) => !lacks(site) && site.standing.set)
    // A site that has the files gets them too, because they may end a hold there.
    await this.#publish(sites)
    const lacking = later.flatMap((site) => this.#checked(site).names)
    const passage = { id: this.id, subject: this.#change.subject, lacking }
    for (const site of isPassed ? [] : sites) {
      const { history, stalled = [] } = this.#seen(site)
      const all = earlierAt(history.sets, this.#checked(site), passage)
      site.earlier = all.filter((set) => !stalled.some(({ id }) => id === set.id))
      site.failed = failedAt(history.sets, passage)
    }
    // Keepers of 0.14.0 store no verdict, and would watch a wave that has passed again.
    await this.#pass(sites, { ...this.#plan, ...(isPassed && { watchMs: 0 }) })
    for (const site of sites) this.#notify({ kind: 'passed', site })
  }

  async #publish(sites: readonly WaveSite[]): Promise<void> {
    // Of two operators who begin at the same time, the first site lets only one go on.
    for (const some of [sites.slice(0, 1), sites.slice(1)]) {
      this.#signal.throwIfAborted()
      // A take-back must not overtake a publish, so all of them end first.
      const steps = some.map((site) => atEach([site], () => site.publish(this.#checked(site), this.#plan)))
      const stops = (await Promise.allSettled(steps)).flatMap((one): Stop[] =>
        one.status === 'rejected' ? [one.reason] : [],
      )
      if (stops[0]) throw stops.find(({ kind }) => kind === 'failure') ?? stops[0]
    }
  }

  /** Waits until these sites pass. Meanwhile it polls every site that has the change, because somebody may undo it there. */
  async #pass(sites: readonly WaveSite[], terms: WaveTerms): Promise<void> {
    const ended = new AbortController()
    const signal = AbortSignal.any([ended.signal, this.#signal])
    setMaxListeners(0, signal)
    const having = this.sites.filter(
      (site) => sites.includes(site) || site.earlier.length > 0 || site.standing.stage !== 'absent',
    )
    try {
      await Promise.race([
        atEach(sites, (site) => site.pass(terms, signal)),
        atEach(having, (site) => site.monitor(signal)),
      ])
    } finally {
      ended.abort()
    }
    await atEach(having, (site) => site.poll())
  }

  async #stop(stop: Stop): Promise<WaveOutcome> {
    const { site, kind, message } = stop
    this.#notify({ kind: 'stopped', stop })
    if (kind !== 'failure' || this.#plan.keep || isKept(this.sites)) return { state: 'stopped', run: this, stop }
    const result = typeof site.answer === 'object' ? [resultOf(site.answer)] : []
    return this.#takeBack(
      `failed at ${site.name}: ${[message, ...result].map(oneLine).join(' · ').replace(/ {2,}/g, ' ')}`,
    )
  }

  async #takeBack(why: string): Promise<WaveOutcome> {
    const by = { author: this.#change.author, reason: why.slice(0, limits.eventTextChars) }
    const having = this.sites.filter(
      (site) => !this.final.includes(site) && (site.isBegun || site.standing.stage !== 'absent'),
    )
    // Sites that have not answered the check may have the change too.
    const open: Stop['why'][] = [...this.check.errors].flatMap(([name, error]) =>
      this.sites.some((site) => site.name === name) ? [] : error,
    )
    const undo = (site: WaveSite): Promise<void> =>
      takeBack(site, by).catch((thrown) => {
        const stop = asStop(site, thrown)
        this.#notify({ kind: 'take-back-stopped', stop })
        open.push(stop.why)
      })
    await Promise.all(having.map(undo))
    return { state: 'taken-back', run: this, open }
  }

  #interrupted(): WaveOutcome {
    // A publish may be in flight, so the state of its site is unknown.
    for (const site of this.sites)
      site.isSilent ||= site.isBegun && site.standing.stage === 'absent' && !this.#checked(site).isLive
    return { state: 'interrupted', run: this }
  }
}

/** Takes a step at these sites at once. Rejects with the first Stop. */
async function atEach(sites: readonly WaveSite[], step: (site: WaveSite) => Promise<unknown>): Promise<void> {
  await Promise.all(sites.map((site) => step(site).catch((thrown) => Promise.reject(asStop(site, thrown)))))
}
