import type { VNode } from 'preact'
import type { LedgerRow, ProcessRow } from '../../features/console/types.js'
import { hrefOf, type ViewProps } from '../address.js'
import { now, useDetail } from '../api.js'
import { Charts } from '../parts/charts.js'
import { Action, keeperCommand } from '../parts/commands.js'
import { EventLog } from '../parts/event-log.js'
import { errorLine, processState, revisionLink } from '../parts/inline.js'
import { Problems } from '../parts/problems.js'
import { Table } from '../parts/table.js'
import { clock, when } from '../parts/time.js'
import { stateWord, t } from '../words.js'
import { healthOfStanding } from './config.js'
import { ProfileList } from './profile.js'
import { useEvents } from './timeline.js'

const sampleMs = 10_000

function LastHour({ path, lastChange }: { readonly path: string; readonly lastChange: number }): VNode {
  const { data, error } = useDetail('series', { name: path }, `${lastChange} ${Math.floor(now() / sampleMs)}`)
  return data ? <Charts {...data} /> : <p class="dim">{error?.message}</p>
}

function Events({ path, lastEvent }: { readonly path: string; readonly lastEvent: number }): VNode {
  const { data, error } = useEvents({ process: path }, lastEvent)
  return (
    <>
      <h2>
        {t('Events')}
        <small>
          <a href={hrefOf('timeline', '', { process: path })}>{t('all of it')}</a>
        </small>
      </h2>
      {data ? <EventLog events={data.events.slice(0, 8)} /> : errorLine(error)}
    </>
  )
}

/** The file and source of the revision that a process runs. */
function Origin({ name, revision }: LedgerRow): VNode {
  const entry = useDetail('history', { name }, revision).data?.entries.find((one) => one.revision === revision)
  return <span class="dim">{entry && `${entry.file} · ${entry.source}`}</span>
}

function configTable({ instance, role, labels }: ProcessRow, configs: readonly LedgerRow[]): VNode {
  if (configs.length === 0) return <p class="dim">{t('It reads no config.')}</p>
  // Labels also name a process whose instance name is not unique, or that has no session.
  const [cluster, roleName] = role.split('/')
  const as = Object.entries({ instance, cluster, role: roleName, ...labels })
    .map((pair) => pair.join('='))
    .join(',')
  return (
    <Table
      rows={configs}
      keyOf={({ name }) => name}
      columns={[
        {
          title: t('Config'),
          cell: ({ name }) => (
            <a class="m" href={hrefOf('config', name, { as })}>
              {name}
            </a>
          ),
        },
        { title: t('Runs'), class: 'num', cell: ({ revision }) => (revision ? revisionLink(revision) : '–') },
        {
          title: t('Since'),
          cell: ({ standing, atUnixMs, wantedRevision }) =>
            standing === 'applied' ? (
              clock(atUnixMs)
            ) : (
              <span class={healthOfStanding(standing)}>
                r{wantedRevision} {stateWord(standing)}
              </span>
            ),
        },
        { title: t('From'), class: 'wide narrow-off', cell: (row) => <Origin {...row} /> },
      ]}
    />
  )
}

export function Process({ name, data }: ViewProps<'process'>): VNode {
  const { matches, problems, summary } = data
  const [process] = matches
  if (!process)
    return (
      <>
        <h1>{t('No process {0} runs.', name)}</h1>
        <Events path={name} lastEvent={summary.lastEvent} />
      </>
    )
  if (matches.length > 1)
    return (
      <>
        <h1>{t('{0} process|{0} processes', matches.length)}</h1>
        {matches.map(({ path }) => (
          <p>
            <a class="m" href={hrefOf('process', path)}>
              {path}
            </a>
          </p>
        ))}
      </>
    )
  const { health, host, member } = process
  const isZooKeeperNode = !member && process.labels.via === 'zookeeper'
  const facts = [
    [t('Role'), process.role],
    [t('State'), health !== 'unknown' && stateWord(process.state)],
    [t('Slot'), process.slot?.number.toString()],
    [t('Version'), process.version],
    [t('Host'), host],
    ['Keeper', member],
    ...Object.entries(process.labels),
    [t('Reason'), process.reason],
  ]
  return (
    <>
      <h1>
        <span class="m">{process.instance}</span>{' '}
        <small>
          {processState(process)}&emsp;{t('started')} {when(process.startedUnixMs)}
        </small>
      </h1>
      {health === 'unknown' && member && (
        <p class="lead">{t('It was last heard of at keeper {0}. It may well be running.', member)}</p>
      )}
      <dl class="facts">
        {facts.map(
          ([term, value]) =>
            value && (
              <div>
                <dt>{term}</dt>
                <dd>{value}</dd>
              </div>
            ),
        )}
      </dl>
      <Problems problems={problems} />
      {isZooKeeperNode ? (
        <p class="dim">
          {t('It is registered through the ZooKeeper port. It reports nothing, and takes no commands.')}
        </p>
      ) : (
        details(process, data)
      )}
    </>
  )
}

function details(process: ProcessRow, { configs, summary }: ViewProps<'process'>['data']): VNode {
  const { path, health, host, deployed } = process
  return (
    <>
      {health !== 'unknown' && <LastHour path={path} lastChange={summary.lastChange} />}
      <div class="two">
        <section>
          <h2>{t('Configs')}</h2>
          {configTable(process, configs)}
        </section>
        <section>
          <h2>{t('Profiles')}</h2>
          <ProfileList target={path} rowsMax={5} lastEvent={summary.lastEvent} />
        </section>
      </div>
      <Events path={path} lastEvent={summary.lastEvent} />
      <h2>{t('Commands')}</h2>
      <div class="cmds row">
        {deployed && (
          <>
            {keeperCommand('logs', path, '-f')}
            <Action name="restart" target={path} />
          </>
        )}
        {process.condition === 'stopped' ? keeperCommand('start', path) : <Action name="stop" target={path} />}
        {deployed && host && <Action name="drain" target={host} />}
      </div>
    </>
  )
}
