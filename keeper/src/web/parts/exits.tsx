/** The stack trace of a process, and the exit history of its instance. */

import type { VNode } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { ActionResult, Exit, StackTrace } from '../../features/console/types.js'
import { act, useDetail, useRequest } from '../api.js'
import { plainLine } from '../log-tail.js'
import { GuardedButton, useRefusal } from '../repair/actions.js'
import { duration, t } from '../words.js'
import { errorLine, heading, mark, markedLine, notShown } from './inline.js'
import { when } from './time.js'

function stackView({ kind, error, blockedMs, threads, omittedThreads }: StackTrace): VNode {
  if (error) return <p>{t('No stack: {0}', error)}</p>
  if (kind === 'responsive') return <p>{t('Its event loop is not blocked. A profile shows where its time goes.')}</p>
  return (
    <div class="lines stack">
      {threads.map(({ count, frames, omittedFrames }) => [
        <div class="dim">
          {kind === 'blocked' ? t('Blocked for {0} in', duration(blockedMs)) : t('{0} goroutine|{0} goroutines', count)}
        </div>,
        frames.map(({ name, file, line }) => (
          <div>
            {'  '}
            <b>{name}</b> <span class="dim">{file && `${file}:${line}`}</span>
          </div>
        )),
        omittedFrames > 0 && <div class="dim">{t('{0} more are not shown.', omittedFrames)}</div>,
      ])}
      {omittedThreads > 0 && <div class="dim">{t('{0} more are not shown.', omittedThreads)}</div>}
    </div>
  )
}

/**
 * Shows a button that takes a process's stack. The stack of a hung process is taken without a click, because the pause
 * cannot harm that process.
 */
export function Stack({ path, isHung }: { readonly path: string; readonly isHung: boolean }): VNode {
  const [{ data, error, isBusy }, follow] = useRequest<ActionResult>()
  const take = (): void => follow(act('stack', { target: path, reason: '' }))
  // `useRefusal` returns '' if the user may perform the action.
  const takesAtOnce = useRefusal('stack', path) === '' && isHung
  useEffect(() => {
    if (takesAtOnce) take()
  }, [takesAtOnce])
  return (
    <section>
      <GuardedButton action="stack" target={path} isBusy={isBusy} onClick={take}>
        {t(isBusy ? 'Taking the stack…' : 'Take the stack')}
      </GuardedButton>
      {errorLine(error)}
      {data?.stack && stackView(data.stack)}
    </section>
  )
}

const exitsShown = 3

const exitView = (
  { wallMs, reason, host, planned, log, stack, omittedBefore }: Exit,
  isOpen: boolean,
  hasAllData: boolean,
): VNode => (
  <div key={wallMs}>
    <details open={isOpen}>
      <summary class="gaps">
        <span>
          {mark(planned ? 'change' : 'wrong')}
          {when(wallMs)}
        </span>{' '}
        <b>{reason}</b> <span class="dim">{host}</span>
      </summary>
      {stack && stackView(stack)}
      <div class="lines">
        {log
          ? log
              .trimEnd()
              .split('\n')
              .map((line) => <div>{plainLine(line)}</div>)
          : t(hasAllData ? 'It wrote nothing.' : 'No log line of it can be read.')}
      </div>
    </details>
    {notShown(omittedBefore)}
  </div>
)

export function Exits({ path, version }: { readonly path: string; readonly version: string }): VNode | null {
  const { data, error } = useDetail('exits', { name: path }, version)
  const [showsAll, setShowsAll] = useState(false)
  // `missing` has one sentence for each part of the data that could not be read.
  const { exits = [], missing = [] } = data ?? {}
  if (exits.length + missing.length === 0 && (!error || error.status === 404)) return null
  const lastUnplanned = exits.find(({ planned }) => !planned)
  const shown = exits.filter((exit, at) => showsAll || at < exitsShown || exit === lastUnplanned)
  return (
    <section class="exits">
      {heading(t('Exits'), t('each with its last log lines'))}
      {errorLine(error)}
      {missing.map((text) => markedLine('unknown', text, 'note'))}
      {shown.map((exit) => exitView(exit, exit === lastUnplanned, missing.length === 0))}
      {shown.length < exits.length && (
        <button type="button" class="act" onClick={() => setShowsAll(true)}>
          {t('Show all {0} exits', exits.length)}
        </button>
      )}
    </section>
  )
}
