/** Sends an action with its reason, and follows its result. */

import type { ComponentChildren, VNode } from 'preact'
import { useEffect, useMemo, useState } from 'preact/hooks'
import { verdictText } from '../../client/verdict-text.js'
import type {
  ActionName,
  ActionRequest,
  ActionResult,
  Arrival,
  HostRow,
  ProcessRow,
  ShownProblem,
} from '../../features/console/types.js'
import { hrefOf } from '../address.js'
import { act, getDetail, getView, isRetryable, type Loaded, retryMs, settle, usePolling, useRequest } from '../api.js'
import {
  errorLine,
  hostState,
  mark,
  markedLine,
  processLink,
  processState,
  revisionLink,
  shareBar,
} from '../parts/inline.js'
import { startOf } from '../parts/time.js'
import { shownProblem } from '../problem-texts.js'
import { person, sentence, stateWord, t } from '../words.js'
import { ActionButton } from './actions.js'

interface FormProps {
  readonly name: ActionName
  readonly request: Omit<ActionRequest, 'reason' | 'requestId'>
  readonly title: string
  readonly isReady: boolean
  readonly onDone: (result: ActionResult, reason: string) => void
  /** Called if the keeper refuses the action, because its subject has changed. */
  readonly onMoved?: () => void
  readonly children: ComponentChildren
}

export const newRequestId = (): string => crypto.getRandomValues(new Uint32Array(4)).join('-')

export function ActionForm({ name, request, title, isReady, onDone, onMoved, children }: FormProps): VNode {
  // A retry after a lost response has the same id, so that the keepers act once.
  const requestId = useMemo(newRequestId, Object.values(request))
  const [reason, setReason] = useState('')
  const [sentId, setSentId] = useState('')
  const [work, follow] = useRequest<void>()
  // An error belongs to the request that was sent. It disappears once the user changes the request.
  const error = sentId === requestId ? work.error : undefined
  const isUncertain = error && isRetryable(error)
  useEffect(() => void (work.error?.code === 'E_MOVED' && onMoved?.()), [work.error])
  const submit = (event: Event): void => {
    event.preventDefault()
    setSentId(requestId)
    follow(act(name, { ...request, reason, requestId }).then((result) => onDone(result, reason)))
  }
  return (
    <form onSubmit={submit}>
      {children}
      <label>
        {t('Reason')}
        <input value={reason} onInput={(event) => setReason(event.currentTarget.value)} />
      </label>
      {errorLine(error)}
      {isUncertain && <p>{t('It may have been done. You can send it again: it is done only once.')}</p>}
      <button type="submit" disabled={work.isBusy || !(isReady || isUncertain) || reason.trim() === ''}>
        {work.isBusy ? t('Sending…') : title}
      </button>
    </form>
  )
}

export function outcomeOf({ parked, changed, revision }: ActionResult): VNode {
  if (parked)
    return (
      <div>
        <p role="status">{t('Nothing has changed yet: it waits for approval as {0}.', parked)}</p>
        <ActionButton name="approve" target={parked} />
      </div>
    )
  // `changed` is undefined for an action that does not report it.
  if (changed === false) return <p role="status">{t('Nothing had to change.')}</p>
  return (
    <div>
      <p role="status">{revision ? t('Accepted as {0}.', `r${revision}`) : t('Accepted.')}</p>
      {changed && revision && <Arriving revision={revision} />}
    </div>
  )
}

/** The polling interval after all processes have applied a change. Polling continues, because one may still fail. */
const arrivedPauseMs = 5_000

/** Polls and shows how many processes have applied a change set. */
function Arriving({ revision }: { readonly revision: number }): VNode {
  const [{ data, error }, setLoaded] = useState<Loaded<Arrival>>({})
  usePolling([revision], 0, async () => {
    if (document.hidden) return retryMs
    const { data, error } = await settle(getDetail('arrival', { revision }))
    setLoaded({ data, error })
    if (!data) return error && isRetryable(error) ? retryMs : undefined
    // Each request reads all affected processes, so the interval grows by 1 ms per process.
    return data.replacedBy ? undefined : (data.done ? arrivedPauseMs : 500) + data.processes
  })
  return (
    <div class="arrival" aria-live="polite">
      {data ? arrivalView(data, revision) : (errorLine(error) ?? <p class="dim">{t('Loading…')}</p>)}
    </div>
  )
}

/** The line of `--wait`. A keeper of 0.14.0 sends only the counts. */
export const arrivalLine = ({ summary, applied, processes }: Arrival): string =>
  summary ?? `${applied}/${processes} applied`

function arrivalView(arrival: Arrival, revision: number): VNode {
  const { action, replacedBy, processes, applied, unchanged = 0, failed, unconfirmed, done } = arrival
  const { missing, problems, verdict } = arrival
  const said = verdict && verdictText(verdict)
  if (verdict?.fate === 'went-back') return <p class="wrong b">{said}</p>
  if (replacedBy)
    return (
      <p>
        {mark('change')}
        {sentence('{0} replaced it with {1}.', person(replacedBy.author), revisionLink(replacedBy.revision))}{' '}
        {replacedBy.reason}
      </p>
    )
  const isSuspectOf = ({ suspects }: ShownProblem): boolean => suspects[0]?.revision === revision
  const problemText = (problem: ShownProblem): ComponentChildren =>
    sentence(
      isSuspectOf(problem) ? 'Began after it: {0}' : 'Still open: {0}',
      <a href={hrefOf('')}>{shownProblem(problem).title}</a>,
    )
  // Processes that merely hang do not make the change a failure. If the change caused a hang, it is the first suspect
  // (likeliest cause) of a problem, and that does count.
  const isOnlyHung = missing.length > 0 && missing.every(({ hangs }) => hangs)
  const hasFailures = (failed > 0 && !isOnlyHung) || problems.some(isSuspectOf) || verdict?.state === 'bad'
  return (
    <>
      <p class={hasFailures ? 'wrong b' : 'b'}>
        {arrivalLine(arrival)}
        {t('. ')}
        {!done && !hasFailures && !isOnlyHung && <a href={hrefOf('rollouts')}>{t('It is on its way.')}</a>}
      </p>
      {shareBar([
        ['fine', applied - unchanged],
        ['wrong', failed],
        ['todo', processes - applied - failed],
      ])}
      {said && <p class={verdict.state === 'pending' ? 'dim' : 'wrong'}>{said}</p>}
      {unconfirmed > 0 && <p>{t('{0} got the file. Nothing shows that the program uses it.', unconfirmed)}</p>}
      {missing.map(({ path, state, reason, hangs }) => (
        <p>
          {processLink(path)} {(state !== 'not yet' || !reason) && stateWord(state)} <span class="dim">{reason}</span>{' '}
          {hangs && <ActionButton name="restart" target={path} short="Restart" />}
        </p>
      ))}
      {problems.map((problem) => markedLine('wrong', problemText(problem)))}
      {hasFailures && action !== 'undo' && <ActionButton name="undo" target={`r${revision}`} />}
    </>
  )
}

/** The state of a process that an action is about, and what its restart waits for. */
export function Following({ path }: { readonly path: string }): VNode | null {
  const [row, setRow] = useState<ProcessRow>()
  usePolling([path], retryMs / 4, async () => {
    setRow((await getView('process', { name: path }).catch(() => undefined))?.matches[0])
    return retryMs / 2
  })
  if (!row) return null
  return (
    <p aria-live="polite">
      {processLink(path)} {processState(row)}, {startOf(row)}
      <br />
      {row.restartDue && <b>{t('Its restart has not ended yet.')}</b>} {row.reason}
    </p>
  )
}

/** The state of a host that an action has begun to drain. */
export function Draining({ host }: { readonly host: string }): VNode | null {
  const [row, setRow] = useState<HostRow>()
  usePolling([host], retryMs / 4, async () => {
    setRow((await settle(getView('hosts', { q: host }))).data?.rows.find(({ name }) => name === host))
    return retryMs / 2
  })
  return row ? <p aria-live="polite">{hostState(row)}</p> : null
}
