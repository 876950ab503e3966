/** Turns a profile, or its comparison with an earlier one, into the list of `keeper profile`. */

import { comparable, rankGrowth } from '../../base/profile/comparison.js'
import type { AddedProfile } from '../../base/profile/profile.js'
import {
  BUSY_LITTLE,
  coresOf,
  frameOf,
  isElsewhere,
  isGo,
  isWaiting,
  outsideRuntime,
  placeOf,
  type RankedFunction,
  RELIABLE_SAMPLES_MIN,
  rankFunctions,
  wholeOf,
} from '../../base/profile/ranking.js'

const percent = (share: number): string => `${(share * 100).toFixed(1)} %`

const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(1)} MB`

const formats = {
  cpu: percent,
  heap: megabytes,
  goroutine: (count: number): string => String(Math.round(count)),
  mutex: (us: number): string => `${(us / 1_000).toFixed(1)} ms`,
}

export const amountText = (kind: string, amount: number): string =>
  (formats[kind as keyof typeof formats] ?? String)(amount)

const FUNCTIONS_SHOWN = 20

export interface ProfileReport {
  readonly summary: string
  /** The titles of the figures in `rows`. */
  readonly head: readonly string[]
  readonly rows: readonly string[][]
  readonly empty: string
  readonly notes: readonly string[]
  readonly json: object
}

/** The part of a report that depends on the kind of profile. */
type Measure = Omit<ProfileReport, 'head' | 'rows'> & { readonly format: (amount: number) => string }

// Only mutex and goroutine profiles have a `kind`.
const measureOf = (all: AddedProfile): Measure => (all.kind ? waiting : all.heap ? memory : time)(all)

export function reportOf(all: AddedProfile): ProfileReport {
  const { format, summary, json, empty, notes } = measureOf(all)
  const found = rankFunctions(outsideRuntime(all))
  const ranked = found.filter(({ cost, self }) => cost + self > 0).slice(0, FUNCTIONS_SHOWN)
  const bySelf = found.filter(({ self }) => self > 0).sort((a, b) => b.self - a.self)
  return {
    summary,
    head: ['COST', 'SELF', 'WITH CALLS'],
    rows: ranked.map((one) => [
      one.cost > 0 ? format(one.cost) : '-',
      format(one.self),
      format(one.total),
      ...cellsOf(one),
    ]),
    empty,
    notes: [...(ranked.length > 0 ? ['COST is a function with the libraries that it calls.'] : []), ...notes],
    json: { ...json, functions: bySelf.slice(0, FUNCTIONS_SHOWN), ranked },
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
  'V8 inlines hot functions, which may then count for their callers; node --no-turbo-inlining --no-maglev --no-sparkplug keeps them apart.'

function timeNotes(all: AddedProfile): string[] {
  const [busy, cores] = [wholeOf(all), coresOf(all)]
  return [
    isElsewhere(all) &&
      "Much of the CPU is used outside the main thread's functions: by workers, the thread pool or Node itself.",
    !isElsewhere(all) && busy < BUSY_LITTLE && 'Mostly idle: the time is not spent in these functions.',
    isWaiting(all) && 'Much of this time is waiting: in a synchronous call, or for a CPU on a busy host.',
    cores === undefined && 'Wall time includes synchronous waits.',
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
  const format = isMutex ? formats.mutex : formats.goroutine
  const summary = `${format(sum)} ${isMutex ? 'of waiting for mutexes' : 'goroutines'}`
  return {
    format,
    summary,
    empty: 'no goroutine waited',
    notes: [],
    json: { [isMutex ? 'waitedUs' : 'goroutines']: sum },
  }
}

/** `title` says what `past` is, as `before r43`. `revision` is set if the user named one. */
export function changeReport(now: AddedProfile, past: AddedProfile, title: string, revision?: string): ProfileReport {
  const [scaled, later] = comparable(outsideRuntime(past), outsideRuntime(now))
  const found = rankGrowth([scaled, later])
  const ranked = found.filter(({ cost, before }) => cost + before.cost > 0).slice(0, FUNCTIONS_SHOWN)
  const grown = found
    .map(({ before, ...one }) => ({ ...one, before: before.self, now: one.self }))
    .filter((one) => one.before + one.now > 0)
    .sort((a, b) => b.now - b.before - (a.now - a.before))
    .slice(0, FUNCTIONS_SHOWN)
  const [{ format, summary, empty, notes, json }, before] = [measureOf(now), measureOf(scaled)]
  const isTime = !now.heap && !now.kind
  const few = fewSamplesWarning(Math.min(now.samples, past.samples))
  return {
    summary: isTime
      ? `now: ${busyText(now)} · ${title}: ${busyText(past)} · ${pauseText(now)}${few}`
      : `${summary} · ${title}: ${format(wholeOf(scaled))}`,
    head: ['BEFORE', 'NOW'],
    rows: ranked.map((one) => [format(one.before.cost), format(one.cost), ...cellsOf(one)]),
    empty,
    notes: ['Each figure is a function with the libraries that it calls. The greatest growth comes first.', ...notes],
    json: {
      ...reportOf(now).json,
      now: json,
      before: { revision, ...before.json },
      ...(revision && { functions: grown }),
      ranked,
    },
  }
}
