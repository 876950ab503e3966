import type { KeyList__Output, KeyReport__Output, LedgerRow__Output, LedgerView__Output } from '@keeper/proto'
import { Command } from 'commander'
import { briefList } from '../../base/brief-list.js'
import { oneLine } from '../../base/one-line.js'
import { listProcesses } from '../../client/fleet.js'
import { followStream } from '../../client/repeating.js'
import { storedName } from '../../client/stored-name.js'
import { pathOf } from '../../model/process.js'
import { type Context, withContext } from '../context.js'
import { ago, type Output, paint } from '../output/output.js'
import { plain } from '../output/plain.js'
import { deliveryAdvice, deliveryCounts, fencedIn, isUnconfirmed, ledgerSummary } from '../output/published.js'
import { warnIfStale } from '../output/stale.js'

export function ledgerCommand(): Command {
  return new Command('ledger')
    .description(
      'Show which process runs which revision of a config, why a process rejected one, and which keys it ignores',
    )
    .argument('[name]', 'a config, such as push/room; default: all')
    .option('--follow', 'keep printing after every change')
    .addHelpText('after', '\nExamples:\n  keeper ledger push/room\n  keeper ledger push/room --follow')
    .action(
      withContext<{ follow?: boolean }, [string | undefined]>(
        async (context, [given], options) => {
          const name = given && (await storedName(context, given))
          const { client, output, namespace } = context
          const request = { name: name ?? '', namespace }
          if (!options.follow) {
            const view = await client.call('configs', 'Ledger', { ...request, orOld: true })
            warnIfStale(output, view.oldSinceMs)
            printLedger(output, view)
            if (name && !output.json)
              for (const line of await sessionlessWarning(context, name, view)) output.line(line)
            return
          }
          let printed = ''
          for await (const view of followStream(context, 'configs', 'WatchLedger', () => request)) {
            const text = JSON.stringify(view)
            if (text !== printed) printLedger(output, view)
            printed = text
          }
        },
        { atSites: { heading: 'LEDGER', keepsEqualRows: true } },
      ),
    )
}

/**
 * A warning about deployed processes that hang or crash: they have no session, and so no ledger row. Empty if this
 * client cannot list processes.
 */
async function sessionlessWarning(context: Context, name: string, { rows }: LedgerView__Output): Promise<string[]> {
  const roles = new Set(rows.map(({ cluster, role }) => `${cluster}/${role}`))
  const listed = new Set(rows.map(pathOf))
  // Unless the rows name exactly one role, list the whole cluster. Without rows, any role may read the config.
  const target = roles.size === 1 ? [...roles].join() : `cluster=${name.split('/')[0]}`
  const { processes } = await listProcesses(context, { target, orOld: true, withoutSession: true }).catch(() => ({
    processes: [],
  }))
  const missing = processes.filter(
    (one) =>
      (roles.size === 0 || roles.has(one.role)) &&
      !one.session &&
      !listed.has(`${one.role}/${one.name}`) &&
      (one.health?.state === 'unhealthy' || one.health?.state === 'unknown'),
  )
  const [first] = missing
  if (!first) return []
  const why = oneLine(`${first.name} is ${first.health?.state}: ${first.health?.reason}`)
  return [
    paint(
      context.output,
      'red',
      `without a session, so not counted: ${briefList(missing.map(({ name }) => name))} · ${why} · keeper ps ${first.role}`,
    ),
  ]
}

/** The STATE cell: `applied`, `applied (away)`, `waiting (in 12 s)`, `not yet (received)`. */
function stateText(row: LedgerRow__Output, now: number): string {
  const { standing, taken, connected, dueUnixMs } = row
  if (standing === 'waiting') return `waiting (in ${Math.max(0, Math.ceil((Number(dueUnixMs) - now) / 1000))} s)`
  if (isUnconfirmed(row)) return 'not yet (received)'
  // `standing` is the process's status for this config. For an applied config, `taken` says how it was applied.
  const state = (standing === 'applied' && taken) || standing
  return connected || ['away', 'unknown', 'fenced'].includes(standing) ? state : `${state} (away)`
}

/** Says where a value and the type of some processes differ. */
function keyLines({ name, role, processes, instances, ...report }: KeyReport__Output): string[] {
  const line = (what: string, keys: KeyList__Output | null): string[] =>
    keys?.count ? [`  ${what}: ${oneLine(briefList(keys.first, keys.first.length, keys.count))}`] : []
  return [
    `${name} in ${role} (${briefList(instances, INSTANCES_SHOWN, processes)})`,
    ...line('ignored, because no field takes them', report.ignored),
    ...line('fields without a key', report.unset),
  ]
}

const INSTANCES_SHOWN = 3

function printLedger(output: Output, view: LedgerView__Output): void {
  if (output.json) {
    output.value(plain(view))
    return
  }
  const now = Date.now()
  const rows = view.rows.map((row) => [
    row.instance,
    row.name,
    row.revision === '0' ? '-' : `r${row.revision}`,
    `r${row.wantedRevision}`,
    stateText(row, now),
    ago(Number(row.atUnixMs), now),
    row.reason,
  ])
  const head = ['INSTANCE', 'CONFIG', 'RUNS', 'WANTED', 'STATE', 'SINCE', 'REASON']
  output.table({ head, rows, empty: 'no process concerned' })
  output.line(paint(output, view.rejected + view.failed + fencedIn(view) > 0 ? 'red' : 'dim', ledgerSummary(view)))
  if (view.rows.some(isUnconfirmed))
    output.line('received: the process has not confirmed its newest value. RUNS is the last revision that it reported.')
  for (const line of [...deliveryAdvice(deliveryCounts(view)), ...view.keys.flatMap(keyLines)]) output.line(line)
  if (view.joining > 0) output.line(`a crowd is joining: at least ${view.joining} more may run on old values`)
  for (const member of view.unreachableMembers) output.line(`${member} did not answer: its processes are unknown`)
}
