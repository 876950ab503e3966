/** The first view of `keeper console`: what is wrong at which site, and the changes on their way. */

import type { ComponentChildren, VNode } from 'preact'
import { useEffect } from 'preact/hooks'
import type {
  AnsweredSite,
  SiteRow,
  SiteStage,
  SitesOverview,
  SourceState,
  Spread,
} from '../../client/sites/overview-types.js'
import type { HealthClass } from '../../features/console/types.js'
import { siteHref } from '../address.js'
import { needsLogin } from '../api.js'
import { LanguageButton } from '../header.js'
import { keeperCommand } from '../parts/commands.js'
import { errorLine, heading, mark, markedLine, mono, monoLink } from '../parts/inline.js'
import { type Column, Table } from '../parts/table.js'
import { ago } from '../parts/time.js'
import { shownProblem } from '../problem-texts.js'
import { Login } from '../views/login.js'
import { type Phrase, person, sentence, t } from '../words.js'
import { useOverview } from './api.js'
import { SiteSwitch } from './switch.js'

/** A site that has not answered yet has only its name. */
type Row = SiteRow | { readonly site: string }

const isAnswered = (row: Row): row is AnsweredSite => 'problems' in row

const siteLink = (site: string, view = '', of = ''): VNode => monoLink(siteHref(site, view, of), site)

export function AllSites(): VNode {
  const { data, error } = useOverview()
  const problems = data?.sites.filter(isAnswered).reduce((sum, row) => sum + row.problems, 0)
  useEffect(() => {
    const badge = error ? '?' : problems
    document.title = `${badge ? `(${badge}) ` : ''}${t('All sites')} · Keeper`
  })
  const content = (): ComponentChildren => {
    if (error && needsLogin(error)) return <Login error={error} />
    return data ? <Sites {...data} /> : (errorLine(error) ?? <p class="dim">{t('Loading…')}</p>)
  }
  return (
    <>
      <header id="top">
        <div class="all-sites">
          <span class="name">Keeper</span>
          <SiteSwitch />
          <span class="grow" />
          <LanguageButton />
        </div>
        {error && data && (
          <p class="cut wrong b" role="alert">
            {mark('wrong')}
            {t('The command of this console does not answer. All below may be old.')}
          </p>
        )}
      </header>
      <main class={error ? 'cut-off' : ''}>{content()}</main>
    </>
  )
}

function headline(rows: readonly Row[]): string {
  const troubled = rows.filter((row) => isAnswered(row) && row.problems > 0).map(({ site }) => site)
  const unknown = rows.filter((row) => !isAnswered(row)).map(({ site }) => site)
  if (troubled.length > 0) return t('Something is wrong at {0}.', troubled.join(t(', ')))
  return unknown.length > 0 ? t('Nothing is known of {0}.', unknown.join(t(', '))) : t('Nothing is wrong at any site.')
}

function Sites({ names, sites, changes }: SitesOverview): VNode {
  const rows = names.map((site): Row => sites.find((row) => row.site === site) ?? { site })
  const sources = sites.find(isAnswered)?.sources.map(({ source }) => source) ?? []
  const of = (cell: (row: AnsweredSite) => ComponentChildren) => (row: Row) => (isAnswered(row) ? cell(row) : '')
  const columns: Column<Row>[] = [
    { title: t('Site'), cell: ({ site }) => siteLink(site) },
    { title: t('Problems'), cell: problemsCell },
    { title: t('Keepers'), class: 'narrow-off', cell: of(({ keepers }) => `${keepers.answering}/${keepers.members}`) },
    { title: t('Processes'), class: 'num narrow-off', cell: of(({ processes }) => processes) },
    ...sources.map((source, at) => ({
      title: t('Source {0}', source),
      cell: of((row) => sourceCell(row.sources[at])),
    })),
    { title: t('Version'), class: 'wide narrow-off', cell: of(({ versions }) => versions.join(', ')) },
  ]
  return (
    <>
      <h1>{headline(rows)}</h1>
      <div class="also">{rows.map(troubleLines)}</div>
      {changes.map((change) => changeView(change))}
      <h2>{t('Sites')}</h2>
      <Table columns={columns} rows={rows} keyOf={({ site }) => site} />
    </>
  )
}

function troubleLines(row: Row): ComponentChildren {
  if ('error' in row) return markedLine(row.unknown ? 'unknown' : 'wrong', [siteLink(row.site), ' ', row.error.message])
  if (!isAnswered(row)) return null
  return row.worst.map((problem) => {
    const suspect = problem.suspects.find(({ revision }) => revision > 0)
    return (
      <p>
        {mark('wrong')}
        <a href={siteHref(row.site)}>
          {mono(row.site)} <b>{shownProblem(problem).title}</b>
        </a>
        {t('. ')}
        {suspect && (
          <span class="dim">
            {sentence(
              'It began after {1}, which {2} published {3}.',
              1,
              mono(`r${suspect.revision} ${suspect.name}`),
              person(suspect.author),
              ago(suspect.wallMs),
            )}
          </span>
        )}
      </p>
    )
  })
}

function problemsCell(row: Row): ComponentChildren {
  if (isAnswered(row))
    return row.problems > 0 ? [mark('wrong'), <span class="wrong">{row.problems}</span>] : [mark('fine'), 0]
  return [mark('unknown'), t('error' in row ? 'unknown' : 'Loading…')]
}

const sourceStates: Partial<Record<SourceState['state'], Phrase>> = {
  'rolling-out': 'rolling out',
  parked: 'waits for approval',
  held: 'held',
}

const SHORT_COMMIT_CHARS = 7

function sourceCell(source: SourceState | undefined): ComponentChildren {
  if (!source) return ''
  const { commit, state, behind, undone, hasOwnFiles, wallMs } = source
  const phrase = sourceStates[state]
  const notes = [
    phrase && t(phrase),
    behind > 0 && t('{0} change behind|{0} changes behind', behind),
    undone > 0 && t('{0} change undone but live elsewhere|{0} changes undone but live elsewhere', undone),
    hasOwnFiles && t('other files than elsewhere'),
  ].filter(Boolean)
  return [
    commit && [mono(commit.slice(0, SHORT_COMMIT_CHARS) + (commit.endsWith('+') ? '+' : '')), ' '],
    notes.length > 0 ? (
      [mark('change'), notes.join(t(', '))]
    ) : (
      <span class="dim">{wallMs > 0 ? ago(wallMs) : '–'}</span>
    ),
  ]
}

const stages: Readonly<Record<SiteStage['stage'], readonly [HealthClass | 'unit' | 'todo', Phrase]>> = {
  live: ['unit', 'has it'],
  'rolling-out': ['change', 'rolling out'],
  parked: ['change', 'waits for approval'],
  absent: ['todo', 'does not have it'],
  replaced: ['unit', 'has a later change'],
  undone: ['wrong', 'taken back'],
  rejected: ['wrong', 'rejected'],
  unknown: ['unknown', 'unknown'],
}

function changeView({ changeSet, subject, author, reason, isUndecided, sites }: Spread): VNode {
  const waves = [...new Set(sites.map(({ wave }) => wave))]
  return (
    <section key={changeSet}>
      {heading(
        t('On its way: {0}', reason || subject),
        [changeSet, ...(reason ? [subject] : []), person(author)].join(' · '),
      )}
      <ol class="waves">
        {waves.map((wave) => (
          <li>
            <span class="dim">{t('Wave {0}', wave)}</span>
            {sites.filter((one) => one.wave === wave).map(stageLine)}
          </li>
        ))}
      </ol>
      {(isUndecided || sites.some(({ stage }) => stage === 'undone')) && keeperCommand('undo', changeSet)}
    </section>
  )
}

function stageLine({ site, stage, revision }: SiteStage): VNode {
  const [kind, phrase] = stages[stage]
  return (
    <p>
      <span class={`k ${kind}`} aria-hidden="true" />
      {revision > 0 ? siteLink(site, 'timeline', `r${revision}`) : siteLink(site, stage === 'parked' ? 'rollouts' : '')}{' '}
      {t(phrase)}
    </p>
  )
}
