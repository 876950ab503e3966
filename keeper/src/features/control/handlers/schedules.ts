import { Cron } from 'croner'
import { limits } from '../../../base/limits.js'

export interface CronSchedule {
  readonly cron: string
  readonly timeZone: string
}

export const scheduleKey = ({ cron, timeZone }: CronSchedule): string => `${timeZone} ${cron}`

const open = ({ cron, timeZone }: CronSchedule): Cron =>
  new Cron(cron, { paused: true, mode: '5-part', timezone: timeZone || 'UTC' })

/** The validation error of a schedule; undefined when it is valid. */
export function faultOfSchedule(schedule: CronSchedule, nowWallMs: number): string | undefined {
  if (schedule.cron.length > limits.cronCharsMax) return `it has more than ${limits.cronCharsMax} characters`
  try {
    return open(schedule).nextRun(new Date(nowWallMs)) ? undefined : 'it never fires'
  } catch (thrown) {
    return thrown instanceof Error ? thrown.message.replace(/^Cron\w+: /, '') : String(thrown)
  }
}

/** The first firing after a time. */
export const nextFiring = (schedule: CronSchedule, afterWallMs: number): number =>
  open(schedule).nextRun(new Date(afterWallMs))?.getTime() ?? Number.POSITIVE_INFINITY

export const newestFiring = (schedule: CronSchedule, nowWallMs: number): number | undefined =>
  // `previousRuns` counts in whole seconds, and leaves out the time that it is given.
  open(schedule)
    .previousRuns(1, new Date(Math.floor(nowWallMs / 1_000) * 1_000 + 1_000))[0]
    ?.getTime()
