/**
 * Folds each crash loop of the timeline into one line. It reads the lines' texts, because stored lines have no other
 * mark.
 */

import { limits } from '../../base/limits.js'
import { instanceOf, roleOf } from '../process.js'

/** A line of the timeline. */
export interface Line {
  readonly revision: number
  readonly wallMs: number
  readonly kind: string
  readonly text: string
  readonly author?: string
  readonly reason?: string
  readonly names?: readonly string[]
}

export interface CrashLoop {
  /** `cluster/role/instance` */
  readonly process: string
  readonly exits: number
  /** The time of the first exit. The line itself has the revision, time and reason of the last one. */
  readonly firstWallMs: number
  readonly firstRevision: number
}

export type Folded<One extends Line> = One & { readonly bad: boolean; readonly loop?: CrashLoop }

const EXITS_MIN = 3
const lifeKinds = ['joined', 'active', 'draining', 'slot', 'lost', 'left']
const badKinds = ['problem', 'refused', 'process-rejected', 'process-failed', 'gap', 'lost', 'slow']

const verbOf = ({ kind, text }: Line): string | undefined =>
  kind === 'left' ? /^\S+ of \S+ (exited|ended on|fell silent|gave way|left)/.exec(text)?.[1] : undefined

/** Does the line report a fault? An unrequested exit is one. */
export function isBad(line: Line): boolean {
  const [verb, reason = ''] = [verbOf(line), line.reason]
  if (verb === 'ended on') return !/^exit code 0\b/.test(reason)
  // `keeper exec` leaves with its program's exit code. 130 and 143 follow SIGINT and SIGTERM.
  if (verb === 'left') return /^exit code (?!(?:0|130|143)\b)/.test(reason)
  return verb === 'exited' || verb === 'fell silent' || badKinds.includes(line.kind)
}

/** A replacement counts as an exit, because a process may be restarted before its session expires. */
const isExit = (line: Line): boolean => line.kind === 'left' && (isBad(line) || verbOf(line) === 'gave way')

/** The paths of the processes whose start, work or end a line reports. */
export function processesOf({ kind, text, names = [] }: Line): string[] {
  const role = lifeKinds.includes(kind) && / of ([^\s,]+)/.exec(text)?.[1]
  return role ? names.map((name) => `${role}/${name}`) : []
}

/** Exits of one process, each within `crashLoopMs` of the one before. */
interface ExitStreak {
  readonly process: string
  readonly first: Line
  last: Line
  lastAt: number
  exits: number
  reason: string
  /** The session and the agent may both report an exit. This is the first report, until the second comes. */
  unpaired?: Line | undefined
}

const isByAgent = (line: Line): boolean => verbOf(line) === 'ended on'

const isSameExit = (first: Line, second: Line): boolean =>
  isByAgent(first) !== isByAgent(second) && (first.reason === second.reason || verbOf(first) === 'fell silent')

function withExit(before: ExitStreak | undefined, process: string, line: Line, at: number): ExitStreak {
  const continues = before && line.wallMs - before.last.wallMs <= limits.crashLoopMs
  const run = continues ? before : { process, first: line, last: line, lastAt: at, exits: 0, reason: '' }
  const verb = verbOf(line)
  const isRepeated = run.unpaired !== undefined && isSameExit(run.unpaired, line)
  if (!isRepeated) run.exits++
  const reason = line.reason || (verb === 'gave way' ? 'gave way to a newer process' : verb)
  return Object.assign(run, { last: line, lastAt: at, reason, unpaired: isRepeated ? undefined : line })
}

/** For each line, the latest run of each of its processes. */
function streaksOf(lines: readonly Line[]): (ExitStreak | undefined)[][] {
  const latest = new Map<string, ExitStreak>()
  return lines.map((line, at) =>
    processesOf(line).map((process) => {
      if (isExit(line)) latest.set(process, withExit(latest.get(process), process, line, at))
      const run = latest.get(process)
      if (run && line.kind === 'joined') run.unpaired = undefined
      return run
    }),
  )
}

/**
 * Replaces the lines of each crash loop by one line at its last exit. Input and output are oldest first. All other
 * lines stay, also those that name a further process.
 */
export function foldLoops<One extends Line>(lines: readonly One[]): Folded<One>[] {
  const runs = streaksOf(lines)
  return lines.flatMap((line, at) => {
    const own = runs[at] ?? []
    const loops = own.flatMap((run) => (run && run.exits >= EXITS_MIN && at <= run.lastAt ? [run] : []))
    const isFolded = loops.length > 0 && loops.length === own.length && !hasMoreNames(line)
    const ending = loops.filter(({ lastAt }) => lastAt === at).map((run) => loopLine(line, run))
    return isFolded ? ending : [unfolded(line), ...ending]
  })
}

/** May the line's list of names be truncated? */
export const hasMoreNames = ({ names = [] }: Pick<Line, 'names'>): boolean => names.length >= limits.eventNamesMax

/** A line that is not folded, with its `bad` flag. */
export const unfolded = <One extends Line>(line: One): Folded<One> => ({ ...line, bad: isBad(line) })

function loopLine<One extends Line>(last: One, { process, exits, first, reason }: ExitStreak): Folded<One> {
  const loop = { process, exits, firstWallMs: first.wallMs, firstRevision: first.revision }
  const verb = verbOf(last) === 'fell silent' ? 'hung or exited' : 'exited'
  const text = `${instanceOf(process)} of ${roleOf(process)} ${verb} ${exits} times`
  return { ...last, text, reason, names: [instanceOf(process)], bad: true, loop }
}
