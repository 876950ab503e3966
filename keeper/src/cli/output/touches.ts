/** Prints the processes that a change touches, and how. */

import type { ProcessTouches__Output } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { oneLine } from '../../base/one-line.js'
import { instanceOf } from '../../model/process.js'
import { startOnlyText } from '../../model/start-only.js'
import type { Touch } from '../../model/touches/kinds.js'

const NAMES_SHOWN = 5

/** `N` stands for the number of processes. */
const phrases: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'shut-out': 'shuts out N',
    stop: 'stops N',
    start: 'starts N',
    move: 'moves N to another host',
    restart: 'restarts N',
    reslot: 'restarts N for the new slot count',
    undeploy: 'ends the deploy of N',
    'needs-restart': 'needs a restart of N, which no agent runs',
    signal: 'signals N',
    file: 'rewrites a file of N',
    value: 'sends a new value to N',
    removal: 'takes a config from N',
    settings: 'changes the settings of N',
    'next-run': 'changes the next run of N',
  } satisfies Record<Touch, string>),
)

/** The touches that the lines of the configs already describe. */
const plainTouches: ReadonlySet<string> = new Set<Touch>(['value', 'removal'])

/** One line for each kind of touch: `restarts 3: room-0, room-1, room-2`. None for a change of values alone. */
export function touchLines(touches: ProcessTouches__Output | null): string[] {
  const groups = touches?.groups ?? []
  if (groups.every(({ how }) => plainTouches.has(how))) return []
  return groups.map(({ how, count, processes, startOnly }) => {
    // A newer keeper may know further kinds.
    const phrase = phrases.get(how)?.replace('N', String(count)) ?? `touches ${count} (${how})`
    const names = processes.length === 0 ? '' : `: ${briefList(processes.map(instanceOf), NAMES_SHOWN, count)}`
    return `${phrase}${names}${startOnly.length > 0 ? ` · ${oneLine(startOnlyText(startOnly))}` : ''}`
  })
}
