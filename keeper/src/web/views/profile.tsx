import type { ComponentChildren, VNode } from 'preact'
import { useContext, useMemo, useState } from 'preact/hooks'
import {
  BUSY_LITTLE,
  coresOf,
  isElsewhere,
  isOfNode,
  isWaiting,
  RELIABLE_SAMPLES_MIN,
} from '../../base/profile/ranking.js'
import type { Change, Details, Merge, Stacks } from '../../features/console/types.js'
import { hrefOf, hrefWith, setQuery, type ViewProps } from '../address.js'
import { getPprof, useDetail, useRequest } from '../api.js'
import { type Call, type CallTree, calleesOf, callTreeOf, type FunctionTime, matches } from '../call-tree.js'
import { keeperCommand } from '../parts/commands.js'
import { ChangedPaths } from '../parts/event-log.js'
import { FlameGraph, nameOf } from '../parts/flame-graph.js'
import {
  byline,
  errorLine,
  instanceOf,
  mark,
  missingParts,
  mono,
  notShown,
  processLink,
  revisionLink,
  searchField,
} from '../parts/inline.js'
import { changeLink } from '../parts/problems.js'
import { type Column, Table } from '../parts/table.js'
import { clock, when } from '../parts/time.js'
import { Action, ActionContext, EditButton } from '../repair/actions.js'
import { bytes, duration, milliseconds, type Phrase, percent, sentence, stateWord, t } from '../words.js'
import { amountFormatOf } from './profiles.js'

const functionsShown = 25

/** One profile by its `id`, or those of a `target` and `kind` between two Unix times. */
type Which = Readonly<Partial<Record<'id' | 'target' | 'kind' | 'from' | 'to', string | undefined>>>

/** Downloads a pprof file through a blob, because a plain link would not send the token. */
async function download(which: Which, id: string): Promise<void> {
  const href = URL.createObjectURL(await getPprof(which))
  Object.assign(document.createElement('a'), { href, download: `${id}.pb.gz` }).click()
  URL.revokeObjectURL(href)
}

const growthOf = ({ cost, before }: FunctionTime): number => cost - before.cost

/** The change of each function's cost since the baseline; for time in percentage points. A gain of 5 % stands out. */
function growthColumn(title: string, profile: Stacks, whole: number): Column<FunctionTime> {
  const isTime = !profile.heap && !profile.kind
  const textOf = (growth: number): string => (isTime ? (growth * 100).toFixed(1) : formatOf(profile)(growth))
  return {
    title,
    class: 'num',
    cell: (one) => (
      <span class={growthOf(one) > 0.05 * (isTime ? 1 : whole) ? 'change b' : 'dim'}>
        {growthOf(one) <= -0.0005 ? '−' : '+'}
        {textOf(Math.abs(growthOf(one)))}
      </span>
    ),
  }
}

const formatOf = ({ heap, kind }: Stacks): ((amount: number) => string) =>
  amountFormatOf(kind ?? (heap ? 'heap' : 'cpu'))

/** What a profile is compared with: those from before a `revision`, that of a canary's `control`, or else other states. */
interface Baseline {
  readonly revision: number
  readonly control: string | undefined
}

const baselineTitle = ({ revision, control }: Baseline): string =>
  revision ? t('before {0}', `r${revision}`) : t(control ? 'without the change' : 'at other times')

/** The headline of a profile. */
function summarySentence(
  profile: Stacks,
  { functions: [top], root }: CallTree,
  baseline?: Baseline,
): ComponentChildren {
  const { heap, kind, externalBytes = 0 } = profile
  if (externalBytes > Math.max(1e6, root.total))
    return t('Most of the new memory lies outside the heap, as that of Buffers: {0}.', bytes(externalBytes))
  if (root.total < BUSY_LITTLE && isElsewhere(profile))
    return t('The CPU is used outside the main thread: by workers, the thread pool or Node itself.')
  if (!top) return t(heap ? 'The heap did not grow.' : kind ? 'No goroutine waited.' : 'No function ran.')
  const format = formatOf(profile)
  const [name, amount, earlier] = [<b class="m">{top.name}</b>, format(top.cost), format(top.before.cost)]
  if (baseline && (kind || heap))
    return sentence('{0} grew most: {1}; {2}: {3}.', name, amount, baselineTitle(baseline), earlier)
  if (kind) return sentence('{0} has {1} of {2}.', name, amount, format(root.total))
  if (heap) return sentence('{0} allocated {1} that are still in use.', name, amount)
  if (root.total < BUSY_LITTLE) return t('The process was mostly idle: the time is not spent in it.')
  if (!baseline) return sentence('{0} takes {1} of the time.', name, amount)
  const { revision, control = '' } = baseline
  return revision
    ? sentence('{0} takes {1} of the time; before {2} it took {3}.', name, amount, revisionLink(revision), earlier)
    : sentence(
        '{0} takes {1} of the time; in {2}, without the change, it takes {3}.',
        name,
        amount,
        processLink(control),
        earlier,
      )
}

/** Says which profiles a merge consists of. */
const mergeNotes = (
  { profiles, kept, instances, processes, ofOtherLanguage, unreadable }: Merge,
  isState: boolean,
): string =>
  [
    isState
      ? t('Each process counts with its largest profile of that time.')
      : t('{0} of {1} kept profiles.', profiles, kept),
    processes > 1 && t('{0} of {1} processes.', instances.length, processes),
    ofOtherLanguage > 0 && t('Profiles of Go and Node do not add up, so {0} are left out.', ofOtherLanguage),
    unreadable > 0 && t('{0} profiles are damaged or gone.', unreadable),
  ]
    .filter(Boolean)
    .join(' ')

/** Returns notes on what the profile measures and what it misses. */
function notesOf(profile: Stacks, busyShare: number): string {
  const { wall, heap, kind, samples, externalBytes, pauseMs, pauseTotalMs, pauseUnknown } = profile
  const isTime = !heap && !kind
  const isNode = isOfNode(profile)
  const cores = coresOf(profile)
  return [
    isTime &&
      wall &&
      t(
        'Busy {0} of the wall time; CPU {1}; {2} samples.',
        percent(busyShare),
        cores === undefined ? t('unknown') : t('{0} of a core', percent(cores)),
        samples,
      ),
    isTime && !wall && t('CPU {0} of a core; {1} samples.', percent(busyShare), samples),
    isTime &&
      isWaiting(profile) &&
      t('Much of this time is waiting: in a synchronous call, or for a CPU on a busy host.'),
    isTime && samples < RELIABLE_SAMPLES_MIN && t('These are too few samples to trust small shares.'),
    isNode && !pauseUnknown && t('The capture paused it for {0} at most.', milliseconds(pauseMs)),
    pauseTotalMs && t('All pauses took {0}.', milliseconds(pauseTotalMs)),
    heap && isNode && t('The bytes of Buffers lie outside the heap, and count for no function.'),
    externalBytes !== undefined && t('Such memory grew by {0}.', bytes(Math.max(0, externalBytes))),
    isNode &&
      t(
        'V8 inlines hot functions, which may then count for their callers; node --no-turbo-inlining --no-maglev --no-sparkplug keeps them apart.',
      ),
  ]
    .filter(Boolean)
    .join(' ')
}

/** Shows the change between baseline and profile, or else the problem's likely cause, with undo and edit buttons. */
const changeLine = (change: Change): VNode => (
  <div class="standstill">
    <p>
      {mark('change')}
      {changeLink(change)} <ChangedPaths key={change.revision} {...change} /> {byline(change)}
    </p>
    <WorkingUndo revision={change.revision} />
    <EditButton name={change.name} />
  </div>
)

/** Offers an undo only if its preview adds or changes a config. */
function WorkingUndo({ revision }: { readonly revision: number }): VNode | null {
  const target = `r${revision}`
  const { data } = useDetail('preview', { action: 'undo', target }, useContext(ActionContext).lastChange)
  return data?.deltas.some(({ kind }) => kind !== 'removed') ? <Action name="undo" target={target} /> : null
}

function OneProfile({
  info,
  profile,
  before,
  changes,
  unreachable,
  merge,
  control,
  isNearest,
  which,
  revision,
  search,
  suspect,
}: Details['profile'] & {
  readonly which: Which
  readonly revision: number
  readonly suspect: number
  readonly search: string
}): VNode {
  const baseline = before && { revision, control }
  const [first = info.instance, second] = merge?.instances ?? []
  const tree = useMemo(() => callTreeOf(profile, before), [profile, before])
  const [picked, choose] = useState<Call>()
  const [downloading, follow] = useRequest<void>()
  const { functions } = tree
  const format = formatOf(profile)
  const isTime = !profile.heap && !profile.kind
  // `revision` is the change before which the baseline was taken (0: none). `suspect` is a problem's likely cause.
  const change = changes.find((one) => one.revision === (revision || suspect))
  const found = functions.filter((one) => matches(one, search))
  // Without a search, hide functions below 1 % of the total.
  const shown = found
    .filter((one) => search || Math.max(one.total, one.before.cost) >= tree.root.total / 100)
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
          {format(call.total)}{' '}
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
        {second ? mono(which.target ?? '') : processLink(first)}{' '}
        <small>
          {isTime ? t(profile.wall ? 'wall time' : 'CPU time') : stateWord(info.kind)}{' '}
          {profile.durationMs >= 1_000 && duration(profile.durationMs)}
          &emsp;
          {merge && merge.profiles > 1 ? [clock(Number(which.from)), ' – ', clock(info.wallMs)] : when(info.wallMs)}
        </small>
      </h1>
      {isNearest && <p role="note">{t('That time has no profile. This is the nearest.')}</p>}
      <p class="lead">{summarySentence(profile, tree, baseline)}</p>
      <p class="dim">
        {merge && mergeNotes(merge, profile.durationMs === 0)} {notesOf(profile, tree.root.total)}
      </p>
      {missingParts(unreachable)}
      {change && changeLine(change)}
      <div class="bar">
        {searchField('function or file', search)}
        <select
          aria-label={t('Compare')}
          value={revision || ''}
          onChange={(event) => setQuery({ before: event.currentTarget.value })}
        >
          <option value="">{baseline && !revision ? baselineTitle(baseline) : t('no comparison')}</option>
          {changes.map((change) => (
            <option value={change.revision}>
              {t('compare with before {0}', `r${change.revision} ${change.name}`)}
            </option>
          ))}
        </select>
        {revision > 0 && !before && <span class="dim">{t('No profile from before {0} is kept.', `r${revision}`)}</span>}
        <span class="grow" />
        <a href={hrefOf('profiles', info.instance)}>{t('Profiles of {0}', instanceOf(info.instance))}</a>
        <button
          type="button"
          disabled={downloading.isBusy}
          onClick={() => follow(download(merge ? which : { id: info.id }, info.id))}
        >
          {t('Download pprof')}
        </button>
        {errorLine(downloading.error)}
      </div>
      <div class="prof">
        <div>
          <Table
            rows={shown}
            keyOf={({ name, place }) => `${name} ${place}`}
            selected={chosen.of}
            columns={[
              { title: t('Cost'), class: 'num', cell: ({ cost }) => (cost ? format(cost) : '–') },
              { title: t('Self'), class: 'num narrow-off', cell: ({ self }) => format(self) },
              { title: t('Total'), class: 'num', cell: ({ total }) => format(total) },
              ...(before
                ? [growthColumn(revision ? t('since {0}', `r${revision}`) : t('Growth'), profile, tree.root.total)]
                : []),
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
          <p class="dim">{t('Cost is a function with the libraries that it calls.')}</p>
          {notShown(found.length - shown.length)}
          {found.length === 0 && <p>{t('No function matches.')}</p>}
        </div>
        <div>
          <FlameGraph
            format={format}
            tree={tree}
            chosen={chosen}
            search={search}
            isCompared={before !== undefined}
            onChoose={choose}
          />
          <div class="under" aria-live="polite">
            <p>
              <b class="m">{nameOf(chosen)}</b> <span class="m dim">{chosen.of.place}</span>
            </p>
            <p>
              {t('{0} with what it calls', format(chosen.total))}
              {baseline && t('; {0}: {1}', baselineTitle(baseline), format(chosen.totalBefore))}
            </p>
            <div class="two">
              {callList('Called by', chosen.parent?.parent ? [chosen.parent] : [])}
              {callList('Calls', calleesOf(chosen))}
            </div>
          </div>
          {keeperCommand(
            'profile',
            ...(merge ? mergeWords(which) : [info.instance, '--id', info.id]),
            ...(revision ? ['--before', `r${revision}`] : []),
          )}
        </div>
      </div>
    </>
  )
}

/** The arguments with which `keeper profile` shows the same merge. */
function mergeWords({ target = '', kind = 'cpu', from, to }: Which): string[] {
  const time = (option: string, ms: string | undefined): string[] =>
    ms ? [option, new Date(Number(ms)).toISOString()] : []
  return [target, ...(kind === 'cpu' ? [] : [`--${kind}`]), ...time('--since', from), ...time('--until', to)]
}

export function Profile({ name, query }: ViewProps<'summary'>): VNode {
  const { target, kind, from, to } = query
  const which: Which = name ? { id: name } : { target, kind, from, to }
  const { data, error } = useDetail('profile', { ...which, before: query.before })
  if (data)
    return (
      <OneProfile
        {...data}
        which={which}
        revision={Number(query.before) || 0}
        suspect={Number(query.suspect)}
        search={query.q ?? ''}
      />
    )
  // Routine profiles take turns among the processes of a role.
  const role = /^([^/]+\/[^/]+)\//.exec(target ?? '')?.[1]
  return (
    <>
      <h1>{t('Profile')}</h1>
      {errorLine(error) ?? <p class="dim">{t('Loading…')}</p>}
      {error && role && (
        <p>{sentence('See {0}.', <a href={hrefWith({ target: role })}>{t('that time in all of {0}', role)}</a>)}</p>
      )}
      {error && <p>{sentence('See {0}.', <a href={hrefOf('profiles', target)}>{t('the other profiles')}</a>)}</p>}
    </>
  )
}
