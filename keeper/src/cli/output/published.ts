import type { Diagnostic__Output, LedgerRow__Output, LedgerView__Output, PublishResult__Output } from '@keeper/proto'
import { briefList } from '../../base/brief-list.js'
import { ExitCode, errorKinds, isErrorCode } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import { shownValue, visible } from '../../base/safe-text.js'
import { deliverySummary } from './delivery.js'
import { type Output, paint } from './output.js'
import { plain, stateWord } from './plain.js'
import { stepsSummary } from './rollout-view.js'
import { isUncounted, touchLines, UNCOUNTED } from './touches.js'

/** `config/push/room.yaml:4:11 /maxConnections: expected integer, got "lots"`. */
export function diagnosticLine(
  diagnostic: Pick<Diagnostic__Output, 'file' | 'line' | 'column' | 'pointer' | 'message'>,
  folder = '',
): string {
  // A diagnostic without a file is about the request.
  if (diagnostic.file === '') return diagnostic.message
  const file = folder === '' ? diagnostic.file : `${folder.replace(/\/+$/, '')}/${diagnostic.file}`
  const place = diagnostic.line > 0 ? `${file}:${diagnostic.line}:${diagnostic.column}` : file
  return `${place}${diagnostic.pointer ? ` ${diagnostic.pointer}` : ''}: ${diagnostic.message}`
}

/** Errors first, then warnings and notes, one line each. */
export function printDiagnostics(output: Output, diagnostics: readonly Diagnostic__Output[], folder = ''): void {
  for (const severity of ['error', 'warning', 'note']) {
    for (const diagnostic of diagnostics.filter((one) => one.severity === severity)) {
      if (output.json) output.value({ diagnostic })
      else
        output.error(
          `${paint(output, severity === 'error' ? 'red' : 'yellow', severity)} · ${diagnosticLine(diagnostic, folder)}`,
        )
    }
  }
}

/** `/maxConnections 1000 → 2000`. Long values are cut, and begin shortly before their first difference. */
export function pathChange(change: { pointer: string; beforeJson: string; afterJson: string }): string {
  const { pointer } = change
  const [before, after] = [shownValue(pointer, change.beforeJson), shownValue(pointer, change.afterJson)]
  let same = 0
  while (same < before.length && before[same] === after[same]) same++
  // True if truncation would hide the difference.
  const isHidden = before !== after && cut(before) === cut(after)
  const items = isHidden ? changedItems(before, after) : []
  if (items.length > 0) return `${pointer || '/'} ${briefList(items)}`
  // The cut may split a surrogate pair, so a leading low surrogate is dropped.
  const shown = (text: string): string =>
    cut(isHidden ? `…${text.slice(same - 20).replace(/^[\udc00-\udfff]/, '')}` : text)
  return `${pointer || '/'} ${shown(before) || '(none)'} → ${shown(after) || '(gone)'}`
}

/** The objects that were removed from and added to a list, such as lines of the access file. Empty for other values. */
function changedItems(...texts: [before: string, after: string]): string[] {
  // JSON.parse would round a number of 16 digits or more.
  if (!texts.every((text) => text.startsWith('[{') && !/[:,[]-?\d{16}/.test(text))) return []
  try {
    const [before = [], after = []] = texts.map((text) =>
      (JSON.parse(text) as unknown[]).map((item) => visible(JSON.stringify(item))),
    )
    const only = (mark: string, own: string[], other: Set<string>): string[] =>
      own.flatMap((item) => (other.has(item) ? [] : `${mark} ${item}`))
    const items = [...only('-', before, new Set(after)), ...only('+', after, new Set(before))]
    return items.every((item) => item.length <= 200) ? items : []
  } catch {
    // The JSON is truncated.
    return []
  }
}

export const cut = (text: string): string => (text.length > 60 ? `${text.slice(0, 57)}…` : text)

/** Prints the result of a publish or a dry run. Returns the exit code. */
export function printPublished(output: Output, result: PublishResult__Output, folder = '', extra: object = {}): number {
  printDiagnostics(output, result.diagnostics, folder)
  if (!result.ok) return printRefused(output, result)
  if (output.json)
    output.value({
      changed: result.changed,
      revision: Number(result.revision),
      changeSet: result.changeSet,
      deltas: plain(result.deltas),
      ...(result.touches && { touches: result.touches }),
      ...(result.held.length > 0 && { held: plain(result.held) }),
      ...(result.rollouts.length > 0 && { rollouts: plain(result.rollouts) }),
      ...(result.parked && { parked: result.parked }),
      ...extra,
    })
  else if (result.deltas.length === 0 && result.held.length === 0) output.line('nothing to change')
  else
    for (const line of [
      ...deltaLines(output, result),
      ...touchLines(result.touches),
      ...rolloutPlanLines(output, result),
    ])
      output.line(line)
  if (!output.json) for (const line of heldLines(output, result)) output.error(line)
  if (!output.json && result.parked) for (const line of parkedLines(output, result.parked)) output.error(line)
  return result.parked || result.held.length > 0 ? ExitCode.conflict : ExitCode.done
}

/** The holds that kept configs out of the change set. */
function heldLines(output: Output, { held }: PublishResult__Output): string[] {
  const lines = held.map(({ name, action, author, reason, wallMs }) => {
    const since = Number(wallMs) > 0 ? ` since ${new Date(Number(wallMs)).toISOString()}` : ''
    const why = reason === '' ? '' : `: ${oneLine(reason)}`
    return `${paint(output, 'yellow', 'held')} · ${name} stays as it is (E_HELD): ${action || 'rollback'} by ${author}${since}${why}`
  })
  return lines.length === 0 ? [] : [...lines, `        ${errorKinds.E_HELD.fix}`]
}

function parkedLines(output: Output, { id, guards }: { id: string; guards: readonly string[] }): string[] {
  // A dry run parks nothing, so its change set has no id.
  const head = id === '' ? 'would be parked' : 'parked'
  const lines = guards.map((guard) => `${paint(output, 'yellow', head)} · ${guard}`)
  if (id === '') return lines
  return [
    ...lines,
    `        nothing was changed (E_PARKED); look: keeper pending ${id} · let it through: keeper approve ${id}`,
  ]
}

function deltaLines(output: Output, result: PublishResult__Output): string[] {
  return result.deltas.flatMap((delta) => {
    const paths = delta.paths.map(pathChange)
    const what = delta.kind === 'changed' ? (paths[0] ?? 'overlays') : delta.kind
    const more = delta.kind === 'changed' && paths.length > 1 ? `  (+${paths.length - 1} more)` : ''
    const count = delta.reaches === 1 ? '1 process' : `${delta.reaches} processes`
    const reach = isUncounted(delta.name, result.touches) ? UNCOUNTED : count
    const when = result.changed ? `r${result.revision}` : result.parked?.id ? 'waits' : 'would change'
    return [`${paint(output, 'bold', when)} ${delta.name}  ${what}${more}  ${paint(output, 'dim', reach)}`]
  })
}

const rolloutPlanLines = (output: Output, { rollouts, changed, revision }: PublishResult__Output): string[] =>
  rollouts.map((planned) =>
    changed
      ? `${paint(output, 'bold', `r${revision}`)} ${planned.role}  on its way: ${stepsSummary(planned)}`
      : `${planned.role} would get it by steps: ${stepsSummary(planned)}`,
  )

/** The remedy line of an error. Empty for invalid configs, whose diagnostics already explain it. */
const remedy = (code: string): string[] =>
  isErrorCode(code) && code !== 'E_INVALID_CONFIG' ? [`        ${errorKinds[code].fix}`] : []

function printRefused(output: Output, result: PublishResult__Output): number {
  const code = result.status?.code ?? 'E_INVALID_CONFIG'
  if (output.json) output.value({ ok: false, code, message: result.status?.message ?? '' })
  else
    output.error([
      `${paint(output, 'red', 'refused')} · ${result.status?.message ?? 'the files do not compile'} (${code}); nothing was changed`,
      ...remedy(code),
    ])
  return isErrorCode(code) ? errorKinds[code].exit : ExitCode.failed
}

/** `187/200 applied, 1 rejected` for a progress line. */
export const ledgerSummary = (view: LedgerView__Output): string =>
  `${deliverySummary({ ...deliveryCounts(view), applied: view.current, processes: view.processes })}${view.rejected > 0 ? `, ${view.rejected} rejected` : ''}${view.failed > 0 ? `, ${view.failed} failed` : ''}${fencedIn(view) > 0 ? `, ${fencedIn(view)} fenced` : ''}`

/** Counts the programs without the SDK whose file was only written, or written and signalled. */
export const deliveryCounts = ({ rows }: LedgerView__Output): { written: number; signalled: number } => ({
  written: rows.filter(({ taken }) => taken === 'written').length,
  signalled: rows.filter(({ taken }) => taken === 'signalled').length,
})

/** Counts the processes that a newer process of the same instance has replaced. */
export const fencedIn = ({ rows }: LedgerView__Output): number =>
  rows.filter(({ standing }) => standing === 'fenced').length

/**
 * True if the process received a value but has not confirmed it, for example because a callback blocks. That value need
 * not be the newest. `standing` compares the process with the live value, and `state` is its last ack.
 */
export const isUnconfirmed = ({ standing, state }: Pick<LedgerRow__Output, 'standing' | 'state'>): boolean =>
  standing === 'not yet' && stateWord(state) === 'received'
