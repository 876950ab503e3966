import type { VNode } from 'preact'
import type { Details, LedgerRow, ProcessRow, Series } from '../../features/console/types.js'
import { hrefOf, type ViewProps } from '../address.js'
import { sampleTick, useDetail } from '../api.js'
import { Charts } from '../parts/charts.js'
import { EventLog } from '../parts/event-log.js'
import { Exits, Stack } from '../parts/exits.js'
import {
  configLink,
  errorLine,
  excerptHeading,
  ifKnown,
  missingParts,
  monoLink,
  processState,
  revisionLink,
} from '../parts/inline.js'
import { LiveLog } from '../parts/live-log.js'
import { Problems } from '../parts/problems.js'
import { Table } from '../parts/table.js'
import { clock, startOf } from '../parts/time.js'
import { Action } from '../repair/actions.js'
import { sentence, stateWord, t } from '../words.js'
import { healthOfLedgerStatus } from './config.js'
import { ProfileList } from './profiles.js'
import { useEvents } from './timeline.js'

function Events({ path, lastEvent }: { readonly path: string; readonly lastEvent: number }): VNode {
  const { data, error } = useEvents({ process: path }, lastEvent)
  return (
    <>
      {excerptHeading(t('Events'), hrefOf('timeline', '', { process: path }))}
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
  // Select the process by labels, which also works if its instance name is not unique or it has no session.
  const [cluster, roleName] = role.split('/')
  const as = Object.entries({ instance, cluster, role: roleName, ...labels })
    .map((pair) => pair.join('='))
    .join(',')
  return (
    <Table
      rows={configs}
      keyOf={({ name }) => name}
      columns={[
        { title: t('Config'), cell: ({ name }) => monoLink(hrefOf('config', name, { as }), name) },
        { title: t('Runs'), class: 'num', cell: ({ revision }) => (revision ? revisionLink(revision) : '–') },
        {
          title: t('Since'),
          cell: ({ standing, atUnixMs, wantedRevision }) =>
            standing === 'applied' ? (
              clock(atUnixMs)
            ) : (
              <span class={healthOfLedgerStatus(standing)}>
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
  const notFound = t(summary.hasAccessFile ? 'No process {0} runs that you may read.' : 'No process {0} runs.', name)
  // A process that is gone still has details if `name` is a full path, `cluster/role/instance`.
  if (!process)
    return (
      <>
        <h1>{ifKnown(summary, 'processes', notFound)}</h1>
        {name.split('/').length === 3 ? (
          <InstanceDetails path={name} data={data} />
        ) : (
          <Events path={name} lastEvent={summary.lastEvent} />
        )}
      </>
    )
  if (matches.length > 1)
    return (
      <>
        <h1>{t('{0} process|{0} processes', matches.length)}</h1>
        {matches.map(({ path }) => (
          <p>{monoLink(hrefOf('process', path), path)}</p>
        ))}
      </>
    )
  const { health, host, member } = process
  // `member` is the keeper that has the process's session. A ZooKeeper client has no such session.
  const isZooKeeperNode = !member && process.labels.via === 'zookeeper'
  const facts = [
    [t('Role'), process.role],
    [t('State'), health !== 'unknown' && stateWord(process.state)],
    [t('Slot'), process.slot?.number.toString()],
    [t('Version'), process.version],
    [t('Host'), host],
    ['pid', process.pid?.toString()],
    ['Keeper', member],
    ...Object.entries(process.labels).filter(([key, value]) => key !== 'host' || value !== host),
    [t('Reason'), process.reason],
  ]
  return (
    <>
      <h1>
        <span class="m">{process.instance}</span>{' '}
        <small>
          {processState(process)}&emsp;{startOf(process)}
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
        <>
          {commands(process, data.isHostDrained)}
          <InstanceDetails path={process.path} data={data} />
        </>
      )}
    </>
  )
}

/** The last known configs of an instance that has no session. */
const lastConfigs = ({ configs, configsMs }: Series): VNode =>
  configs.length === 0 ? (
    <p class="dim">{t('No config is known for it.')}</p>
  ) : (
    <>
      <p class="dim">{sentence('As last seen at {0}.', clock(configsMs))}</p>
      <Table
        rows={configs}
        keyOf={({ name }) => name}
        columns={[
          { title: t('Config'), cell: ({ name }) => configLink(name) },
          { title: t('Runs'), class: 'num', cell: ({ revision }) => (revision ? revisionLink(revision) : '–') },
          {
            title: t('State'),
            class: 'wide',
            cell: ({ state, wantedRevision }) => `r${wantedRevision} ${stateWord(state)}`,
          },
        ]}
      />
    </>
  )

const lastHour = (path: string, series: Details['series']): VNode => (
  <>
    <Charts {...series} path={path} />
    {series.points.length > 0 && (
      <p class="dim">{t('Drag over a chart for the flame graph of that time, or click its title.')}</p>
    )}
    {missingParts(series.unreachable)}
    {series.losses.map(({ member, fromMs, untilMs }) => (
      <p class="dim" role="note">
        {sentence('Keeper {0} may have lost samples from {1} to {2}.', member, clock(fromMs), clock(untilMs))}
      </p>
    ))}
  </>
)

/** The stack, charts, exits, log, configs, profiles and events of an instance. Its process may be gone. */
function InstanceDetails({ path, data: view }: Pick<ViewProps<'process'>, 'data'> & { readonly path: string }): VNode {
  const { matches, configs, summary } = view
  const [process] = matches
  const { data, error } = useDetail('series', { name: path }, `${summary.lastChange} ${sampleTick()}`)
  if (error?.status === 403) return <div>{errorLine(error)}</div>
  // `blocked`: its event loop is blocked. `away`: it is disconnected.
  const isHung = process?.condition === 'blocked' || process?.condition === 'away'
  // `deployed` means that an agent runs the process. Exits are also shown for a process that is gone.
  return (
    <>
      {process && <Stack key={process.pid} path={path} isHung={isHung} />}
      {data ? lastHour(path, data) : <p class="dim">{error?.message}</p>}
      {process?.deployed !== false && (
        <Exits path={path} version={`${process?.state} ${process?.pid} ${sampleTick()}`} />
      )}
      {process?.deployed && process.host && <LiveLog path={path} />}
      <div class="two">
        <section>
          <h2>{t('Configs')}</h2>
          {process && configs.length > 0 ? configTable(process, configs) : data && lastConfigs(data)}
        </section>
        <section>
          {excerptHeading(t('Profiles'), hrefOf('profiles', path))}
          <ProfileList target={path} isGone={!process} rowsMax={5} lastEvent={summary.lastEvent} />
        </section>
      </div>
      <Events path={path} lastEvent={summary.lastEvent} />
    </>
  )
}

const commands = ({ path, host, deployed, condition }: ProcessRow, isHostDrained: boolean | undefined): VNode => (
  <div class="cmds row">
    {deployed && <Action name="restart" target={path} />}
    <Action name={condition === 'stopped' ? 'start' : 'stop'} target={path} />
    {deployed && host && <Action name={isHostDrained ? 'host-resume' : 'drain'} target={host} />}
  </div>
)
