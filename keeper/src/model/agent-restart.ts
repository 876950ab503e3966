/**
 * An agent keeps the session of a program without the SDK. When the agent restarts, that session breaks and a new one
 * joins, while the program serves on. Discovery then follows the agent's last report of the program.
 */

import type { StoreReader } from '../store/types.js'
import { currentRun, isAgentsSession, type LiveProcess, roleOf } from './process.js'
import type { LifeRecord, LifeStateName } from './records/control.js'
import type { RunRecord } from './records/deploy.js'
import { readRole } from './role.js'

const statesOfJoin: ReadonlySet<LifeStateName> = new Set(['joined', 'standby', 'starting'])

/** The process as discovery sees it: connected and active, if only its agent's session says otherwise. */
export function throughAgentRestart(store: StoreReader, process: LiveProcess): LiveProcess {
  const { path, live, life } = process
  const run = isAgentsSession(live.identity) ? servingRunOf(process) : undefined
  if (!run) return process
  const { away: _, ...connected }: LifeRecord = life ?? { v: 1, session: live.session, state: 'joined' }
  if (connected.state === 'active') return { ...process, life: connected }
  // A new session has not probed the program yet, so only the report knows its fault. Refused settings are none.
  const isHealthy = run.reason === '' || run.reason === run.keysFault
  // A slot's holder resumes its session, so a new session has no slot.
  const isRejoining = statesOfJoin.has(connected.state) && readRole(store, roleOf(path)).slots === undefined
  return isRejoining && isHealthy ? { ...process, life: { ...connected, state: 'active' } } : process
}

/** The agent's report, if the program is up and has no order to stop. */
function servingRunOf(process: LiveProcess): RunRecord | undefined {
  const run = currentRun(process)
  return run?.state === 'running' && run.pid > 0 && !process.stopped && !process.placement?.leaving ? run : undefined
}
