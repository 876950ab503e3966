import { groupBy } from '../../base/lists.js'
import type { SiteStage } from './overview-types.js'

/** For each stage, in the order of a summary: its words for some sites. */
const words: Readonly<Record<SiteStage['stage'], (sites: string) => string>> = {
  undone: (sites) => `taken back at ${sites}`,
  rejected: (sites) => `rejected at ${sites}`,
  live: (sites) => `live at ${sites}`,
  'rolling-out': (sites) => `rolling out at ${sites}`,
  parked: (sites) => `parked at ${sites}`,
  replaced: (sites) => `followed by another change at ${sites}`,
  absent: (sites) => `${sites} never had it`,
  unknown: (sites) => `unknown at ${sites}`,
}

/** `taken back at staging · sh, gz never had it` */
export function stagesText(sites: readonly Pick<SiteStage, 'site' | 'stage'>[]): string {
  const byStage = groupBy(sites, ({ stage }): string => stage)
  return Object.entries(words)
    .flatMap(([stage, text]) => {
      const some = byStage.get(stage)
      return some ? text(some.map(({ site }) => site).join(', ')) : []
    })
    .join(' · ')
}
