import { briefList } from '../../base/brief-list.js'
import { ExitCode } from '../../base/errors.js'
import type { Diagnostic } from '../../compiler/types.js'
import { changesBesideValues } from '../../features/config/review/beside-values.js'
import { changedPairs } from '../../features/config/review/value-pairs.js'
import type { Published, PublishResult } from '../../features/config/types.js'
import { heldOf } from '../../features/config/watched-directory/source-report.js'
import type { SourceOutcome } from '../../features/config/watched-directory/types.js'
import type { RunningKeeper } from '../../main.js'
import type { LedgerEntry } from '../../session/types.js'
import { fileOf, partSummary } from './diff-view.js'
import { type Output, paint } from './output.js'
import { pathChange } from './path-change.js'
import { diagnosticLine } from './published.js'

/** How long to wait for processes to apply a change before printing the count. */
const applyWaitMs = 5_000
const namesShown = 3

/** Prints events at the terminal: what was published, which process applied it when, what was refused and why. */
export class Narrator {
  readonly #keeper: RunningKeeper
  readonly #output: Output
  readonly #stops: (() => void)[] = []
  /** True if the config directory's last publish was refused. */
  #refusing = false
  #isReady = false
  /** The last standby message that was printed; empty while this keeper publishes the directory. */
  #standby = ''
  /** The newest outcome from before the keeper was ready. */
  #outcomeBeforeReady: SourceOutcome | undefined

  constructor(keeper: RunningKeeper, output: Output) {
    this.#keeper = keeper
    this.#output = output
    const onOutcome = (outcome: SourceOutcome) => {
      if (this.#isReady) this.#printOutcome(outcome)
      else this.#outcomeBeforeReady = outcome
    }
    this.#stops.push(keeper.onOutcome(onOutcome))
  }

  /** Prints that the keeper is ready, and from then on every event. */
  ready(note = ''): void {
    this.#stops.push(this.#keeper.onPublished((published) => void this.#published(published)))
    const { name, configDir, addresses } = this.#keeper
    const config = configDir === undefined ? '' : ` · config ${configDir}`
    this.#output.line(
      `${paint(this.#output, 'bold', `keeper ${name} ready`)}${config}${note || ` · ${addresses.client}`}`,
    )
    this.#isReady = true
    const first = this.#outcomeBeforeReady
    if (first?.kind === 'refused') this.#printOutcome(first)
    else if (first) this.#printWarnings(first)
  }

  stop(): void {
    for (const stop of this.#stops) stop()
  }

  #printOutcome(outcome: SourceOutcome): void {
    if (outcome.kind === 'refused') this.#refused(outcome)
    const standby = outcome.kind === 'standby' ? `stands by · ${outcome.reason}` : ''
    if (standby !== this.#standby && standby !== '') this.#output.line(standby)
    this.#standby = standby
    for (const held of heldOf(outcome))
      this.#output.line([
        `${paint(this.#output, 'yellow', 'held')} · ${held.name} stays as it is: ${held.action ?? 'rollback'} by ${held.author}`,
        `        keeper release ${held.name}`,
      ])
    if (outcome.kind === 'unchanged' && this.#refusing) this.#output.line('ok again · nothing to change')
    this.#refusing = outcome.kind === 'refused'
    this.#printWarnings(outcome)
  }

  #printWarnings(outcome: SourceOutcome): void {
    for (const warning of outcome.diagnostics.filter((one) => one.severity === 'warning')) {
      this.#output.line(
        `${paint(this.#output, 'yellow', 'warning')} · ${diagnosticLine(warning, this.#keeper.configDir)}`,
      )
    }
  }

  #refused({ error, diagnostics }: Extract<SourceOutcome, { kind: 'refused' }>): void {
    const { configDir } = this.#keeper
    const head = paint(this.#output, 'red', 'refused')
    const errors = diagnostics.filter((one) => one.severity === 'error')
    for (const [at, one] of errors.entries())
      this.#output.line(
        `${head} · ${diagnosticLine(one, configDir)}${at === errors.length - 1 ? this.#stays(one) : ''}`,
      )
    if (errors.length > 0) return
    const remedy = error.kind.exit === ExitCode.conflict ? [`        ${error.kind.fix}`] : []
    this.#output.line([`${head} · ${error.message} (${error.code})`, ...remedy])
  }

  /** ` · room-1 stays on r4`, for the config that the file belongs to. */
  #stays(diagnostic: Diagnostic): string {
    // The config name is the file's path without an overlay suffix (`@…`), `.schema` and the extension.
    const name = diagnostic.file.replace(/(@[^/]*)?(\.schema)?(\.[^./]+)?$/, '')
    const rows = this.#keeper.ledger(name).filter((row) => row.revision > 0)
    const revision = rows[0]?.revision
    return revision === undefined
      ? ''
      : ` · ${shortList(rows.map((row) => row.instance))} ${rows.length === 1 ? 'stays' : 'stay'} on r${revision}`
  }

  async #published({ result, by }: Published): Promise<void> {
    // Changes of the watched directory need no author; every other change shows its author and reason.
    const cause =
      by.action === 'watch' ? '' : `    ${by.action} by ${by.author}${by.reason === '' ? '' : `: ${by.reason}`}`
    const since = performance.now()
    await Promise.all(
      result.deltas.map(async (delta) => {
        const rows = delta.kind === 'removed' ? [] : await this.#settled(delta.name, result.revision)
        const elapsed = Math.round(performance.now() - since)
        this.#output.line(
          `${deltaLine(this.#output, result.revision, delta, rows, elapsed)}${paint(this.#output, 'dim', cause)}`,
        )
      }),
    )
  }

  /** Returns a config's state in each process, once every connected process has responded or the wait times out. */
  #settled(name: string, revision: number): Promise<readonly LedgerEntry[]> {
    const concerned = () => this.#keeper.ledger(name).filter((row) => row.connected && row.wantedRevision >= revision)
    const pending = () => concerned().some((row) => !row.current && row.state !== 'rejected' && row.state !== 'failed')
    if (!pending()) return Promise.resolve(concerned())
    return new Promise((resolve) => {
      const done = () => {
        clearTimeout(timer)
        stop()
        resolve(concerned())
      }
      const timer = setTimeout(done, applyWaitMs)
      const stop = this.#keeper.onLedgerChange(() => {
        if (!pending()) done()
      })
    })
  }
}

function deltaLine(
  output: Output,
  revision: number,
  delta: PublishResult['deltas'][number],
  rows: readonly LedgerEntry[],
  elapsed: number,
): string {
  const [first, ...rest] = delta.paths
  const change =
    first && pathChange({ pointer: first.pointer, beforeJson: first.before ?? '', afterJson: first.after ?? '' })
  const what = delta.kind === 'changed' ? (change ?? besideBase(delta)) : delta.kind
  const more = delta.kind === 'changed' && rest.length > 0 ? ` (+${rest.length} more)` : ''
  return `${paint(output, 'bold', `r${revision}`)} ${delta.name}  ${what}${more}${outcomeOf(output, rows, elapsed)}`
}

/** Names what changed in a config whose base value stays the same. */
function besideBase({ sides }: PublishResult['deltas'][number]): string {
  const { before, after } = sides
  if (!before || !after) return 'changed'
  const parts = changesBesideValues(before, after).map(({ part }) => partSummary(part))
  const overlays = new Set(changedPairs(before, after).flatMap(({ overlays }) => overlays.map(fileOf)))
  return briefList([...(overlays.size > 0 ? [`values with ${briefList([...overlays])}`] : []), ...parts]) || 'changed'
}

function outcomeOf(output: Output, rows: readonly LedgerEntry[], elapsed: number): string {
  if (rows.length === 0) return paint(output, 'dim', '    no process concerned')
  const current = rows.filter((row) => row.current)
  const refusals = rows
    .filter((row) => row.state === 'rejected' || row.state === 'failed')
    .map((row) => paint(output, 'red', `    ${row.instance} ${row.state}: ${row.reason}`))
  const applied =
    current.length > 0 ? `    ${shortList(current.map((row) => row.instance))} applied in ${elapsed} ms` : ''
  return `${applied}${refusals.slice(0, namesShown).join('')}    ${current.length}/${rows.length}`
}

const shortList = (names: readonly string[]): string => briefList([...names].sort(), namesShown)
