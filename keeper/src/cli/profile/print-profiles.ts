import { writeFile } from 'node:fs/promises'
import type { ProcessProfile__Output, ProfileResponse__Output } from '@keeper/proto'
import { pprofOf } from '@keeper/proto'
import { ExitCode, KeeperError } from '../../base/errors.js'
import { type AddedProfile, addProfiles, type Profile, unpackProfile } from '../../base/profile/profile.js'
import {
  BUSY_LITTLE,
  compareFunctions,
  coresOf,
  frameOf,
  isGo,
  isWaiting,
  placeOf,
  type RankedFunction,
  RELIABLE_SAMPLES_MIN,
  rankFunctions,
  wholeOf,
} from '../../base/profile/ranking.js'
import type { Context } from '../client/context.js'
import { parseRevision } from '../input/arguments.js'
import { table } from '../output/output.js'
import { flameGraph } from './flame-graph.js'

/** Prints the profiles of an answer, and writes the file `out`. Returns the exit code. Throws E_INVALID_ARGUMENT. */
export async function printProfiles(
  context: Context,
  target: string,
  answer: ProfileResponse__Output,
  { before, out }: { readonly before?: string; readonly out?: string },
): Promise<number> {
  const { output } = context
  for (const { instance, error } of answer.profiles) if (error !== '') output.error(`${instance}: ${error}`)
  const profiles = profilesOf(answer.profiles)
  if (profiles.length === 0) return ExitCode.failed
  const all = addProfiles(profiles)
  const past = profilesOf(answer.before)
  const revision = `r${parseRevision(before).revision}`
  if (before !== undefined && past.length === 0)
    output.error(`no profile from before ${revision} is kept: keepers profile a process of each role every 5 minutes`)
  const report = past.length > 0 ? changeReport(all, addProfiles(past), revision) : reportOf(all, profiles.length)
  const title = `${target}  ${report.summary}`
  if (output.json) output.value({ target, ...report.json })
  else {
    output.line(title)
    output.line(table([...report.head, 'FUNCTION', 'WHERE', 'MOSTLY IN'], report.rows, report.empty))
    for (const note of report.notes) output.line(note)
  }
  if (out === undefined) return ExitCode.done
  // For a single Go process, write its original pprof file, which has line numbers, labels and more sample types.
  const original =
    profiles.length === 1 && !all.wall ? answer.profiles.find(({ pprof }) => pprof.length > 0)?.pprof : undefined
  await write(context, out, /\.html?$/i.test(out) ? flameGraph(all, title) : (original ?? pprofOf(all)))
  return ExitCode.done
}

async function write({ output }: Context, file: string, content: string | Buffer): Promise<void> {
  await writeFile(file, content).catch((error: Error) => {
    throw new KeeperError('E_INVALID_ARGUMENT', `--out: ${error.message}`)
  })
  if (!output.json) output.line(`wrote ${file}`)
}

const profilesOf = (all: readonly ProcessProfile__Output[]): Profile[] =>
  all.filter(({ error }) => error === '').map(({ profile }) => unpackProfile(profile))

const percent = (share: number): string => `${(share * 100).toFixed(1)} %`

const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(1)} MB`

const FUNCTIONS_SHOWN = 20

interface Report {
  readonly summary: string
  /** The titles of the figures in `rows`. */
  readonly head: readonly string[]
  readonly rows: readonly string[][]
  readonly empty: string
  readonly notes: readonly string[]
  readonly json: object
}

/** The part of a report that depends on the kind of profile. */
type Measure = Omit<Report, 'head' | 'rows'> & { readonly format: (amount: number) => string }

function reportOf(all: AddedProfile, processes: number): Report {
  // Only mutex and goroutine profiles have a `kind`.
  const { format, summary, json, empty, notes } = (all.kind ? waiting : all.heap ? memory : time)(all)
  const found = rankFunctions(all.kind ? outsideRuntime(all) : all)
  const ranked = found.filter(({ cost, self }) => cost + self > 0).slice(0, FUNCTIONS_SHOWN)
  const bySelf = found.filter(({ self }) => self > 0).sort((a, b) => b.self - a.self)
  return {
    summary: `${processes === 1 ? '1 process' : `${processes} processes`}, ${summary}`,
    head: ['COST', 'SELF', 'WITH CALLS'],
    rows: ranked.map((one) => [
      one.cost > 0 ? format(one.cost) : '-',
      format(one.self),
      format(one.total),
      ...cellsOf(one),
    ]),
    empty,
    notes: [...(ranked.length > 0 ? ['COST is a function with the libraries that it calls.'] : []), ...notes],
    json: { processes, ...json, functions: bySelf.slice(0, FUNCTIONS_SHOWN), ranked },
  }
}

function cellsOf(one: RankedFunction): string[] {
  const { name, mostlyIn } = one
  const library = mostlyIn && (isGo(mostlyIn) ? mostlyIn[0] : `${mostlyIn[0]} (${mostlyIn[1] || 'native'})`)
  return [name, placeOf(frameOf(one)) || '(native)', library ?? '']
}

function busyText(one: AddedProfile): string {
  const [busy, cores] = [`${one.samples} samples, busy ${percent(wholeOf(one))}`, coresOf(one)]
  if (!one.wall) return `${busy} of a core (CPU time)`
  return `${busy} of wall time, CPU ${cores === undefined ? 'unknown' : `${percent(cores)} of a core`}`
}

function pauseText({ pauseMs, pauseTotalMs, pauseUnknown }: AddedProfile): string {
  const total = pauseTotalMs === undefined ? '' : `, ${pauseTotalMs.toFixed(0)} ms in all`
  return pauseUnknown ? 'pause unknown' : `paused for ${pauseMs.toFixed(0)} ms at most${total}`
}

const fewSamplesWarning = (samples: number): string =>
  samples < RELIABLE_SAMPLES_MIN ? ' · too few samples to trust small shares' : ''

const inlining =
  'V8 inlines hot functions, which may then count for their callers; node --no-turbo-inlining --no-maglev --no-sparkplug --no-use-osr keeps them apart.'

function timeNotes(all: AddedProfile): string[] {
  const [busy, cores] = [wholeOf(all), coresOf(all)]
  // Both figures are shares of one core: `busy` for the sampled functions, `cores` for the whole process.
  const isElsewhere = cores !== undefined && cores - busy > 0.25
  return [
    isElsewhere &&
      "Much of the CPU is used outside the main thread's functions: by workers, the thread pool or Node itself.",
    !isElsewhere && busy < BUSY_LITTLE && 'Mostly idle: the time is not spent in these functions.',
    isWaiting(all) && 'Much of this time is waiting: in a synchronous call, or for a CPU on a busy host.',
    cores === undefined &&
      'Wall time includes synchronous waits. The CPU figure needs SDK and keepers of 0.12.0 or later.',
    all.wall && inlining,
  ].filter((note) => typeof note === 'string')
}

const pauseJson = ({ pauseMs, pauseTotalMs }: AddedProfile): object => ({ pauseMs, pauseTotalMs: pauseTotalMs ?? null })

const timeJson = (all: AddedProfile): object => ({
  samples: all.samples,
  busy: wholeOf(all),
  measures: all.wall ? 'wall' : 'cpu',
  cpu: coresOf(all) ?? null,
})

const time = (all: AddedProfile): Measure => ({
  format: percent,
  summary: `${busyText(all)} · ${pauseText(all)}${fewSamplesWarning(all.samples)}`,
  empty: 'no function ran',
  notes: timeNotes(all),
  json: { ...timeJson(all), ...pauseJson(all) },
})

function memory(all: AddedProfile): Measure {
  const [bytes, { externalBytes = null }] = [wholeOf(all), all]
  const growth =
    externalBytes === null
      ? ''
      : ` Such memory ${externalBytes < 0 ? 'shrank' : 'grew'} by ${megabytes(Math.abs(externalBytes))}.`
  // The summary names growth outside the heap only if it exceeds both 1 MB and the growth of the heap.
  const outside =
    externalBytes && externalBytes > Math.max(1e6, bytes) ? `, and ${megabytes(externalBytes)} outside the heap` : ''
  const buffers = `The bytes of Buffers and ArrayBuffers lie outside the heap, and count for no function.${growth}`
  return {
    format: megabytes,
    summary: `${megabytes(bytes)} allocated and still in use${outside} · ${pauseText(all)}`,
    empty: 'the heap did not grow',
    notes: all.frames.some(isGo) ? [] : [buffers, inlining],
    json: { bytes, externalBytes, ...pauseJson(all) },
  }
}

function waiting(all: AddedProfile): Measure {
  const [sum, isMutex] = [wholeOf(all), all.kind === 'mutex']
  const format = (value: number): string => (isMutex ? `${(value / 1_000).toFixed(1)} ms` : String(value))
  const summary = `${format(sum)} ${isMutex ? 'of waiting for mutexes' : 'goroutines'}`
  return {
    format,
    summary,
    empty: 'no goroutine waited',
    notes: [],
    json: { [isMutex ? 'waitedUs' : 'goroutines']: sum },
  }
}

/**
 * Every waiting goroutine is inside Go's runtime, so each stack is attributed to its innermost frame outside the
 * runtime.
 */
function outsideRuntime(all: AddedProfile): AddedProfile {
  const isOutside = (frame: number): boolean => !/^(?:runtime[./]|sync\.|internal\/)/.test(all.frames[frame]?.[0] ?? '')
  return {
    ...all,
    stacks: all.stacks.map(([stack, value]) => [stack.slice(Math.max(0, stack.findIndex(isOutside))), value]),
  }
}

function changeReport(now: AddedProfile, past: AddedProfile, revision: string): Report {
  const found = compareFunctions(past, now)
  const ranked = found.filter(({ cost, before }) => cost + before.cost > 0).slice(0, FUNCTIONS_SHOWN)
  const functions = found
    .map(({ name, file, line, column, before, self }) => ({ name, file, line, column, before: before.self, now: self }))
    .filter((one) => one.before + one.now > 0)
    .sort((a, b) => b.now - b.before - (a.now - a.before))
    .slice(0, FUNCTIONS_SHOWN)
  const few = fewSamplesWarning(Math.min(now.samples, past.samples))
  return {
    summary: `now: ${busyText(now)} · before ${revision}: ${busyText(past)} · ${pauseText(now)}${few}`,
    head: ['BEFORE', 'NOW'],
    rows: ranked.map((one) => [percent(one.before.cost), percent(one.cost), ...cellsOf(one)]),
    empty: 'no function ran',
    notes: ['Each figure is a function with the libraries that it calls.', ...timeNotes(now)],
    json: { now: { ...timeJson(now), ...pauseJson(now) }, before: { revision, ...timeJson(past) }, functions, ranked },
  }
}
