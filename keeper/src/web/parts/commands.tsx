/** What a reader can do: commands to copy, and buttons for a reader who is logged in. */

import { type ComponentChildren, createContext, type VNode } from 'preact'
import { useContext, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { shellWord } from '../../base/safe-text.js'
import type { ActionName, ActionResult } from '../../features/console/types.js'
import { act, asApiError, type Loaded, useDetail } from '../api.js'
import { namespace } from '../settings.js'
import { type Phrase, stateWord, t } from '../words.js'
import { pathList } from './event-log.js'
import { errorLine } from './inline.js'

export function Command({ words }: { readonly words: readonly string[] }): VNode {
  const text = words.map(shellWord).join(' ')
  const code = useRef<HTMLElement>(null)
  const [label, setLabel] = useState<Phrase>('copy')
  const copy = async (): Promise<void> => {
    if (code.current) getSelection()?.selectAllChildren(code.current)
    try {
      await navigator.clipboard.writeText(text)
      setLabel('copied')
    } catch {
      // A page on plain HTTP has no clipboard.
      setLabel('press Ctrl-C')
    }
    setTimeout(() => setLabel('copy'), 2_000)
  }
  return (
    <div class="cmd">
      <code ref={code}>{text}</code>
      <button type="button" aria-live="polite" onClick={copy}>
        {t(label)}
      </button>
    </div>
  )
}

/** A command of `keeper` to copy. */
export const keeperCommand = (...words: string[]): VNode => (
  <Command words={['keeper', ...words, ...(namespace ? ['--namespace', namespace] : [])]} />
)

const actions = {
  undo: {
    command: ['undo'],
    label: 'Undo {0}',
    effect: 'The values from before this change set become live again. Their names are held until you release them.',
  },
  approve: { command: ['approve'], label: 'Approve {0}', effect: 'The change set goes to all its processes.' },
  restart: {
    command: ['restart'],
    label: 'Restart {0}',
    effect: 'The process drains and stops. Its agent starts it again.',
  },
  drain: {
    command: ['host', 'drain'],
    label: 'Drain host {0}',
    effect: 'All processes of this host move to other hosts.',
  },
  stop: {
    command: ['stop'],
    label: 'Drain and stop {0}',
    effect: 'The process drains, then stands by until you start it.',
  },
  'profiling-off': {
    command: ['profile', 'off'],
    label: 'Switch profiling off',
    effect: 'No process is profiled until you switch profiling on.',
  },
} as const satisfies Partial<Record<ActionName, { command: readonly string[]; label: Phrase; effect: Phrase }>>

export interface Intent {
  readonly name: keyof typeof actions
  readonly target: string
}

/** The dialog belongs to the page, not to its button, so that new data neither closes it nor changes its target. */
export const Acting = createContext({ isLoggedIn: false, ask: (_intent: Intent): void => {} })

export function ActionButton({ name, target }: Intent): VNode {
  const { ask } = useContext(Acting)
  return (
    <button type="button" class="act" onClick={() => ask({ name, target })}>
      {t(actions[name].label, target)}…
    </button>
  )
}

/** A button after a login, and else the command. */
export function Action({ name, target, reason }: Intent & { readonly reason?: string }): VNode {
  const { isLoggedIn } = useContext(Acting)
  if (isLoggedIn) return <ActionButton name={name} target={target} />
  return keeperCommand(...actions[name].command, target, ...(reason ? ['--reason', reason] : []))
}

interface DialogProps {
  readonly title: string
  readonly onClose: () => void
  readonly children: ComponentChildren
}

export function Dialog({ title, onClose, children }: DialogProps): VNode {
  const dialog = useRef<HTMLDialogElement>(null)
  useLayoutEffect(() => dialog.current?.showModal(), [])
  return (
    <dialog ref={dialog} aria-label={title} onClose={onClose}>
      <h1>{title}</h1>
      {children}
      <p class="buttons">
        <button type="button" onClick={() => dialog.current?.close()}>
          {t('Close')}
        </button>
      </p>
    </dialog>
  )
}

/** A change set may have more configs than the one whose button was pressed. */
function Preview({ name, target }: Intent): VNode {
  const { data, error } = useDetail('preview', { action: name, target })
  if (!data) return <p class="dim">{error?.message ?? t('Loading…')}</p>
  return (
    <div>
      {data.deltas.map((delta) => (
        <p>
          <b class="m">{delta.name}</b> {delta.paths.length > 0 ? pathList(delta.paths) : stateWord(delta.kind)}
        </p>
      ))}
      {data.total > data.deltas.length && <p>{t('{0} more are not shown.', data.total - data.deltas.length)}</p>}
    </div>
  )
}

/** Asks for the reason, sends the action and says what came of it. */
export function ActionDialog({ name, target, onClose }: Intent & Pick<DialogProps, 'onClose'>): VNode {
  // A second try after a lost answer has the same id, so that the keepers act once.
  const [requestId] = useState(() => crypto.getRandomValues(new Uint32Array(4)).join('-'))
  const [reason, setReason] = useState('')
  const [{ data, error, isSent }, setOutcome] = useState<Loaded<ActionResult> & { isSent?: true }>({})
  const submit = (event: Event): void => {
    event.preventDefault()
    setOutcome({ isSent: true })
    act(name, { target, reason, requestId }).then(
      (data) => setOutcome({ data }),
      (thrown) => setOutcome({ error: asApiError(thrown) }),
    )
  }
  const title = t(actions[name].label, target)
  return (
    <Dialog title={title} onClose={onClose}>
      {data ? (
        <p role="status">{resultOf(data)}</p>
      ) : (
        <form onSubmit={submit}>
          <p>{t(actions[name].effect)}</p>
          {(name === 'undo' || name === 'approve') && <Preview name={name} target={target} />}
          <label>
            {t('Reason')}
            <input value={reason} onInput={(event) => setReason(event.currentTarget.value)} />
          </label>
          {errorLine(error)}
          {error?.status === 0 && <p>{t('It may have been done. You can send it again: it is done only once.')}</p>}
          <button type="submit" disabled={isSent || reason.trim() === ''}>
            {title}
          </button>
        </form>
      )}
    </Dialog>
  )
}

function resultOf({ parked, changed, revision }: ActionResult): string {
  if (parked) return t('Nothing has changed yet: it waits for approval as {0}.', parked)
  if (changed === false) return t('Nothing had to change.')
  return revision ? t('Accepted as {0}.', `r${revision}`) : t('Accepted.')
}
