/** Prints a plan: the changes, the processes that they affect, and anything that would block the apply. */

import type {
  PlannedConfig__Output,
  PlannedOutcome__Output,
  PlanSummary__Output,
  TypeChange__Output,
} from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { errorKinds, isErrorCode } from '../../base/errors.js'
import type { FetchedPlan } from '../../client/applying.js'
import { watchText } from '../../client/verdict-text.js'
import { joined } from '../../model/difference.js'
import { labelText } from '../../model/selector.js'
import type { PlannedText } from '../files/planned-lists.js'
import { counted } from './counted.js'
import {
  fileOf,
  indented,
  leftOutLines,
  liveDiffCommand,
  note,
  partsLines,
  pathLines,
  plainLines,
  type ViewLine,
} from './diff-view.js'
import { idleText, releasedText } from './files-state.js'
import { withLists } from './lists-view.js'
import { ago, type Output, paint } from './output.js'
import type { Notice, PlanDescription } from './plan-description.js'
import { plannedLines } from './rollout-view.js'
import { touchLines } from './touches.js'

const namesShown = 3

export interface PrintedPlan extends FetchedPlan {
  /** The texts that list instances, and whether to show them whole. */
  readonly lists?: { readonly texts: readonly PlannedText[]; readonly areShown: boolean }
}

/**
 * Describes the plan of the directory `dir`. Its texts have the colours of `output`. With `isForAnySite`, its configs
 * have no revisions and processes, so that those of several sites can be compared.
 */
export function describePlan(
  output: Output,
  { summary, configs, lists }: PrintedPlan,
  dir: string,
  isForAnySite = false,
): PlanDescription {
  if (!summary.ok) return { headline: ': the files do not compile', configs: [], effects: [], notices: [] }
  const description = {
    headline: headline(summary, configs),
    configs: configs.map((config) => {
      const rest = liveDiffCommand(config.name, dir)
      const lines = configLines(output, config, rest, !isForAnySite)
      return { title: configTitle(output, isForAnySite ? { ...config, fromRevision: '0' } : config), lines, rest }
    }),
    effects: [
      ...touchLines(summary.touches),
      ...summary.rollouts.flatMap((planned) => plannedLines(output, planned)),
      ...(summary.watch ? [watchText(summary.watch)] : []),
    ],
    notices: [...releases(summary), ...blockers(summary), ...unknowns(summary)],
  }
  return lists ? withLists(description, lists.texts, lists.areShown) : description
}

export function printPlan(output: Output, { headline, configs, effects, notices }: PlanDescription, dir: string): void {
  output.line(`${paint(output, 'bold', `plan of ${dir}`)}${headline}`)
  for (const { title, lines } of configs) output.line([title, ...plainLines(lines, 2)])
  output.line(effects)
  for (const { label, colour, text, remedy } of notices)
    output.line([`${paint(output, colour, label)} · ${text}`, ...(remedy === undefined ? [] : [`        ${remedy}`])])
}

function headline(summary: PlanSummary__Output, configs: readonly PlannedConfig__Output[]): string {
  const { revision, affected, processes, holds } = summary
  const counts = ['added', 'changed', 'removed'].flatMap((kind) => {
    const count = configs.filter((config) => config.kind === kind).length
    return count > 0 ? [`${count} ${kind}`] : []
  })
  const head = ` on r${revision}: ${counts.join(', ') || idleText(summary, holds.length > 0)}`
  return counts.length === 0 ? head : `${head} · ${affected} of ${counted(processes, 'process')} affected`
}

const marks: Record<string, readonly [string, 'green' | 'yellow' | 'red' | 'dim']> = {
  added: ['+', 'green'],
  changed: ['~', 'yellow'],
  removed: ['-', 'red'],
  same: ['=', 'dim'],
}

function configTitle(output: Output, config: PlannedConfig__Output): string {
  const [mark, colour] = marks[config.kind] ?? ['~', 'yellow']
  // Revision 0 means that the config has no published value yet.
  const from = config.fromRevision === '0' ? '' : `  r${config.fromRevision}`
  const audience = config.kind === 'added' ? `  ${audienceOf(config)}` : ''
  return `${paint(output, colour, mark)} ${paint(output, 'bold', config.name)}${from}${audience}`
}

/**
 * The lines for one config: the change of its base value, the change for each combination of overlays, and the other
 * changes. `rest` is the command that shows what the keeper left out. `withAudience` also lists the affected processes.
 */
export function configLines(
  output: Output,
  config: PlannedConfig__Output,
  rest: string,
  withAudience: boolean,
): ViewLine[] {
  const more = config.outcomesTotal - config.outcomes.length
  const all = joined([...config.outcomes, config].flatMap(({ diff }) => diff ?? []))
  const lines = [
    ...config.outcomes.flatMap((outcome, at) => outcomeLines(output, config, outcome, at === 0, withAudience)),
    ...(more > 0 ? [note(0, `and ${more} more combinations of overlays: ${rest}`)] : []),
    ...partsLines(output, config.diff?.parts ?? []),
    ...leftOutLines(output, all, rest),
  ]
  return [...indented(lines, 2), ...config.types.map((type) => note(0, typeLine(output, type)))]
}

const typeLine = (output: Output, { pointer, before, after, overlays }: TypeChange__Output): string => {
  const where = overlays.length > 0 ? ` (${overlays.map(fileOf).join(' + ')})` : ''
  return `${paint(output, 'red', '!')} ${pointer || '/'} ${before} → ${after}${where}: no schema says which is right, so apply asks`
}

const audienceOf = ({ audience, nobody }: PlannedConfig__Output): string =>
  nobody ? 'for references only' : `for ${labelText(audience) || 'everyone'}`

function outcomeLines(
  output: Output,
  config: PlannedConfig__Output,
  outcome: PlannedOutcome__Output,
  isBase: boolean,
  withAudience: boolean,
): ViewLine[] {
  const { diff, paths, pathsTotal } = outcome
  const shown = diff?.parts.length ? partsLines(output, diff.parts) : pathLines(paths, pathsTotal)
  // A base that no process uses is shown only when it changes.
  if (isBase && outcome.processes === 0 && !outcome.changed) return []
  const head = isBase ? '' : `${overlaysOf(outcome)}: `
  const text = withAudience
    ? `${head}${effectOf(config, outcome)}${affectedProcesses(outcome)}`
    : head.replace(/: $/, '')
  const summary = text === '' ? [] : [note(0, paint(output, 'dim', text))]
  return isBase ? [...shown, ...summary] : [...summary, ...indented(shown, 2)]
}

function overlaysOf({ overlays, overlaysBefore, hasValue }: PlannedOutcome__Output): string {
  const names = (files: readonly string[]): string => files.map(fileOf).join(' + ')
  // If these processes lose the config, name the overlays that they had before.
  if (!hasValue) return names(overlaysBefore) || 'the base'
  const lost = overlaysBefore.filter((file) => !overlays.includes(file))
  return `${names(overlays) || 'the base'}${lost.length > 0 ? `, without ${names(lost)}` : ''}`
}

function effectOf(
  { kind, affected, outcomes }: PlannedConfig__Output,
  { changed, hadValue, hasValue }: PlannedOutcome__Output,
): string {
  // Another order or spelling touches the programs that read the file.
  if (!changed) return affected > 0 && !outcomes.some((one) => one.changed) ? 'the same values for ' : 'no change for '
  if (!hasValue) return kind === 'removed' ? 'removed, the last value stays for ' : 'no longer meant for '
  return hadValue ? 'changes for ' : 'new for '
}

function affectedProcesses({ processes, instances, away, unknown }: PlannedOutcome__Output): string {
  if (processes === 0) return 'no live process'
  const notes = [away > 0 ? `${away} away` : '', unknown > 0 ? `${unknown} unknown` : ''].filter(Boolean)
  return `${counted(processes, 'process')}: ${briefList(instances, namesShown, processes)}${notes.length > 0 ? ` (${notes.join(', ')})` : ''}`
}

const releases = ({ released }: PlanSummary__Output): Notice[] =>
  released.length > 0 ? [{ label: 'releases', colour: 'green', text: releasedText(released) }] : []

function blockers({ holds, guards, refusals }: PlanSummary__Output): Notice[] {
  const now = Date.now()
  return [
    ...holds.map(
      ({ name, author, wallMs, reason }): Notice => ({
        label: 'held',
        colour: 'red',
        text: `${name} stays as it is, by ${author}, ${ago(Number(wallMs), now)}${reason ? `: ${reason}` : ''}; let go with --release ${name}`,
      }),
    ),
    ...guards.map(
      ({ kind, message }): Notice => ({
        label: 'guard',
        colour: 'yellow',
        // A `rollout` or `hold` guard waits for that rollout or hold to end. Every other guard waits for approval.
        text:
          kind === 'rollout' || kind === 'hold'
            ? `an apply ${message}`
            : `${message}: an apply waits for \`keeper approve\``,
      }),
    ),
    ...refusals.map(
      ({ code, message }): Notice => ({
        label: 'refused',
        colour: 'red',
        text: `${message} (${code})`,
        ...(isErrorCode(code) && { remedy: errorKinds[code].fix }),
      }),
    ),
  ]
}

function unknowns({ unknown, unreachableMembers }: PlanSummary__Output): Notice[] {
  if (unreachableMembers.length === 0) return []
  const silent = `${unreachableMembers.join(', ')} ${unreachableMembers.length === 1 ? 'does' : 'do'} not answer`
  const text = `${silent}: the state of ${counted(unknown, 'affected process')} is unknown`
  return [{ label: 'unknown', colour: 'yellow', text }]
}
