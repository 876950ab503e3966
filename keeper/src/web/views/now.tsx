import type { ComponentChildren, VNode } from 'preact'
import { useState } from 'preact/hooks'
import type { LiveViews } from '../../features/console/types.js'
import { hrefOf, type ViewProps } from '../address.js'
import { getView, type Loaded, settle, usePolling } from '../api.js'
import { EventLog } from '../parts/event-log.js'
import { haltLine } from '../parts/halt.js'
import { errorLine, excerptHeading, mark } from '../parts/inline.js'
import { changeLink, Problems } from '../parts/problems.js'
import { ago } from '../parts/time.js'
import { versionLines } from '../parts/versions.js'
import { bytes, person, sentence, t } from '../words.js'
import { rolloutState, rolloutTitle } from './rollouts.js'
import { useEvents } from './timeline.js'

/** The opening sentence. It names the change that preceded most problems, or else the last change. */
function lead({ problems, lastChange }: LiveViews['problems']): ComponentChildren {
  // A problem's `before` is the change that most likely caused it.
  const changes = problems.flatMap(({ before }) => before ?? [])
  const problemsAfter = (revision: number): number => changes.filter((one) => one.revision === revision).length
  const [change] = changes.toSorted((a, b) => problemsAfter(b.revision) - problemsAfter(a.revision))
  if (!change)
    return lastChange && sentence('The last change was {0}, {1}.', changeLink(lastChange), ago(lastChange.wallMs))
  const phrase =
    problems.length === 1
      ? 'It began after {1}, which {2} published {3}.'
      : '{0} of them began after {1}, which {2} published {3}.'
  return sentence(phrase, problemsAfter(change.revision), changeLink(change), person(change.author), ago(change.wallMs))
}

const countsMs = 1_000

/** Shows the process counts. They load separately from the problems, because counting many processes is slow. */
function Counts(): VNode {
  const [{ data, error }, setLoaded] = useState<Loaded<LiveViews['now']>>({})
  usePolling([], countsMs / 5, async () => {
    if (!document.hidden) setLoaded(await settle(getView('now', {})))
    return countsMs
  })
  // The problem `unread` means that the keeper could not read the data.
  const unread = data?.problems.find(({ kind }) => kind === 'unread')
  const reason = unread?.reason ?? (error?.status ? error.message : t('The keeper does not answer.'))
  if (error || unread) return <p class="dim">{t('The processes cannot be counted: {0}', reason)}</p>
  if (!data) return <p class="dim">{t('Counting the processes…')}</p>
  const { counts, keepers } = data
  const answering = keepers.filter(({ active }) => active).map(({ name }) => name)
  return (
    <p>
      <a href={hrefOf('processes')}>{t('{0} process is fine|{0} processes are fine', counts.fine)}</a>
      {counts.change > 0 && t(', {0} changing', counts.change)}
      {counts.idle > 0 && t(', {0} idle', counts.idle)}
      {counts.unknown > 0 && t(', {0} unknown', counts.unknown)}
      {t('. ')}
      {answering.length > 0 && t('Keeper {1} answers.|Keepers {1} answer.', answering.length, answering.join(t(', ')))}
    </p>
  )
}

export function Now({ data }: ViewProps<'problems'>): VNode {
  const { summary, problems, zookeeper } = data
  const recent = useEvents({}, summary.lastEvent)
  return (
    <>
      <h1>
        {summary.problems > 0 ? t('{0} thing is wrong|{0} things are wrong', summary.problems) : t('Nothing is wrong.')}
      </h1>
      <p class="lead">{lead(data)}</p>
      <Problems problems={problems} />
      <div class="also">
        {summary.problems > problems.length && (
          <p>{t('{0} more are not shown.', summary.problems - problems.length)}</p>
        )}
        {data.rollouts.map((rollout) => (
          <p>
            {mark('change')}
            <a href={hrefOf('rollouts')}>{rolloutTitle(rollout, summary)}</a>
            {t('. ')}
            {rolloutState(rollout, summary)}
          </p>
        ))}
        {/* `standstills` lists the things that are paused, stopped, held, parked or drained. Skip a pause listed above. */}
        {data.standstills
          .filter(({ kind }) => kind !== 'paused' || !problems.some((one) => one.kind === kind))
          .map(haltLine)}
        <Counts />
        {versionLines(data.versions)}
        {zookeeper && (
          <p>
            {t(
              'ZooKeeper · {0} session · {1} nodes · {2}|ZooKeeper · {0} sessions · {1} nodes · {2}',
              zookeeper.sessions,
              zookeeper.nodes,
              bytes(zookeeper.bytes),
            )}
          </p>
        )}
      </div>
      {excerptHeading(t('What happened last'), hrefOf('timeline'))}
      {recent.data ? <EventLog events={recent.data.events.slice(0, 10)} /> : errorLine(recent.error)}
    </>
  )
}
