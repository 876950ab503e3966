import type {
  ConfigDelta__Output,
  Diagnostic__Output,
  LedgerRow__Output,
  LedgerView__Output,
  PublishResult__Output,
} from '@keeper/proto'
import { ExitCode, errorKinds, isErrorCode } from '../../base/errors.js'
import { oneLine } from '../../base/one-line.js'
import { shellWord } from '../../base/safe-text.js'
import type { Diagnostic } from '../../compiler/types.js'
import { TO_COMMIT_RULE } from '../../model/sources.js'
import { deliverySummary } from '../../model/wait-summary.js'
import { counted } from './counted.js'
import { changeLines, fitsSummary, liveDiffCommand, partSummary, plainLines, wholeDiffCommand } from './diff-view.js'
import { idleText, releasedText } from './files-state.js'
import { type Output, paint } from './output.js'
import { pathChange } from './path-change.js'
import { plain, stateWord } from './plain.js'
import { stepsSummary } from './rollout-view.js'
import { secretText } from './secret-change.js'
import { touchLines } from './touches.js'

/** `config/push/room.yaml:4:11 /maxConnections: expected integer, got "lots"`. */
export function diagnosticLine(
  {
    file,
    line = 0,
    column = 0,
    pointer,
    message,
  }: Pick<Diagnostic, 'file' | 'line' | 'column' | 'pointer' | 'message'>,
  folder = '',
): string {
  // A diagnostic without a file is about the request.
  if (file === '') return message
  const path = folder === '' ? file : `${folder.replace(/\/+$/, '')}/${file}`
  return `${line > 0 ? `${path}:${line}:${column}` : path}${pointer ? ` ${pointer}` : ''}: ${message}`
}

/** The same, with the lines of a diff below it. */
export function diagnosticLines(diagnostic: Diagnostic__Output, folder: string): [string, ...string[]] {
  const [message = '', ...below] =
    diagnostic.rule === TO_COMMIT_RULE ? diagnostic.message.split('\n') : [diagnostic.message]
  return [diagnosticLine({ ...diagnostic, message }, folder), ...below]
}

/** Errors first, then warnings and notes. */
export const bySeverity = (diagnostics: readonly Diagnostic__Output[]): Diagnostic__Output[] =>
  ['error', 'warning', 'note'].flatMap((severity) => diagnostics.filter((one) => one.severity === severity))

/** Prints one line for each diagnostic. */
export function printDiagnostics(output: Output, diagnostics: readonly Diagnostic__Output[], folder = ''): void {
  for (const diagnostic of bySeverity(diagnostics)) {
    const { severity } = diagnostic
    const [head, ...below] = diagnosticLines(diagnostic, folder)
    const label = paint(output, severity === 'error' ? 'red' : 'yellow', severity)
    if (output.json) output.value({ diagnostic })
    else output.error([`${label} · ${head}`, ...below.map((line) => `    ${line}`)])
  }
}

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
      ...(result.watch && { watch: result.watch }),
      ...(result.parked && { parked: result.parked }),
      ...(result.differing.length > 0 && { differing: result.differing }),
      ...(result.released.length > 0 && !result.parked && { released: result.released }),
      ...(result.secret && { secret: plain(result.secret) }),
      ...extra,
    })
  else
    output.line([
      ...releasedLines(output, result),
      ...changedLines(output, result, folder),
      ...touchLines(result.touches),
      ...rolloutPlanLines(output, result),
    ])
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
    `        nothing was changed (E_PARKED); look: keeper pending ${id}${output.siteOption} · let it through: keeper approve ${id}${output.siteOption}`,
  ]
}

const releasedLines = (output: Output, { released, parked }: PublishResult__Output): string[] =>
  released.length > 0 && !parked ? [`${paint(output, 'green', 'released')} · ${releasedText(released)}`] : []

function changedLines(output: Output, result: PublishResult__Output, folder: string): string[] {
  const { secret, deltas, held } = result
  if (secret)
    return [
      `${whenOf(output, result)} ${secretText(secret)}`,
      ...deltas.map(({ name, reaches }) => `    ${name}  ${paint(output, 'dim', counted(reaches, 'process'))}`),
    ]
  if (deltas.length > 0) return deltaLines(output, result, folder)
  return held.length > 0 ? [] : [idleText(result, false)]
}

const whenOf = (output: Output, { changed, revision, parked }: PublishResult__Output): string =>
  paint(output, 'bold', changed ? `r${revision}` : parked?.id ? 'waits' : 'would change')

/** One line for each config, and below it the diff, unless that line says everything. */
function deltaLines(output: Output, result: PublishResult__Output, folder: string): string[] {
  return result.deltas.flatMap((delta) => {
    const reach = counted(delta.reaches, 'process')
    const summary = deltaSummary(delta)
    const head = `${whenOf(output, result)} ${delta.name}  ${summary}  ${paint(output, 'dim', reach)}`
    const isWhole = delta.diff ? delta.kind === 'changed' && fitsSummary(delta.diff) : delta.paths.length <= 1
    if (isWhole) return [head]
    const lines = changeLines(output, delta, restCommand(delta, result, folder))
    const isTitleRepeated = lines[0]?.text === summary
    return [head, ...plainLines(isTitleRepeated ? lines.slice(1) : lines, 4)]
  })
}

function deltaSummary({ kind, diff, paths }: ConfigDelta__Output): string {
  const changes = diff?.parts.length ? diff.parts : paths
  const [first] = changes
  if (kind !== 'changed' || !first) return kind
  const more = changes.length > 1 ? `  (+${changes.length - 1} more)` : ''
  return `${'kind' in first ? partSummary(first) : pathChange(first)}${more}`
}

/** The command that shows the part of a diff that a result has no room for. */
function restCommand(
  { name, fromRevision }: ConfigDelta__Output,
  result: PublishResult__Output,
  folder: string,
): string {
  if (result.changed) return wholeDiffCommand(name, fromRevision, result.revision)
  if (result.parked?.id) return `keeper pending ${result.parked.id}`
  return folder ? liveDiffCommand(name, folder) : `keeper diff ${shellWord(name)} ${fromRevision} REVISION`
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

export const deliveryAdvice = ({ written, signalled }: Record<'written' | 'signalled', number>): string[] => [
  ...(written > 0
    ? ['written: nothing shows that the program has read the file. Set deploy.verify, or --verify of keeper exec']
    : []),
  ...(signalled > 0
    ? ['signalled: nothing shows that the program took the file. Set deploy.verify, or --verify of keeper exec']
    : []),
]
