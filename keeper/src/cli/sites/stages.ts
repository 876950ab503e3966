import { groupBy } from '../../base/lists.js'
import type { SiteStage } from '../../client/sites/overview-types.js'

/** For each stage, in the order of a summary: its words for some sites. */
const words: Readonly<Record<SiteStage['stage'] | 'had-it', (sites: string) => string>> = {
  undone: (sites) => `taken back at ${sites}`,
  rejected: (sites) => `rejected at ${sites}`,
  live: (sites) => `live at ${sites}`,
  'rolling-out': (sites) => `rolling out at ${sites}`,
  parked: (sites) => `parked at ${sites}`,
  replaced: (sites) => `followed by another change at ${sites}`,
  'had-it': (sites) => `live at ${sites} by an earlier change`,
  absent: (sites) => `${sites} never had it`,
  unknown: (sites) => `unknown at ${sites}`,
}

/** `hadIt`: the site lacks this change set, because it had the same content before. */
export type ShownStage = Pick<SiteStage, 'site' | 'stage'> & { readonly hadIt?: boolean }

/** `taken back at staging · sh, gz never had it` */
export function stagesText(sites: readonly ShownStage[]): string {
  const byStage = groupBy(sites, ({ stage, hadIt }): string => (hadIt && stage === 'absent' ? 'had-it' : stage))
  return Object.entries(words)
    .flatMap(([stage, text]) => {
      const some = byStage.get(stage)
      return some ? text(some.map(({ site }) => site).join(', ')) : []
    })
    .join(' · ')
}
