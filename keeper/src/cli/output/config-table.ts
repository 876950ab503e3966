import type { ListConfigsResponse__Output } from '@keeper/proto'
import { table } from './output.js'

type Configs = ListConfigsResponse__Output['configs']

const rowsMax = 40

/**
 * The table of configs in `keeper status`. If there are many, it lists only those that are held or not applied
 * everywhere, then the totals.
 */
export function configTable(configs: Configs, all: boolean): string[] {
  if (all || configs.length <= rowsMax) return tableOf(configs)
  const live = configs.filter(({ removed }) => !removed)
  const behind = live.filter(({ applied, processes }) => applied < processes)
  const held = configs.filter((config) => config.held)
  const wrong = [...new Set([...behind, ...held])].slice(0, rowsMax)
  const counts = `${live.length} configs · ${behind.length} not applied everywhere · ${held.length} held · ${configs.length - live.length} removed · keeper status --all`
  return wrong.length > 0 ? [...tableOf(wrong), counts] : [counts]
}

function tableOf(configs: Configs): string[] {
  const rows = configs.map((config) => [
    config.name,
    `r${config.revision}`,
    config.removed ? 'removed' : config.held ? 'held' : 'live',
    `${config.applied}/${config.processes}`,
    Object.entries(config.audience)
      .map(([label, value]) => `${label}=${value}`)
      .join(',') || 'nobody',
  ])
  return table(
    ['CONFIG', 'REVISION', 'STATE', 'APPLIED', 'AUDIENCE'],
    rows,
    'no configs yet, or none that you may read; keeper apply DIR publishes some',
  )
}
