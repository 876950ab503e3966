/** The scheduler's decisions about jobs: when a run begins and ends. Pure. */

import { Cron } from 'croner'
import { instanceOf } from '../../model/process.js'
import { isKept, type PlacementRecord } from '../../model/records/deploy.js'
import { type Fleet, hasEnded, type Placed } from './fleet.js'
import type { Role } from './roles.js'

/** The next placement of a job, or why it waits. */
export interface JobStep {
  readonly next?: PlacementRecord
  readonly wait?: string
}

/** A job is never interrupted. The firings during a run are skipped, and so are those while it is stopped. */
export function planJob(
  { nowMs: afterWallMs }: Fleet,
  role: Role,
  name: Placed,
  nextGeneration: (why: string) => PlacementRecord,
): JobStep {
  const { path, placement, stopped } = name
  const { job } = placement
  if (!job || !role.schedule) return {}
  const release = role.meantFor(instanceOf(path))
  const firing = nextFiring(role.schedule.cron, role.schedule.timeZone, job.afterWallMs)
  const isTime = !job.isDue && typeof firing === 'number' && firing <= afterWallMs
  // A new schedule counts from now, or it would fire for a time that has passed.
  if (release.revision !== placement.revision || isKept(placement))
    return {
      next: { ...placement, ...release, keptRevision: undefined, stray: undefined, job: { ...job, afterWallMs } },
    }
  if ((isTime || placement.restart !== undefined) && !stopped)
    return { next: { ...nextGeneration(placement.restart ?? 'its time has come'), job: { isDue: true, afterWallMs } } }
  if (isTime || (job.isDue && hasEnded(name)))
    return { next: { ...placement, restart: undefined, job: { isDue: false, afterWallMs } } }
  if (job.isDue) return {}
  return { wait: typeof firing === 'number' ? `runs at ${new Date(firing).toISOString()}` : firing }
}

/** The time, or why there is none. */
function nextFiring(cron: string, timezone: string, afterWallMs: number): number | string {
  try {
    return (
      new Cron(cron, { mode: '5-part', timezone }).nextRun(new Date(afterWallMs))?.getTime() ?? 'deploy.at never fires'
    )
  } catch (thrown) {
    return `deploy.at: ${(thrown as Error).message}`
  }
}
