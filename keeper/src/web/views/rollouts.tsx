import type { VNode } from 'preact'
import type { ParkedSet, ShownRollout, Summary } from '../../features/console/types.js'
import { hrefOf, type ViewProps } from '../address.js'
import { keeperCommand } from '../parts/commands.js'
import { byline, configLink, ifKnown, mark, mono, revisionLink, shareBar, shortList } from '../parts/inline.js'
import { Table } from '../parts/table.js'
import { clock, when } from '../parts/time.js'
import { Action } from '../repair/actions.js'
import { duration, percent, person, quoted, sentence, stateWord, t } from '../words.js'
import { progressWords } from './config.js'

/** Only the leader knows how many processes have the change. */
export const rolloutTitle = ({ have, processes, role, revision }: ShownRollout, { oldSinceMs }: Summary): string =>
  oldSinceMs > 0
    ? t('{0} is being rolled out to {1}', `r${revision}`, role)
    : t('{0} of {1} {2} is healthy with {3}|{0} of {1} {2} are healthy with {3}', have, processes, role, `r${revision}`)

/** Describes what a rollout is waiting for. `braked` means that too many hosts or processes do not respond. */
export function rolloutState(rollout: ShownRollout, { oldSinceMs }: Summary): string {
  const { state, stateBy, stateReason, braked, waitsFor, step, steps, goodMs, watchMs } = rollout
  if (state === 'paused')
    return `${t('{0} paused it at step {1} of {2}.', person(stateBy), step, steps)} ${stateReason && quoted(stateReason)}`
  if (oldSinceMs > 0) return t('It was at step {0} of {1} when this keeper lost its quorum.', step, steps)
  if (braked) return t('No step begins while so many hosts or processes are silent.')
  if (waitsFor) return t('Step {0} of {1}: {2}.', step, steps, waitsFor)
  return t('Step {0} of {1} has been good for {2} of {3}.', step, steps, duration(goodMs), duration(watchMs))
}

/** What the profiles of a process with the change and one without say. */
function profilesLine({ profiles }: ShownRollout): VNode | undefined {
  if (!profiles) return undefined
  const { changed, unchanged, id, error, name, cost = 0, costWithout = 0 } = profiles
  if (error) return <p class="dim">{t('No profile: {0}', error)}</p>
  const see = sentence('See {0}.', <a href={hrefOf('profile', id)}>{t('the profiles')}</a>)
  if (!name)
    return (
      <p class="dim">
        {t('No function is clearly more expensive in {0} than in {1}.', changed, unchanged)} {see}
      </p>
    )
  return (
    <p>
      {mark('change')}
      {sentence(
        '{0} takes {1} of the time in {2}, and {3} in {4} without the change.',
        <b class="m">{name}</b>,
        percent(cost),
        changed,
        percent(costWithout),
        unchanged,
      )}{' '}
      {see}
    </p>
  )
}

function activeRollout(rollout: ShownRollout, summary: Summary): VNode {
  // `errors` and `errorsOfOthers` are the error rates with and without the change. A negative rate is unknown.
  const { role, revision, have, processes, silent, errors, errorsOfOthers, verdict } = rollout
  const isHalted = verdict?.state === 'inconclusive'
  return (
    <section class="rollout" key={`${revision} ${role}`}>
      <h1>
        {rolloutTitle(rollout, summary)}{' '}
        <small>
          {t('started')} {when(rollout.wallMs)}
        </small>
      </h1>
      <p class="lead">
        {isHalted && `${t('The verdict is inconclusive, so it halts.')} `}
        {rolloutState(rollout, summary)}
      </p>
      {verdict && (
        <p class="gaps">
          <span>{t('well with the change: {0} of {1}', verdict.changedWell, verdict.changed)}</span>
          {verdict.unchanged > 0 && (
            <span>{t('well without it: {0} of {1}', verdict.unchangedWell, verdict.unchanged)}</span>
          )}
          {verdict.idleStandbys > 0 && (
            <span>
              {t(
                'unproven: {0} standby without a program|unproven: {0} standbys without a program',
                verdict.idleStandbys,
              )}
            </span>
          )}
          {verdict.sickBeforeCount > 0 && (
            <span>
              {t('sick before:')} {shortList(verdict.sickBefore, mono, verdict.sickBeforeCount)}
            </span>
          )}
        </p>
      )}
      {profilesLine(rollout)}
      {shareBar([
        ['change', have],
        [summary.oldSinceMs > 0 ? 'unknown' : 'todo', processes - have],
      ])}
      <p class="legend">
        <a href={hrefOf('processes', '', { role })}>{t('{0} process|{0} processes', processes)}</a>
        {summary.oldSinceMs === 0 && <span>{t('{0} exit|{0} exits', rollout.exits)}</span>}
        {silent > 0 && (
          <span>
            {mark('unknown')}
            {t('{0} is unknown|{0} are unknown', silent)}
          </span>
        )}
        {errors >= 0 && (
          <span>
            {t('errors {0}, of the others {1}', percent(errors), errorsOfOthers < 0 ? '–' : percent(errorsOfOthers))}
          </span>
        )}
      </p>
      <p class="gaps">
        {revisionLink(revision)}
        <span>{shortList(rollout.names, configLink)}</span>
        {byline(rollout)}
      </p>
      <div class="cmds row">
        <Action
          name={rollout.state === 'paused' || (isHalted && verdict.doubted[0]) ? 'resume' : 'pause'}
          target={role}
        />
        <Action name="undo" target={`r${revision}`} />
        <Action name="approve" target={`r${revision}`} />
      </div>
    </section>
  )
}

const parkedSet = ({ id, names, changes, guards, stale, author, reason, wallMs }: ParkedSet): VNode => (
  <section class="rollout" key={id}>
    <p class="gaps">
      <b>
        {mark('change')}
        {mono(id)}
      </b>
      <span>{shortList(names, configLink, changes)}</span>
      <span>{when(wallMs)}</span>
      {byline({ author, reason })}
    </p>
    {guards.map((guard) => (
      <p>{guard}</p>
    ))}
    {stale && <p>{t('Its configs have changed since, so it cannot be approved.')}</p>}
    <div class="cmds row">
      {keeperCommand('pending', id)}
      {!stale && <Action name="approve" target={id} />}
      <Action name="reject" target={id} />
    </div>
  </section>
)

export function Rollouts({ data: { rollouts, ended, unfinished, parked, summary } }: ViewProps<'rollouts'>): VNode {
  return (
    <>
      {rollouts.map((rollout) => activeRollout(rollout, summary))}
      {rollouts.length === 0 && <h1>{ifKnown(summary, 'rollouts', t('Nothing is being rolled out.'))}</h1>}
      <h2>{t('Configs on their way')}</h2>
      {unfinished.length === 0 ? (
        <p class="dim">{ifKnown(summary, 'ledger', t('None: every process runs what is live for it.'))}</p>
      ) : (
        <Table
          rows={unfinished}
          keyOf={({ name }) => name}
          columns={[
            { title: t('Config'), cell: ({ name }) => configLink(name) },
            { title: t('Applied'), class: 'num', cell: ({ applied, processes }) => `${applied}/${processes}` },
            {
              title: t('What holds it up'),
              class: 'wide',
              cell: (one) =>
                progressWords({ ...one, groups: one.groups.filter(({ standing }) => standing !== 'applied') }),
            },
          ]}
        />
      )}
      <h2>{t('Waiting change sets')}</h2>
      {parked.length > 0 ? (
        parked.map(parkedSet)
      ) : (
        <p class="dim">{ifKnown(summary, 'pending', t('No change set is parked.'))}</p>
      )}
      {ended.length > 0 && (
        <>
          <h2>{t('Earlier')}</h2>
          <Table
            rows={ended}
            keyOf={({ revision, role }) => `${revision} ${role}`}
            columns={[
              { title: t('Role'), cell: ({ role }) => mono(role) },
              { title: t('Revision'), cell: ({ revision }) => revisionLink(revision) },
              {
                title: t('Result'),
                cell: ({ state }) => <span class={state === 'done' ? '' : 'wrong'}>{stateWord(state)}</span>,
              },
              { title: t('Time'), class: 'narrow-off', cell: ({ wallMs }) => clock(wallMs) },
              { title: t('Took'), class: 'num narrow-off', cell: ({ wallMs, stateMs }) => duration(stateMs - wallMs) },
              {
                title: t('Reason'),
                class: 'wide',
                cell: (one) => [one.stateReason || one.reason, one.profiles?.name && profilesLine(one)],
              },
            ]}
          />
        </>
      )}
    </>
  )
}
