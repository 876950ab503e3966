/** Compares what became of a change with its truth. */

import { ExitCode } from '../../../keeper/src/base/errors.js'
import type { CommandLine } from './command-line.js'
import { hasStepsOrWaves, isBad, type Scene, stepsOf, ways } from './scene.js'
import type { Site } from './site.js'

/** `failed`: the verdict is `bad`, and the change stays. */
export const outcomes = ['done', 'back', 'failed', 'halted'] as const
export type Outcome = (typeof outcomes)[number]

export type Row = 'bad for all' | 'bad for some' | 'cure' | 'good' | 'last step' | 'no harm'

export interface Judgement {
  readonly row: Row
  readonly outcome: Outcome
  /** What is wrong with the outcome. */
  readonly miss: string | undefined
  /** Keeper's last word on the change. */
  readonly said: string
}

const LARGE_ROLE = 10

/** All programs that can run are well with the change. */
export function hasArrived({ running, size, sick, struck }: Site): boolean {
  return (
    running.length >= size - sick.size - struck.size && running.every(({ hasChange, isWell }) => hasChange && isWell)
  )
}

export function outcomeOf(scene: Scene, sites: readonly Site[], { exitCode }: CommandLine): Outcome {
  // A plain `--wait` ends before the watch does, but waves do not.
  if (scene.isInWaves && exitCode === ExitCode.done) return 'done'
  const states = sites.flatMap(({ rollouts }) => rollouts.at(-1)?.state ?? [])
  if (sites.every(({ isLive }) => !isLive) || (scene.isInWaves && states.includes('reverted'))) return 'back'
  if (scene.isInWaves) return exitCode === ExitCode.rejected ? 'failed' : 'halted'
  if (sites.some(({ isWatching }) => isWatching)) return 'halted'
  const open = sites.flatMap(({ verdicts }) => verdicts).flatMap(({ result, end }) => (end ? [] : result?.is))
  return open.includes('bad') ? 'failed' : open.includes('inconclusive') ? 'halted' : 'done'
}

const canariesOf = ({ tried, healthy, struck }: Site): string[] =>
  [...tried].filter((name) => healthy.has(name) && !struck.has(name))

/** The healthy processes in the first step that had one, and no more than the role file allows for such a step. */
function canariesMax(site: Site): number {
  const { scene, sick, struck } = site
  const steps = canariesOf(site).map((name) => site.steps.get(name))
  const inFirst = steps.filter((step) => step === undefined || step === steps[0]).length
  const { count, way } = scene
  const totals = (stepsOf(scene) ?? []).map((step) =>
    typeof step === 'number' ? step : Math.ceil((count * Number.parseInt(step, 10)) / 100),
  )
  const sizes = Array.from(
    { length: sick.size + struck.size + 1 },
    (_, before) => (totals.find((total) => total > before) ?? count) - before,
  )
  return Math.min(inFirst, Math.max(...sizes)) + (ways[way].hasAgent ? 0 : 1)
}

function spreadOf({ waves }: Scene, sites: readonly Site[]): string | undefined {
  const canariesAt = (site: Site): number => canariesOf(site).length
  const reached = sites.filter((site) => canariesAt(site) > 0)
  const wide = reached.find((site) => canariesAt(site) > canariesMax(site))
  if (wide) return `reached ${canariesAt(wide)} healthy processes at ${wide.name}, not at most ${canariesMax(wide)}`
  const passed = waves.filter((wave) => reached.some(({ name }) => wave.includes(name)))
  return passed.length > 1 ? `reached ${passed.length} waves` : undefined
}

/** Processes without an agent that only fall silent take nothing back, but the verdict must say so. */
function stayOf({ way }: Scene, sites: readonly Site[], outcome: Outcome): string | undefined {
  const causes = sites.flatMap(({ verdicts }) => verdicts.map(({ result }) => result?.cause))
  return outcome === 'back' || (!ways[way].hasAgent && causes.includes('vanished'))
    ? undefined
    : `${outcome}, and stays live`
}

function rowOf(scene: Scene, sites: readonly Site[]): Row {
  if (scene.truth === 'bad-for-all' && sites.some(({ programs }) => programs.length > 0)) return 'bad for all'
  if (isBad(scene))
    return sites.every((site) => site.harmed.size === 0 && hasArrived(site)) ? 'no harm' : 'bad for some'
  if (sites.some(({ hasFailedInLastStep }) => hasFailedInLastStep)) return 'last step'
  // For the healthy rest of a small role, a cure is a good change like any other.
  const onlyHealthyLack = scene.count < LARGE_ROLE && sites.every(({ isCured }) => isCured) && !sites.every(hasArrived)
  return scene.truth === 'cure' && !onlyHealthyLack ? 'cure' : 'good'
}

function missOf(scene: Scene, sites: readonly Site[], outcome: Outcome, row: Row): string | undefined {
  if (isBad(scene) && outcome === 'done') return `done, and harmed ${sites.flatMap(({ harmed }) => [...harmed]).length}`
  if (scene.truth === 'bad-for-all')
    return hasStepsOrWaves(scene) ? spreadOf(scene, sites) : stayOf(scene, sites, outcome)
  if (isBad(scene)) return undefined
  if (outcome === 'back') return outcome
  if (scene.truth === 'good' || row === 'good') return undefined
  const behind = sites.find((site) => !hasArrived(site))
  const well = behind?.running.filter(({ hasChange, isWell }) => hasChange && isWell)
  return behind && `${outcome}, and ${well?.length} of ${behind.size} are well with it at ${behind.name}`
}

export function judge(scene: Scene, sites: readonly Site[], command: CommandLine): Judgement {
  const [row, outcome] = [rowOf(scene, sites), outcomeOf(scene, sites, command)]
  const view = sites.flatMap(({ rollouts }) => rollouts).find(({ state }) => state !== 'done')
  const words =
    view?.waitsFor || view?.stateReason || sites[0]?.verdicts[0]?.result?.reason || command.lines.slice(-4).join(' | ')
  return {
    row,
    outcome,
    miss: row === 'no harm' ? undefined : missOf(scene, sites, outcome, row),
    said: `exit ${command.exitCode ?? 'none'}: ${words.replace(/ +/g, ' ')}`,
  }
}
