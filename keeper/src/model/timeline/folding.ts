import type { ProcessCause } from '@keeper/agent'
import { limits } from '../../base/limits.js'
import { instanceOf, roleOf } from '../process.js'
import type { Ending, FinalStateRecord } from '../records/process.js'
import { endingOf } from '../sentences.js'

export const endingTexts: Readonly<Record<Ending, string>> = {
  left: 'left',
  silent: 'fell silent',
  exited: 'exited',
  replaced: 'gave way to a newer process',
  reported: 'ended',
}

export interface TimelineLine {
  readonly revision: number
  readonly wallMs: number
  readonly kind: string
  readonly text: string
  readonly author?: string
  readonly reason?: string
  /** What the line is about. In a line about processes, these are the instance names. */
  readonly names?: readonly string[]
  readonly about?: string
  readonly ending?: string
  readonly cause?: Pick<ProcessCause, 'exitCode'> | null
}

export interface CrashLoop {
  /** `cluster/role/instance` */
  readonly process: string
  readonly exits: number
  /** The time of the first exit. The line itself has the revision, time and reason of the last one. */
  readonly firstWallMs: number
}

/** A line after folding. `bad` marks a fault. `loop` is set if the line replaces a crash loop. */
export type Folded<One extends TimelineLine> = One & { readonly bad: boolean; readonly loop?: CrashLoop }

/** The number of exits in a streak that makes it a crash loop. */
const EXITS_MIN = 3
/** The kinds of lines about a process's lifecycle. `slot`: it got a slot. `lost`: it vanished while it worked. */
const lifeKinds = ['joined', 'active', 'draining', 'slot', 'lost', 'left']
/**
 * The kinds of lines that always report a fault. `refused`: a keeper refused a change or a client. `process-rejected`
 * and `process-failed`: a process refused a config, or failed to apply it. `gap`: timeline entries are missing.
 */
const badKinds = ['problem', 'refused', 'process-rejected', 'process-failed', 'gap', 'lost', 'slow']

/** The exit codes of a requested stop under `keeper exec`: success, SIGINT and SIGTERM. */
const stopCodes = [0, 130, 143]

/** True if a process that has closed its session did so for an exit that nobody requested. */
export function isCrash(end: {
  readonly reason?: string | undefined
  readonly cause?: TimelineLine['cause']
}): boolean {
  const { exitCode } = end.cause ?? {}
  return exitCode !== undefined && !stopCodes.includes(exitCode)
}

/** True for a process that crashed, or ended without reporting why. */
export const isLoss = (final: FinalStateRecord): boolean => final.why !== 'left' || isCrash(final)

/** True if the line reports a fault, such as an exit that nobody requested. */
export function isBad(line: TimelineLine): boolean {
  const ending = endingOf(line)
  if (!ending) return badKinds.includes(line.kind)
  const { exitCode } = line.cause ?? {}
  if (ending === 'reported') return exitCode !== 0
  if (ending === 'left') return isCrash(line)
  return ending !== 'replaced'
}

/**
 * True if the line reports a crash. A process that a newer one replaced counts too, because a crashed process may
 * be restarted before its session expires.
 */
const isExit = (line: TimelineLine): boolean => line.kind === 'left' && (isBad(line) || endingOf(line) === 'replaced')

/** The paths of the processes whose start, work or end a line reports. */
export function processesOf(line: TimelineLine): string[] {
  const { kind, names = [] } = line
  const role = lifeKinds.includes(kind) && line.about
  return role ? names.map((name) => `${role}/${name}`) : []
}

/** Exits of one process, each within `crashLoopMs` of the one before. */
interface ExitStreak {
  readonly process: string
  readonly first: TimelineLine
  last: TimelineLine
  /** The index of `last` among the lines. */
  lastAt: number
  exits: number
  reason: string
  /** An exit may be reported twice: by the session's end and by the agent. This is a report whose twin has not come. */
  unpaired?: TimelineLine | undefined
}

/** All other endings come from the end of a session. */
const isByAgent = (line: TimelineLine): boolean => endingOf(line) === 'reported'

/** Whether two lines report one exit. Their reasons must match, unless the first is `silent`, which has none. */
const isSameExit = (first: TimelineLine, second: TimelineLine): boolean =>
  isByAgent(first) !== isByAgent(second) && (first.reason === second.reason || endingOf(first) === 'silent')

/** Adds the exit in `line`, at index `at`, to the streak `before`. After too long a gap it begins a new streak. */
function withExit(before: ExitStreak | undefined, process: string, line: TimelineLine, at: number): ExitStreak {
  const continues = before && line.wallMs - before.last.wallMs <= limits.crashLoopMs
  const streak = continues ? before : { process, first: line, last: line, lastAt: at, exits: 0, reason: '' }
  const isRepeated = streak.unpaired !== undefined && isSameExit(streak.unpaired, line)
  if (!isRepeated) streak.exits++
  const reason = line.reason || endingTexts[endingOf(line) ?? 'exited']
  return Object.assign(streak, { last: line, lastAt: at, reason, unpaired: isRepeated ? undefined : line })
}

/** Returns, for each line, the latest exit streak of each process that the line names. */
function streaksOf(lines: readonly TimelineLine[]): (ExitStreak | undefined)[][] {
  const latest = new Map<string, ExitStreak>()
  return lines.map((line, at) =>
    processesOf(line).map((process) => {
      if (isExit(line)) latest.set(process, withExit(latest.get(process), process, line, at))
      const streak = latest.get(process)
      // A join lies between two different exits, so the next report cannot repeat the last one.
      if (streak && line.kind === 'joined') streak.unpaired = undefined
      return streak
    }),
  )
}

/**
 * Replaces the lines of each crash loop by one line at its last exit. Input and output are oldest first. A line stays
 * if it also names a process that is not in a crash loop.
 */
export function foldLoops<One extends TimelineLine>(lines: readonly One[]): Folded<One>[] {
  const streaks = streaksOf(lines)
  return lines.flatMap((line, at) => {
    const own = streaks[at] ?? []
    // The crash loops that this line is part of. A line after a loop's last exit is not part of it.
    const loops = own.flatMap((streak) => (streak && streak.exits >= EXITS_MIN && at <= streak.lastAt ? [streak] : []))
    const isFolded = loops.length > 0 && loops.length === own.length && !hasMoreNames(line)
    // The summary lines of the loops whose last exit is this line.
    const ending = loops.filter(({ lastAt }) => lastAt === at).map((streak) => loopLine(line, streak))
    return isFolded ? ending : [unfolded(line), ...ending]
  })
}

/**
 * True if earlier lines cannot change the last `count` folded lines: there are more than that, and no process among
 * them has an exit that may continue an earlier crash loop. `lines` begin at `fromMs`, oldest first.
 */
export function foldsWithoutEarlier(lines: readonly TimelineLine[], count: number, fromMs: number): boolean {
  const before = foldLoops(lines).at(-count - 1)
  if (!before) return false
  const early = new Set(
    lines.flatMap((line) => (isExit(line) && line.wallMs - fromMs <= limits.crashLoopMs ? processesOf(line) : [])),
  )
  return !lines.some(
    (line) => line.revision >= before.revision && isExit(line) && processesOf(line).some((path) => early.has(path)),
  )
}

/** True if the line's list of names is at its limit, and so may have been truncated. */
export const hasMoreNames = ({ names = [] }: Pick<TimelineLine, 'names'>): boolean =>
  names.length >= limits.eventNamesMax

/** A line that is not folded, with its `bad` flag. */
export const unfolded = <One extends TimelineLine>(line: One): Folded<One> => ({ ...line, bad: isBad(line) })

/** Builds the summary line of a crash loop from the line of its last exit. */
function loopLine<One extends TimelineLine>(last: One, { process, exits, first, reason }: ExitStreak): Folded<One> {
  const loop = { process, exits, firstWallMs: first.wallMs }
  const verb = endingOf(last) === 'silent' ? 'hung or exited' : 'exited'
  const text = `${instanceOf(process)} of ${roleOf(process)} ${verb} ${exits} times`
  return { ...last, text, reason, names: [instanceOf(process)], bad: true, loop }
}
