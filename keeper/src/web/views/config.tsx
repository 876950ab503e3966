import type { ComponentChildren, VNode } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import type { ConfigProgress, HealthClass, LedgerRow } from '../../features/console/types.js'
import { hrefOf, type ViewProps } from '../address.js'
import { useDetail } from '../api.js'
import { keeperCommand } from '../parts/commands.js'
import { haltLine } from '../parts/halt.js'
import {
  breakable,
  errorLine,
  ifKnown,
  mono,
  notShown,
  processLink,
  QueryField,
  revisionLink,
  searchField,
  shareBar,
} from '../parts/inline.js'
import { Problems } from '../parts/problems.js'
import { Table } from '../parts/table.js'
import { ago, clock } from '../parts/time.js'
import { Action, EditButton } from '../repair/actions.js'
import { pullInstructions } from '../repair/plan.js'
import { person, quoted, sentence, stateWord, t } from '../words.js'
import { approvalOf, Difference, History } from './config-history.js'
import { keysTable } from './config-keys.js'

type Props = ViewProps<'config'>

const healths: Readonly<Record<string, HealthClass>> = {
  applied: 'fine',
  rejected: 'wrong',
  failed: 'wrong',
  unknown: 'unknown',
  away: 'unknown',
}

/** Maps the status (`standing`) of a ledger row to the health that colours it. */
export const healthOfLedgerStatus = (status: string): HealthClass => healths[status] ?? 'change'

/** Describes a config's progress, as in "38 of 40 processes run r214; 2 refuse the new value and run r187". */
export function progressWords({ groups, processes }: ConfigProgress): ComponentChildren {
  if (processes === 0) return t('No connected process reads it')
  return groups.map(({ standing, revision, count }, at) => {
    const runs = revision ? revisionLink(revision) : t('no value')
    const textByStatus: Record<string, ComponentChildren> = {
      applied: sentence('{0} of {1} processes runs {2}|{0} of {1} processes run {2}', count, processes, runs),
      rejected: sentence('{0} refuses the new value and runs {1}|{0} refuse the new value and run {1}', count, runs),
      failed: t('{0} failed on the new value', count),
      'needs restart': sentence('{0} needs a restart for {1}|{0} need a restart for {1}', count, runs),
      unknown: t('{0} is unknown|{0} are unknown', count),
    }
    return [
      at > 0 && t('; '),
      <span class={healthOfLedgerStatus(standing)}>
        {textByStatus[standing] ?? sentence('{0} still runs {1}|{0} still run {1}', count, runs)}
      </span>,
    ]
  })
}

function ConfigList({ name, query: { q }, data: { summary, unfinished } }: Props): VNode {
  const { data, error } = useDetail('configs', { q }, summary.lastChange)
  return (
    <nav aria-label={t('Configs')}>
      {searchField('name', q)}
      {errorLine(error)}
      <ul class="list">
        {data?.configs.map((config) => {
          const progress = unfinished.find((one) => one.name === config.name)
          const isWrong = progress?.groups.some(({ standing }) => healthOfLedgerStatus(standing) === 'wrong')
          return (
            <li key={config.name}>
              <a href={hrefOf('config', config.name, { q })} aria-current={config.name === name ? 'page' : undefined}>
                <span class="m">{breakable(config.name)}</span>
                <span class={isWrong ? 'wrong' : 'dim'}>
                  {config.removed
                    ? t('removed')
                    : progress
                      ? `${progress.applied}/${progress.processes}`
                      : `r${config.revision}`}
                </span>
              </a>
            </li>
          )
        })}
      </ul>
      {q && data?.total === 0 && <p>{t('No config matches.')}</p>}
      {data && notShown(data.total - data.configs.length)}
    </nav>
  )
}

const pathOf = ({ cluster, role, instance }: LedgerRow): string => `${cluster}/${role}/${instance}`

/** Lists the processes that have not applied the live value. */
function exceptionTable({ progress, exceptions }: Props['data']): VNode {
  const unknown = progress.groups.find(({ standing }) => standing === 'unknown')?.count ?? 0
  // The processes that the table omits, not counting those whose state is unknown.
  const more = progress.processes - progress.applied - unknown - exceptions.length
  return (
    <>
      <h2>{t('Processes that do not run it')}</h2>
      <Table
        rows={exceptions}
        keyOf={pathOf}
        columns={[
          { title: t('Process'), class: 'name', cell: (row) => processLink(pathOf(row)) },
          { title: t('State'), cell: ({ standing }) => stateWord(standing) },
          { title: t('Runs'), class: 'num narrow-off', cell: ({ revision }) => (revision ? `r${revision}` : '–') },
          { title: t('Since'), class: 'narrow-off', cell: ({ atUnixMs }) => atUnixMs > 0 && clock(atUnixMs) },
          { title: t('Reason'), class: 'wide wrap', cell: ({ reason }) => reason },
        ]}
      />
      {more > 0 && [notShown(more), keeperCommand('ledger', progress.name)]}
    </>
  )
}

/** Shows the live value. The URL parameter `as` selects the variant of an instance or of a set of labels. */
function LiveValue({ name, query: { as = '' }, data: { summary, progress } }: Props): VNode {
  // Also reload when the progress changes, because a rollout step changes values without a change set.
  const { data, error } = useDetail('value', { name, as }, JSON.stringify([summary.lastChange, progress.groups]))
  return (
    <section>
      <h2>
        {t('Live value')}
        <small>
          <QueryField label={t('as seen by')} name="as" hint={t('instance, or zone=bj')} value={as} />
        </small>
      </h2>
      {errorLine(error)}
      {data && (
        <Table
          rows={data.values}
          keyOf={({ pointer }) => pointer}
          columns={[
            { title: t('Path'), class: 'wrap', cell: ({ pointer }) => mono(pointer || '/') },
            { title: t('Value'), class: 'wrap', cell: ({ valueJson }) => mono(valueJson) },
            { title: t('Set in'), class: 'wrap narrow-off', cell: ({ origin }) => <span class="dim">{origin}</span> },
          ]}
        />
      )}
      {data?.more && [<p class="dim">{t('There are more values:')}</p>, keeperCommand('get', name)]}
    </section>
  )
}

function OneConfig(props: Props): VNode {
  const { name, data } = props
  const { progress, hold, summary } = data
  const past = useDetail('history', { name }, summary.lastChange)
  const [last] = past.data?.entries ?? []
  return (
    <div>
      <h1>
        {mono(name)}
        {last?.removed && <small>{t('removed')}</small>}
      </h1>
      {/* The ledger has no rows for a config that the user may not read, or that does not exist. */}
      {past.data && (
        <p class="lead">
          {ifKnown(summary, 'ledger', progressWords(progress))}
          {t('. ')}
        </p>
      )}
      {shareBar(progress.groups.map(({ standing, count }) => [healthOfLedgerStatus(standing), count]))}
      {errorLine(past.error)}
      {last && (
        <>
          <p>
            {sentence(
              '{0} was published at {1}, {2}, by {3}.',
              `r${last.revision}`,
              clock(last.wallMs),
              ago(last.wallMs),
              person(last.author),
            )}{' '}
            {last.reason && quoted(last.reason)} {approvalOf(last)}
          </p>
          <div class="cmds row">
            {!last.removed && <EditButton name={name} />}
            <Action name="undo" target={`r${last.revision}`} />
          </div>
          {!summary.hasAccessFile && (
            <p class="dim">
              {sentence(
                'To edit and repair in this page, publish an access file, {0}, and log in.',
                mono('_keeper/access.yaml'),
              )}
            </p>
          )}
        </>
      )}
      <Problems problems={data.problems} />
      {hold && [haltLine(hold), pullInstructions(name)]}
      {data.exceptions.length > 0 && exceptionTable(data)}
      {data.keys.length > 0 && keysTable(data.keys)}
      {past.data && (
        <div class="two uneven">
          {!last?.removed && <LiveValue {...props} />}
          <Difference {...props} entries={past.data.entries} />
        </div>
      )}
      {past.data && <History {...props} entries={past.data.entries} />}
    </div>
  )
}

export function Config(props: Props): VNode {
  // A search opens no config by itself.
  const [opensOne] = useState(!props.query.q)
  const name = props.name || (opensOne ? props.data.progress.name : '')
  // If the URL named no config, the keeper chose one. Put it into the URL, so that the view does not switch later.
  useLayoutEffect(() => {
    if (name && !props.name) location.replace(hrefOf('config', name, props.query))
  }, [name])
  return (
    <div class="side">
      <ConfigList {...props} name={name} />
      {name ? (
        <OneConfig key={name} {...props} name={name} />
      ) : (
        <div>
          <h1>{t('Choose a config, or publish one.')}</h1>
          {keeperCommand('apply', 'config')}
        </div>
      )}
    </div>
  )
}
