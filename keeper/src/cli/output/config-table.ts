import type { ListConfigsResponse__Output } from '@keeper/proto'
import { labelText } from '../../model/selector.js'
import { type Output, type Table, unbroken } from './output.js'
import { statusOfAll } from './problem-view.js'

type Configs = ListConfigsResponse__Output['configs']

const rowsMax = 40

/**
 * The table of configs in `keeper status`. If there are many, it lists only those that are held or not applied
 * everywhere, then the totals.
 */
export function printConfigs(output: Output, configs: Configs, all: boolean): void {
  if (all || configs.length <= rowsMax) output.table(tableOf(output, configs))
  else printTroubled(output, configs)
}

function printTroubled(output: Output, configs: Configs): void {
  const live = configs.filter(({ removed }) => !removed)
  const behind = live.filter(({ applied, processes }) => applied < processes)
  const held = configs.filter((config) => config.held)
  const wrong = [...new Set([...behind, ...held])].slice(0, rowsMax)
  const counts = `${live.length} configs · ${behind.length} not applied everywhere · ${held.length} held · ${configs.length - live.length} removed · ${statusOfAll(output)}`
  if (wrong.length > 0) output.table(tableOf(output, wrong))
  output.line(counts)
}

/** The cells APPLIED and AUDIENCE. No process applies a role file or another of Keeper's own files. */
function readersOf(output: Output, { name, applied, processes, audience }: Configs[number]): string[] {
  if (output.terminal && name.startsWith('_keeper/')) return ['-', 'the keepers']
  return [`${applied}/${processes}`, labelText(audience) || 'nobody']
}

function tableOf(output: Output, configs: Configs): Table {
  const rows = configs.map((config) => [
    config.name,
    `r${config.revision}`,
    config.removed ? 'removed' : config.held ? 'held' : 'live',
    ...readersOf(output, config),
  ])
  const empty = `no configs yet, or none that you may read; ${unbroken(output, 'keeper apply DIR')} publishes some`
  return { head: ['CONFIG', 'REVISION', 'STATE', 'APPLIED', 'AUDIENCE'], rows, empty }
}
