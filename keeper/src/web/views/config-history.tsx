/** The revisions of a config: their differences, the resource usage under each, and rollback buttons. */

import type { VNode } from 'preact'
import { verdictText, verdictWord } from '../../client/verdict-text.js'
import type { HistoryEntry, RevisionFigures } from '../../features/console/types.js'
import { setQuery, type ViewProps } from '../address.js'
import { sampleTick, useDetail } from '../api.js'
import { diffView } from '../parts/diff.js'
import { errorLine, heading, missingParts, revisionLink } from '../parts/inline.js'
import { type Column, Table } from '../parts/table.js'
import { clock } from '../parts/time.js'
import { ActionButton, useLogin } from '../repair/actions.js'
import { namespace } from '../settings.js'
import { bytes, count, milliseconds, percent, person, quoted, stateWord, t } from '../words.js'

type Props = ViewProps<'config'> & { readonly entries: readonly HistoryEntry[] }

type Compared = Readonly<Record<'from' | 'to', number>>

/** The two revisions to compare: those in the URL, or else the newest and the one before it. 0 means none. */
function compared({ query, entries }: Props): Compared {
  const to = Number(query.to) || (entries[0]?.revision ?? 0)
  return { to, from: Number(query.from) || (entries.find(({ revision }) => revision < to)?.revision ?? 0) }
}

export const approvalOf = ({
  approvedBy,
  approvedReason,
}: Pick<HistoryEntry, 'approvedBy' | 'approvedReason'>): string =>
  approvedBy && `${t('Approved by {0}.', person(approvedBy))} ${approvedReason ? quoted(approvedReason) : ''}`

export function Difference(props: Props): VNode {
  const { from, to } = compared(props)
  return <section>{from > 0 && <ChangedValues key={`${from} ${to}`} name={props.name} from={from} to={to} />}</section>
}

function ChangedValues({ name, from, to }: Compared & Pick<Props, 'name'>): VNode {
  const { data, error } = useDetail('diff', { name, from, to })
  return (
    <>
      <h2>{t('What changed from {0} to {1}', `r${from}`, `r${to}`)}</h2>
      {errorLine(error)}
      {data?.outcomes.length === 0 && <p class="dim">{t('Nothing: both have the same values.')}</p>}
      {data?.diff && diffView(data.diff, ['diff', name, String(from), String(to)])}
    </>
  )
}

/** Shows the mean resource usage and metrics of a process under each revision of the config. */
function Figures({ name }: { readonly name: string }): VNode | null {
  const { data, error } = useDetail('revisions', { name }, sampleTick())
  if (!error && !data?.revisions.length && !data?.unreachable.length) return null
  const { revisions = [], unreachable = [] } = data ?? {}
  const metrics = [...new Set(revisions.flatMap((one) => Object.keys(one.metrics)))]
  const figure = (title: string, cell: Column<RevisionFigures>['cell'], more = ''): Column<RevisionFigures> => ({
    title,
    class: `num ${more}`,
    cell,
  })
  return (
    <section class="figures">
      {heading(t('Figures of each revision'), t('means of one process'))}
      {errorLine(error)}
      {missingParts(unreachable)}
      <Table
        rows={revisions}
        keyOf={({ revision }) => revision}
        columns={[
          { title: t('Revision'), cell: ({ revision }) => revisionLink(revision) },
          figure(t('Processes'), ({ processes }) => count(processes), 'narrow-off'),
          figure(t('Samples'), ({ samples }) => count(samples), 'narrow-off'),
          figure('CPU', ({ cpu }) => percent(cpu)),
          figure(t('Memory'), ({ rssBytes }) => bytes(rssBytes)),
          figure(t('Lag p99'), ({ lagMs }) => (lagMs ? milliseconds(lagMs) : '–')),
          figure(t('Longest stall'), ({ stallMs }) => (stallMs ? milliseconds(stallMs) : '–')),
          ...metrics.map((metric) =>
            figure(metric, ({ metrics: { [metric]: value }, histograms }) =>
              typeof value === 'number' ? `${histograms.includes(metric) ? 'p99 ≤ ' : ''}${count(value)}` : '–',
            ),
          ),
        ]}
      />
    </section>
  )
}

export function History(props: Props): VNode {
  const { name, entries } = props
  const { from, to } = compared(props)
  const isLoggedIn = useLogin()
  const radio =
    (side: 'from' | 'to', title: string) =>
    ({ revision }: HistoryEntry): VNode => (
      <input
        type="radio"
        name={side}
        aria-label={`${title} r${revision}`}
        checked={revision === { from, to }[side]}
        onChange={() => setQuery({ to, [side]: revision })}
      />
    )
  // `Figures` needs samples, which exist only in the default namespace. An empty `namespace` means that one.
  return (
    <section>
      {(namespace || 'default') === 'default' && <Figures name={name} />}
      <h2>{t('History')}</h2>
      <Table
        rows={entries}
        keyOf={({ revision }) => revision}
        columns={[
          { title: t('Old'), class: 'tight', cell: radio('from', t('Old')) },
          { title: t('New'), class: 'tight', cell: radio('to', t('New')) },
          { title: t('Revision'), cell: ({ revision }) => revisionLink(revision) },
          { title: t('Time'), class: 'narrow-off', cell: ({ wallMs }) => clock(wallMs) },
          {
            title: t('Verdict'),
            cell: ({ verdict }) =>
              verdict && (
                <span
                  class={verdict.state === 'bad' ? 'wrong' : 'dim'}
                  title={verdict.state === 'pending' ? undefined : verdictText(verdict)}
                >
                  {stateWord(verdictWord(verdict))}
                </span>
              ),
          },
          {
            title: t('Reason'),
            class: 'wide',
            cell: ({ action, author, reason, ...entry }) => (
              <>
                {reason}{' '}
                <span class="dim">
                  {action} · {person(author)}
                </span>{' '}
                {approvalOf(entry)}
              </>
            ),
          },
          {
            title: '',
            class: 'acts',
            cell: (entry) =>
              isLoggedIn &&
              entry !== entries[0] &&
              !entry.removed && (
                <ActionButton name="rollback" target={name} revision={entry.revision} short="Roll back" />
              ),
          },
        ]}
      />
    </section>
  )
}
