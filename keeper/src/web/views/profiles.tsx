import type { VNode } from 'preact'
import type { ProfileInfo } from '../../features/console/types.js'
import { hrefOf, type ViewProps } from '../address.js'
import { act, sampleTick, useDetail, useRequest } from '../api.js'
import { errorLine, instanceOf, missingParts, processLink, revisionLink } from '../parts/inline.js'
import { type Column, Table } from '../parts/table.js'
import { when } from '../parts/time.js'
import { Action, ActionButton, GuardedButton } from '../repair/actions.js'
import { bytes, count, milliseconds, type Phrase, percent, person, stateWord, t } from '../words.js'

/** Returns the formatter for the amounts of a kind of profile. */
export function amountFormatOf(kind: string): (amount: number) => string {
  if (kind === 'mutex') return (us) => milliseconds(us / 1_000)
  return kind === 'goroutine' ? (amount) => count(Math.round(amount)) : kind === 'heap' ? bytes : percent
}

const purposes: Readonly<Record<string, Phrase>> = {
  routine: 'routine',
  request: 'on request',
  rise: 'sudden rise',
  canary: 'with a change',
  control: 'without the change',
}

function purposeOf({ purpose, problem }: ProfileInfo): VNode {
  const phrase = purposes[purpose]
  const text = problem ? t('problem: {0}', problem) : phrase && t(phrase)
  return <span class={problem || purpose === 'rise' ? 'b' : 'dim'}>{text}</span>
}

interface TakeProps {
  readonly action: 'profile' | 'heap-profile'
  readonly label: Phrase
  readonly target: string
}

/** A button that takes a profile and opens it. If that would pause the process for long, it needs a second click. */
function TakeProfile({ action, label, target }: TakeProps): VNode {
  const [{ isBusy, error, data: longPause }, follow] = useRequest<string | undefined>()
  const take = async (): Promise<string | undefined> => {
    const { hash } = location
    const result = await act(action, { target, reason: '', allowLongPause: longPause !== undefined })
    // Open the profile only if the user has not navigated away meanwhile.
    if (result.profile && location.hash === hash) location.hash = hrefOf('profile', result.profile)
    return result.longPause
  }
  return (
    <div>
      <GuardedButton action={action} target={target} isBusy={isBusy} onClick={() => follow(take())}>
        {t(isBusy ? 'Taking it, 10 s…' : longPause ? 'Take it in spite of the pause' : label)}
      </GuardedButton>
      {longPause && <p role="alert">{longPause}</p>}
      {errorLine(error)}
    </div>
  )
}

const placeColumns = (): Column<ProfileInfo>[] => [
  { title: t('Revision'), class: 'narrow-off', cell: ({ revision }) => revisionLink(revision) },
  { title: t('Process'), class: 'wide', cell: ({ instance }) => processLink(instance) },
]

interface ListProps {
  /** The role or instance whose profiles are listed; empty for all processes. */
  readonly target: string
  readonly isGone?: boolean
  readonly rowsMax?: number
  readonly lastEvent: number
}

export function ProfileList({ target, isGone, rowsMax, lastEvent }: ListProps): VNode {
  const { data, error } = useDetail('profiles', { target, kinds: 'all' }, `${lastEvent} ${sampleTick()}`)
  if (!data) return <div>{errorLine(error)}</div>
  return (
    <>
      {missingParts(data.unreachable)}
      {data.offBy ? (
        <>
          <p>{t('{0} switched profiling off.', person(data.offBy))}</p>
          <Action name="profiling-on" target="" />
        </>
      ) : (
        <div class="cmds row">
          {!target && <ActionButton name="profiling-off" target="" />}
          {target &&
            !isGone && [
              <TakeProfile action="profile" label="Take a CPU profile, 10 s" target={target} />,
              <TakeProfile action="heap-profile" label="Take a heap profile, 10 s" target={target} />,
            ]}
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
            { title: t('Kind'), cell: ({ kind }) => (kind && kind !== 'cpu' ? stateWord(kind) : t('time')) },
            {
              title: t('Total'),
              class: 'num narrow-off',
              cell: ({ kind, amount }) => (amount < 0 ? '–' : amountFormatOf(kind)(amount)),
            },
            { title: t('Reason'), class: rowsMax ? 'wide' : '', cell: purposeOf },
            // The short list on the page of a process has less room.
            ...(rowsMax ? [] : placeColumns()),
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
