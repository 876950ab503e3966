import { writeFile } from 'node:fs/promises'
import type { ProcessProfile__Output, ProfileResponse__Output } from '@keeper/proto'
import { pprofOf } from '@keeper/proto'
import { ExitCode, KeeperError } from '../../base/errors.js'
import {
  type AddedProfile,
  addProfiles,
  changesOf,
  functionsOf,
  type Profile,
  unpackProfile,
} from '../../base/profile/profile.js'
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
  if (past.length > 0) printChange(context, { target, before: revision }, all, addProfiles(past))
  else if (all.kind) printWaiting(context, target, profiles.length, all)
  else if (all.heap) printHeap(context, target, profiles.length, all)
  else print(context, target, profiles.length, all)
  if (out === undefined) return ExitCode.done
  // The file of a single process keeps its lines, labels and further sample types.
  const original = profiles.length === 1 ? answer.profiles.find(({ pprof }) => pprof.length > 0)?.pprof : undefined
  await write(context, out, /\.html?$/i.test(out) ? flameGraph(all, target) : (original ?? pprofOf(all)))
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

/** Below that, small shares say little. */
const SAMPLES_ENOUGH = 200

/** Of a core. */
const BUSY_LITTLE = 0.05

const busyOf = ({ busyMs, durationMs }: AddedProfile): number => busyMs / Math.max(1, durationMs)
const busyWords = (one: AddedProfile): string => `${one.samples} samples, busy ${percent(busyOf(one))}`
const pauseWords = ({ pauseMs }: AddedProfile): string => `paused for ${pauseMs.toFixed(0)} ms at most`
const fewWords = (samples: number): string =>
  samples < SAMPLES_ENOUGH ? ' · too few samples to trust small shares' : ''
const countWords = (processes: number): string => (processes === 1 ? '1 process' : `${processes} processes`)

function print({ output }: Context, target: string, processes: number, all: AddedProfile): void {
  const functions = functionsOf(all).slice(0, 20)
  if (output.json) {
    output.value({ target, processes, samples: all.samples, busy: busyOf(all), pauseMs: all.pauseMs, functions })
    return
  }
  output.line(`${target}  ${countWords(processes)}, ${busyWords(all)} · ${pauseWords(all)}${fewWords(all.samples)}`)
  if (busyOf(all) < BUSY_LITTLE)
    output.line(`the time is not spent in ${processes === 1 ? 'this process' : 'these processes'}`)
  const rows = functions.map((one) => [percent(one.self), percent(one.total), one.name, placeOf(one)])
  output.line(table(['SELF', 'WITH CALLS', 'FUNCTION', 'WHERE'], rows))
}

function printHeap({ output }: Context, target: string, processes: number, all: AddedProfile): void {
  const functions = functionsOf(all).slice(0, 20)
  const bytes = all.stacks.reduce((sum, [, more]) => sum + more, 0)
  if (output.json) {
    output.value({ target, processes, bytes, pauseMs: all.pauseMs, functions })
    return
  }
  const size = (count: number) => `${(count / 1e6).toFixed(1)} MB`
  output.line(`${target}  ${countWords(processes)}, ${size(bytes)} allocated and still in use · ${pauseWords(all)}`)
  const rows = functions.map((one) => [size(one.self), size(one.total), one.name, placeOf(one)])
  output.line(table(['SELF', 'WITH CALLS', 'FUNCTION', 'WHERE'], rows, 'the heap did not grow'))
}

/** Every waiting goroutine stands in Go's runtime, so each stack counts for its innermost function outside of it. */
function printWaiting({ output }: Context, target: string, processes: number, all: AddedProfile): void {
  const isOutside = (frame: number): boolean => !/^(?:runtime[./]|sync\.|internal\/)/.test(all.frames[frame]?.[0] ?? '')
  const stacks = all.stacks.map(
    ([stack, value]) => [stack.slice(Math.max(0, stack.findIndex(isOutside))), value] as const,
  )
  const functions = functionsOf({ ...all, stacks }).slice(0, 20)
  const sum = stacks.reduce((total, [, value]) => total + value, 0)
  const isMutex = all.kind === 'mutex'
  if (output.json) {
    output.value({ target, processes, [isMutex ? 'waitedUs' : 'goroutines']: sum, functions })
    return
  }
  const amount = (value: number): string => (isMutex ? `${(value / 1_000).toFixed(1)} ms` : String(value))
  output.line(
    `${target}  ${countWords(processes)}, ${amount(sum)} ${isMutex ? 'of waiting for mutexes' : 'goroutines'}`,
  )
  const rows = functions.map((one) => [amount(one.self), amount(one.total), one.name, placeOf(one)])
  output.line(table(['SELF', 'WITH CALLS', 'FUNCTION', 'WHERE'], rows, 'no goroutine waited'))
}

/** What got dearer comes first. */
function printChange(
  { output }: Context,
  { target, before }: { readonly target: string; readonly before: string },
  now: AddedProfile,
  past: AddedProfile,
): void {
  const functions = changesOf(past, now).slice(0, 20)
  if (output.json) {
    const sum = (one: AddedProfile) => ({ samples: one.samples, busy: busyOf(one) })
    output.value({ target, now: sum(now), before: { revision: before, ...sum(past) }, functions })
    return
  }
  const few = fewWords(Math.min(now.samples, past.samples))
  output.line(`${target}  now: ${busyWords(now)} · before ${before}: ${busyWords(past)} · ${pauseWords(now)}${few}`)
  if (busyOf(now) < BUSY_LITTLE) output.line('the time is not spent in these processes')
  const rows = functions.map((one) => [percent(one.before), percent(one.now), one.name, placeOf(one)])
  output.line(table(['BEFORE', 'NOW', 'FUNCTION', 'WHERE'], rows))
}

const placeOf = ({ file, line }: { readonly file: string; readonly line: number }): string =>
  file === '' ? '(native)' : `${file}:${line}`
