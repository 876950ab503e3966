import type { ComponentChildren, VNode } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import type { Details } from '../../features/console/types.js'
import { hrefOf, setQuery, type ViewProps } from '../address.js'
import { type ApiError, act, asApiError, getPprof, useDetail } from '../api.js'
import { type Call, calleesOf, callTreeOf, type FunctionTime, matches } from '../call-tree.js'
import { ActionButton, keeperCommand } from '../parts/commands.js'
import { FlameGraph, nameOf } from '../parts/flame-graph.js'
import { errorLine, instanceOf, processLink, revisionLink, searchField } from '../parts/inline.js'
import { type Column, Table } from '../parts/table.js'
import { when } from '../parts/time.js'
import { duration, milliseconds, type Phrase, percent, person, sentence, t } from '../words.js'

const functionsShown = 25
/** Below these, as in `keeper profile`, the shares say little. */
const samplesEnough = 200
const busyEnough = 0.05

/** A button that says when its work runs, and why it failed. */
function WorkButton({
  label,
  busyLabel,
  work,
}: {
  readonly label: Phrase
  readonly busyLabel: Phrase
  readonly work: () => Promise<void>
}): VNode {
  const [{ isBusy, error }, setState] = useState<{ isBusy?: true; error?: ApiError }>({})
  const run = (): void => {
    setState({ isBusy: true })
    work().then(
      () => setState({}),
      (thrown) => setState({ error: asApiError(thrown) }),
    )
  }
  return (
    <>
      <button type="button" class="act" disabled={isBusy} onClick={run}>
        {t(isBusy ? busyLabel : label)}
      </button>
      {errorLine(error)}
    </>
  )
}

async function takeProfile(target: string): Promise<void> {
  const { hash } = location
  const { profile } = await act('profile', { target, reason: '' })
  if (location.hash === hash) location.hash = hrefOf('profile', profile)
}

/** A plain link would carry no token. */
async function download(id: string): Promise<void> {
  const href = URL.createObjectURL(await getPprof(id))
  Object.assign(document.createElement('a'), { href, download: `${id}.pb.gz` }).click()
  URL.revokeObjectURL(href)
}

export function ProfileList({
  target,
  rowsMax,
  lastEvent,
}: {
  readonly target: string
  readonly rowsMax?: number
  readonly lastEvent: number
}): VNode {
  const { data, error } = useDetail('profiles', { target }, lastEvent)
  if (!data) return <div>{errorLine(error)}</div>
  return (
    <>
      {data.unreachable.length > 0 && (
        <p>{t('{0} did not answer: its profiles are missing.', data.unreachable.join(', '))}</p>
      )}
      {data.offBy ? (
        <>
          <p>{t('{0} switched profiling off.', person(data.offBy))}</p>
          {keeperCommand('profile', 'on')}
        </>
      ) : (
        <div class="cmds row">
          {target ? (
            <WorkButton
              label="Take a CPU profile, 10 s"
              busyLabel="Taking it, 10 s…"
              work={() => takeProfile(target)}
            />
          ) : (
            <ActionButton name="profiling-off" target="" />
          )}
        </div>
      )}
      {data.profiles.length === 0 ? (
        <p class="dim">{t('No profile is kept. You can take one on the page of a process.')}</p>
      ) : (
        <Table
          rows={data.profiles.slice(0, rowsMax)}
          keyOf={({ id }) => id}
          columns={[
            { title: t('Profile'), cell: ({ id, wallMs }) => <a href={hrefOf('profile', id)}>{when(wallMs)}</a> },
            { title: t('Revision'), cell: ({ revision }) => revisionLink(revision) },
            { title: t('Process'), class: 'wide', cell: ({ instance }) => processLink(instance) },
          ]}
        />
      )}
    </>
  )
}

export const Profiles = ({ name, data }: ViewProps<'summary'>): VNode => (
  <>
    <h1>{name ? t('Profiles of {0}', instanceOf(name)) : t('Profiles')}</h1>
    <ProfileList target={name} lastEvent={data.summary.lastEvent} />
  </>
)

const growthOf = ({ self, selfBefore }: FunctionTime): number => self - selfBefore

const growthColumn = (revision: number): Column<FunctionTime> => ({
  title: t('since {0}', `r${revision}`),
  class: 'num',
  cell: (one) => (
    <span class={growthOf(one) > 0.05 ? 'change b' : 'dim'}>
      {growthOf(one) < 0 ? '−' : '+'}
      {Math.abs(growthOf(one) * 100).toFixed(1)}
    </span>
  ),
})

function verdict(top: FunctionTime | undefined, busy: number, comparedWith: number): ComponentChildren {
  if (!top || busy < busyEnough) return t('The process was mostly idle: the time is not spent in it.')
  const name = <b class="m">{top.name}</b>
  if (!comparedWith) return sentence('{0} takes {1} of the time.', name, percent(top.self))
  return sentence(
    '{0} takes {1} of the time; before {2} it took {3}.',
    name,
    percent(top.self),
    revisionLink(comparedWith),
    percent(top.selfBefore),
  )
}

function OneProfile({
  info,
  profile,
  before,
  changes,
  revision,
  search,
}: Details['profile'] & { readonly revision: number; readonly search: string }): VNode {
  const tree = useMemo(() => callTreeOf(profile, before), [profile, before])
  const [picked, choose] = useState<Call>()
  const functions = tree.functions.toSorted((a, b) => growthOf(b) - growthOf(a))
  const found = functions.filter((one) => matches(one, search))
  const shown = found
    .filter((one) => search || Math.max(one.total, one.selfBefore) >= tree.root.total / 100)
    .slice(0, functionsShown)
  const widestCall = (of: FunctionTime | undefined): Call =>
    tree.calls.filter((call) => call.of === of).sort((a, b) => b.total - a.total)[0] ?? tree.root
  const chosen = picked && tree.calls.includes(picked) ? picked : widestCall(functions[0])
  const callList = (title: Phrase, calls: readonly Call[]): VNode => (
    <div>
      <h2>{t(title)}</h2>
      {calls.length === 0 && '–'}
      {calls.slice(0, 5).map((call) => (
        <p>
          {percent(call.total)}{' '}
          <button type="button" class="link m" onClick={() => choose(call)}>
            {nameOf(call)}
          </button>
        </p>
      ))}
    </div>
  )
  return (
    <>
      <h1>
        {processLink(info.instance)}{' '}
        <small>
          CPU {duration(profile.durationMs)}&emsp;{when(info.wallMs)}
        </small>
      </h1>
      <p class="lead">{verdict(functions[0], tree.root.total, before ? revision : 0)}</p>
      <p class="dim">
        {t(
          'Busy {0}; {1} samples; the capture paused it for {2}.',
          percent(tree.root.total),
          profile.samples,
          milliseconds(profile.pauseMs),
        )}{' '}
        {profile.samples < samplesEnough && t('These are too few samples to trust small shares.')}
      </p>
      <div class="bar">
        {searchField('function or file', search)}
        <select
          aria-label={t('Compare')}
          value={revision || ''}
          onChange={(event) => setQuery({ before: event.currentTarget.value })}
        >
          <option value="">{t('no comparison')}</option>
          {changes.map((change) => (
            <option value={change.revision}>
              {t('compare with before {0}', `r${change.revision} ${change.name}`)}
            </option>
          ))}
        </select>
        {revision > 0 && !before && <span class="dim">{t('No profile from before {0} is kept.', `r${revision}`)}</span>}
        <span class="grow" />
        <a href={hrefOf('profiles', info.instance)}>{t('Profiles of {0}', instanceOf(info.instance))}</a>
        <WorkButton label="Download pprof" busyLabel="Loading…" work={() => download(info.id)} />
      </div>
      <div class="prof">
        <div>
          <Table
            rows={shown}
            keyOf={({ name, place }) => `${name} ${place}`}
            selected={chosen.of}
            columns={[
              { title: t('Self'), class: 'num', cell: ({ self }) => percent(self) },
              { title: t('Total'), class: 'num', cell: ({ total }) => percent(total) },
              ...(before ? [growthColumn(revision)] : []),
              {
                title: t('Function'),
                class: 'name',
                cell: (one) => (
                  <button type="button" class="link m" onClick={() => choose(widestCall(one))}>
                    {one.name}
                  </button>
                ),
              },
              {
                title: t('Where'),
                class: 'wide narrow-off',
                cell: ({ place }) => (
                  <span class="m dim" title={place}>
                    {place.split('/').slice(-2).join('/')}
                  </span>
                ),
              },
            ]}
          />
          {found.length > shown.length && (
            <p class="dim">{t('{0} more are not shown.', found.length - shown.length)}</p>
          )}
          {found.length === 0 && <p>{t('No function matches.')}</p>}
        </div>
        <div>
          <FlameGraph tree={tree} chosen={chosen} search={search} isCompared={before !== undefined} onChoose={choose} />
          <div class="under" aria-live="polite">
            <p>
              <b class="m">{nameOf(chosen)}</b> <span class="m dim">{chosen.of.place}</span>
            </p>
            <p>
              {t('{0} with what it calls', percent(chosen.total))}
              {before && t('; before {0}: {1}', `r${revision}`, percent(chosen.totalBefore))}
            </p>
            <div class="two">
              {callList('Called by', chosen.parent?.parent ? [chosen.parent] : [])}
              {callList('Calls', calleesOf(chosen))}
            </div>
          </div>
          {keeperCommand('profile', info.instance, ...(revision ? ['--before', `r${revision}`] : []))}
        </div>
      </div>
    </>
  )
}

export function Profile({ name, query }: ViewProps<'summary'>): VNode {
  const { data, error } = useDetail('profile', { id: name, before: query.before })
  if (data) return <OneProfile {...data} revision={Number(query.before) || 0} search={query.q ?? ''} />
  return (
    <>
      <h1>{t('Profile')}</h1>
      {errorLine(error) ?? <p class="dim">{t('Loading…')}</p>}
    </>
  )
}
